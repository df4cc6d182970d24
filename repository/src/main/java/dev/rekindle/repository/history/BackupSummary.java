package dev.rekindle.repository.history;

import java.time.Instant;

/**
 * The lineage facts of a verified backup.
 *
 * @param name a unique display name
 * @param started backups that completed before this time are certainly older
 * @param complete the completion time
 */
public record BackupSummary(String name, String clusterId, long revision, Instant started, Instant complete) {}
