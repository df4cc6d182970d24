/** Diagnoses a member's data directory, and rolls its WAL forward into a snapshot. Start at {@code Salvage}. */
@NullMarked
package dev.rekindle.salvage;

import org.jspecify.annotations.NullMarked;
