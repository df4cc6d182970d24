/** Holds the verified snapshot from which a part is recovered. */
@NullMarked
package dev.rekindle.recovery.source;

import org.jspecify.annotations.NullMarked;
