/** The error report for each failure: exit code, reason, cause and next step. */
@NullMarked
package dev.rekindle.source.failure;

import org.jspecify.annotations.NullMarked;
