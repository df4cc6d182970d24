package dev.rekindle.controller.schedule;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Since when there is the etcd of a schedule: one that was made anew under its old name has none of the backups of the one before. */
public final class Beginning {
    /** Annotation on a schedule: the creation time of its etcd. A recreated etcd needs a first backup of its own. */
    public static final String ANNOTATION = "rekindle.dev/etcd-created";

    private Beginning() {}

    /** Returns empty if the annotation is missing or invalid. */
    static Optional<Instant> of(EtcdBackupSchedule schedule) {
        try {
            return text(schedule).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the schedule's spec has changed or its etcd was recreated. */
    public static boolean isNews(EtcdBackupSchedule now, EtcdBackupSchedule before) {
        return !now.getMetadata().getGeneration().equals(before.getMetadata().getGeneration())
                || !text(now).equals(text(before));
    }

    private static Optional<String> text(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(schedule.getMetadata().getAnnotations())
                .flatMap(annotations -> Optional.ofNullable(annotations.get(ANNOTATION)));
    }
}
