/** Verified copies of backups between stores. See {@link dev.rekindle.repository.copy.BackupCopy}. */
@NullMarked
package dev.rekindle.repository.copy;

import org.jspecify.annotations.NullMarked;
