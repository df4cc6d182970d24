/**
 * Backup retention. {@link dev.rekindle.backup.retention.RetentionPlan} is a pure function of the catalogue. {@link
 * dev.rekindle.backup.retention.Prune} executes it and rechecks each object before deleting it.
 */
@NullMarked
package dev.rekindle.repository.retention;

import org.jspecify.annotations.NullMarked;
