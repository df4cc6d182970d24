package dev.rekindle.controller.backup;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings for running backups.
 *
 * @param concurrency how many run at once; one more may run while a single namespace holds all slots
 * @param spoolDirectory buffers data for a slow store; if empty, etcd waits
 * @param version of this controller, for manifests
 */
public record BackupSettings(int concurrency, Optional<Path> spoolDirectory, Intervals intervals, String version) {

    /**
     * Retry and heartbeat intervals.
     *
     * @param firstRetry the delay after the first failure; it doubles with each failure
     * @param maxRetry the maximum delay
     * @param heartbeat the heartbeat interval
     * @param takeOver how long an attempt must be silent before another controller takes over
     */
    public record Intervals(Duration firstRetry, Duration maxRetry, Duration heartbeat, Duration takeOver) {

        /** Retries after 10 s to 5 min, a heartbeat every 5 s, and takeover after three missed heartbeats. */
        public static final Intervals DEFAULT = new Intervals(
                Duration.ofSeconds(10), Duration.ofMinutes(5), Duration.ofSeconds(5), Duration.ofSeconds(15));
    }

    public BackupSettings {
        if (concurrency < 1) {
            throw new IllegalArgumentException("backup concurrency must be at least 1, but is " + concurrency);
        }
    }
}
