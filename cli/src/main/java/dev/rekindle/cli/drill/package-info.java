/** {@code rekindle drill} and its output. */
@NullMarked
package dev.rekindle.cli.drill;

import org.jspecify.annotations.NullMarked;
