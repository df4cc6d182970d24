package dev.rekindle.backup.recorder;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.InstantSource;

/**
 * The intervals and limits of a recorder.
 *
 * @param markInterval how often a time is tied to a revision
 * @param sealInterval how often changes are stored
 * @param idleInterval how often a segment without changes is stored
 * @param checkpointInterval how often to check for a compaction, and how long it gets to finish
 * @param retentionInterval how often retention runs between full backups
 * @param checkInterval how often to check that the store still has what was stored
 * @param retryInterval the first delay after a failure; all back-offs are multiples of it
 * @param callTimeout how long a connected member may take to answer before the next one is tried
 * @param maxCatchUp the most revisions to fetch after a pause; etcd blocks writes while it reads them
 * @param maxMessageBytes the size limit of one revision, which has at most a 128th as many changes; twice as much may wait for the store
 */
@RecordBuilder
public record RecorderOptions(
        Duration markInterval,
        Duration sealInterval,
        Duration idleInterval,
        Duration checkpointInterval,
        Duration retentionInterval,
        Duration checkInterval,
        Duration retryInterval,
        Duration callTimeout,
        long maxCatchUp,
        int maxMessageBytes,
        InstantSource clock)
        implements RecorderOptionsBuilder.With {
    /** Stores changes every five seconds. A revision may take 64 MiB, or a sixteenth of the heap if that is less. */
    public static final RecorderOptions DEFAULTS = new RecorderOptions(
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            Duration.ofMinutes(5),
            Duration.ofMinutes(1),
            Duration.ofHours(1),
            Duration.ofMinutes(2),
            Duration.ofSeconds(1),
            Duration.ofSeconds(4),
            30_000,
            (int) Math.min(64 << 20, MemoryShare.TOTAL / 4),
            InstantSource.system());
}
