/** Error reporting: one format for all failures, as text on stderr and as JSON. */
@NullMarked
package dev.rekindle.cli.failure;

import org.jspecify.annotations.NullMarked;
