/**
 * Backup retention. {@link dev.rekindle.repository.retention.RetentionPlan} is a pure function of the catalogue. {@link
 * dev.rekindle.repository.retention.Prune} executes it and rechecks each object before deleting it.
 */
@NullMarked
package dev.rekindle.repository.retention;

import org.jspecify.annotations.NullMarked;
