/** The init container. {@link RestoreLocalize} reads its options and its ticket, calls the engine, and writes the termination message. */
@NullMarked
package dev.rekindle.localize;

import org.jspecify.annotations.NullMarked;
