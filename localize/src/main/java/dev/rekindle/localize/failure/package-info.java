/** Restore failures: exit codes, reasons, and the exceptions that carry them. */
@NullMarked
package dev.rekindle.localize.failure;

import org.jspecify.annotations.NullMarked;
