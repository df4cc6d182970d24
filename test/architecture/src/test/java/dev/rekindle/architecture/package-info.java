/** Enforces module dependencies and a few rules that the compiler cannot check. */
@NullMarked
package dev.rekindle.architecture;

import org.jspecify.annotations.NullMarked;
