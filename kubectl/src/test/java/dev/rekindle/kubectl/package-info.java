/** Tests that run the whole plugin. */
@NullMarked
package dev.rekindle.kubectl;

import org.jspecify.annotations.NullMarked;
