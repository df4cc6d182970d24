package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The annotations that a policy sets on a schedule for the schedule reconciler. */
public final class PolicyAnnotations {
    /** The creation time of the etcd. A recreated etcd needs a first backup of its own. */
    public static final String ETCD_CREATED = "rekindle.dev/etcd-created";

    /** Why the policy suspended the schedule. If a user removes it, the policy does not resume the schedule. */
    public static final String PAUSED = "rekindle.dev/paused";

    private PolicyAnnotations() {}

    /** Returns why a policy suspended the schedule, if one did. */
    public static Optional<String> pauseReason(EtcdBackupSchedule schedule) {
        return annotation(schedule, PAUSED);
    }

    /** Returns empty if the annotation is missing or invalid. */
    static Optional<Instant> etcdCreated(EtcdBackupSchedule schedule) {
        try {
            return annotation(schedule, ETCD_CREATED).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the schedule's spec has changed or its etcd was recreated. */
    public static boolean needsReconcile(EtcdBackupSchedule now, EtcdBackupSchedule before) {
        return !now.getMetadata().getGeneration().equals(before.getMetadata().getGeneration())
                || !annotation(now, ETCD_CREATED).equals(annotation(before, ETCD_CREATED));
    }

    private static Optional<String> annotation(EtcdBackupSchedule schedule, String name) {
        return Optional.ofNullable(schedule.getMetadata().getAnnotations())
                .flatMap(annotations -> Optional.ofNullable(annotations.get(name)));
    }
}
