/** Brings back a part of a snapshot into a living cluster: first the difference, then the writes. */
@NullMarked
package dev.rekindle.recovery;

import org.jspecify.annotations.NullMarked;
