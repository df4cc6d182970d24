/** How a program ends. */
@NullMarked
package dev.rekindle.common.process;

import org.jspecify.annotations.NullMarked;
