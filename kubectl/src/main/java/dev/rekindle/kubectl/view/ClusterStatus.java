package dev.rekindle.kubectl.view;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of every etcd that the user can see.
 *
 * @param namespace absent if all namespaces were read
 * @param troubles those of the controller, destinations and policies
 * @param unreadable the kinds that the user may not read, and that are therefore not checked
 * @param etcds worst first
 */
public record ClusterStatus(
        String context, @Nullable String namespace, List<Trouble> troubles, List<String> unreadable, List<Etcd> etcds) {
    /** One etcd. */
    public record Etcd(
            String namespace,
            String etcd,
            EtcdState state,
            @Nullable BackupSummary lastVerified,
            @Nullable Instant nextRun,
            List<Trouble> troubles,
            List<Schedule> schedules) {}

    /** A schedule that is not suspended. */
    public record Schedule(String name, String schedule, String timeZone) {}
}
