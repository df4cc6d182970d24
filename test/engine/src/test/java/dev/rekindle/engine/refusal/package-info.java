/** Bulk tests with damaged and forged snapshots. */
@NullMarked
package dev.rekindle.engine.refusal;

import org.jspecify.annotations.NullMarked;
