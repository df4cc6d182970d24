package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import java.util.Optional;

/** A schedule that its policy has suspended, and not a person: the policy takes it up again. */
public final class Pause {
    /**
     * Annotation: why the policy suspended the schedule. If a user removes it, the policy does not resume the schedule.
     */
    public static final String ANNOTATION = "rekindle.dev/paused";

    private Pause() {}

    /** Returns why a policy suspended the schedule, if one did. */
    public static Optional<String> reason(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(schedule.getMetadata().getAnnotations())
                .flatMap(annotations -> Optional.ofNullable(annotations.get(ANNOTATION)));
    }
}
