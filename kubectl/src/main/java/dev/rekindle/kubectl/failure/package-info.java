/** Errors with their exit code and next step. */
@NullMarked
package dev.rekindle.kubectl.failure;

import org.jspecify.annotations.NullMarked;
