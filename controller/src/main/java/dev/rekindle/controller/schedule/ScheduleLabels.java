package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.schedule.ScheduleClient.ScheduleId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The labels and annotations of a scheduled EtcdBackup. An admission policy reserves them for the controller. There is
 * no owner reference, so deleting a schedule keeps its backups.
 */
final class ScheduleLabels {
    /** Label: name of the schedule. */
    static final String SCHEDULE = "rekindle.dev/schedule";

    /** Label: UID of the schedule, which distinguishes it from an earlier one with the same name. */
    static final String SCHEDULE_UID = "rekindle.dev/schedule-uid";

    /** Annotation: the scheduled time, in UTC. */
    static final String TIME = "rekindle.dev/scheduled-time";

    /**
     * Annotation on a backup taken while the clock was ahead: when that was detected, in UTC. The times in its name,
     * scheduled time and status are too late.
     */
    static final String TAKEN_BEFORE = "rekindle.dev/taken-before";

    /** Annotation while retention deletes the backup: its previous deletion policy. */
    static final String REMOVING = "rekindle.dev/retention-removes";

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private ScheduleLabels() {}

    /** Returns the backup name for a scheduled time. */
    static String name(ScheduleId schedule, Instant time) {
        return schedule.name() + "-" + STAMP.format(time);
    }

    static Map<String, String> labels(ScheduleId schedule) {
        return Map.of(SCHEDULE, schedule.name(), SCHEDULE_UID, schedule.uid());
    }

    /** Returns whether this schedule created the backup. */
    static boolean belongsTo(EtcdBackup backup, ScheduleId schedule) {
        Map<String, String> labels =
                Optional.ofNullable(backup.getMetadata().getLabels()).orElse(Map.of());
        return schedule.name().equals(labels.get(SCHEDULE)) && schedule.uid().equals(labels.get(SCHEDULE_UID));
    }

    /** Returns the name of the schedule that created the backup, if any. */
    static Optional<String> schedule(EtcdBackup backup) {
        return Optional.ofNullable(backup.getMetadata().getLabels()).map(labels -> labels.get(SCHEDULE));
    }

    /** Returns the UID of the schedule that created the backup, if any. */
    static Optional<String> uid(EtcdBackup backup) {
        return Optional.ofNullable(backup.getMetadata().getLabels()).map(labels -> labels.get(SCHEDULE_UID));
    }

    /** Returns an upper bound for the real time of a backup that was taken while the clock was ahead. */
    static Optional<Instant> takenBefore(EtcdBackup backup) {
        return annotation(backup, TAKEN_BEFORE).flatMap(ScheduleLabels::parsed);
    }

    /** Returns the scheduled time, or empty if it is missing or invalid. */
    static Optional<Instant> time(EtcdBackup backup) {
        return annotation(backup, TIME).flatMap(ScheduleLabels::parsed);
    }

    static Optional<String> annotation(EtcdBackup backup, String name) {
        return Optional.ofNullable(backup.getMetadata().getAnnotations()).map(all -> all.get(name));
    }

    private static Optional<Instant> parsed(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
