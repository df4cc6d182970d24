/**
 * The receipt: a small JSON file in {@code member/} that records which restore created the member, and from which
 * snapshot. The same rename publishes both, so a receipt means that the restore completed.
 */
@NullMarked
package dev.rekindle.localize.receipt;

import org.jspecify.annotations.NullMarked;
