/** The entry point of {@code kubectl rekindle}. */
@NullMarked
package dev.rekindle.kubectl;

import org.jspecify.annotations.NullMarked;
