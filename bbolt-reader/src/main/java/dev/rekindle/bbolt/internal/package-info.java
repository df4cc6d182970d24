/** Encodes pages in memory, for Rekindle's own writers. Not part of the library's API. */
@NullMarked
package dev.rekindle.bbolt.internal;

import org.jspecify.annotations.NullMarked;
