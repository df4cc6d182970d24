package dev.rekindle.backup.keep;

import dev.rekindle.backup.BackupOptions;
import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.repository.retention.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * What the API asks of a node. It stays in force while the API server is down.
 *
 * @param schedule empty if the cluster never had one, so that the flags of {@code keep} apply
 * @param requests the EtcdBackups that this node has claimed and not finished
 * @param continuousWindow present while the node is to record changes
 * @param logWindow the last window, by which the stored changes still age out after that
 */
public record KeepPlan(
        Optional<Schedule> schedule,
        List<Request> requests,
        Optional<Duration> continuousWindow,
        Optional<Duration> logWindow,
        Optional<Drills> drills) {
    public static final KeepPlan NONE =
            new KeepPlan(Optional.empty(), List.of(), Optional.empty(), Optional.empty(), Optional.empty());

    public KeepPlan withRequests(List<Request> others) {
        return new KeepPlan(schedule, others, continuousWindow, logWindow, drills);
    }

    /**
     * The node's times and retention.
     *
     * @param countsFrom when the times were last changed or resumed; earlier runs do not count as missed
     */
    public record Schedule(
            String cron,
            ZoneId zone,
            boolean suspended,
            Instant countsFrom,
            RetentionPolicy retention,
            RunOptions options) {}

    /** When the newest backup is drilled, and what it must contain. */
    public record Drills(String cron, ZoneId zone, List<DataCheck> checks) {}

    /** A backup to take now. */
    public record Request(String name, String uid, int maxAttempts, RunOptions options) {}

    /** How one backup is taken. */
    public record RunOptions(BackupOptions.Comparison comparison, Duration timeout) {
        public BackupOptions applyTo(BackupOptions options) {
            StreamLimits stream = options.stream();
            return options.withComparison(comparison)
                    .withStream(new StreamLimits(timeout, stream.noProgress(), stream.messagesAhead()));
        }
    }
}
