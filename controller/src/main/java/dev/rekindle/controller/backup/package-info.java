/**
 * Takes, copies and deletes backups.
 *
 * <p>{@link BackupReconciler} asks {@link BackupDecision} what is due and queues a task in {@link BackupExecutor}. {@link AttemptTask} claims the attempt, sends
 * heartbeats and writes the outcome; its subclasses {@link BackupTask} and {@link CopyTask} do the work.
 *
 * <p>An attempt is recorded in the status before it writes anything, and its object key is derived from that status. After a crash the next attempt
 * checks the same key with {@link StoredArtifacts}, adopts a complete backup and deletes an incomplete one.
 */
@NullMarked
package dev.rekindle.controller.backup;

import org.jspecify.annotations.NullMarked;
