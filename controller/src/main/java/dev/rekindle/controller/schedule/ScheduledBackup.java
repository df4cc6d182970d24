package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.common.names.MetadataKeys;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A summary of an EtcdBackup that a schedule created. The full resource takes twenty times the memory, and a schedule
 * without retention has thousands. Read the resource again before changing it.
 *
 * @param destination the destination in its spec
 * @param locations its stored objects: the backup, then its copies
 * @param uncopied the error of each missing copy, by destination; empty text while the copy is in progress
 * @param obstacle the status message, if the backup is being deleted but is still stored
 * @param foundFull when its last attempt found the store full, if another follows
 */
record ScheduledBackup(
        ObservedMetadata metadata,
        ScheduledRun run,
        Stage stage,
        String destination,
        List<StoredLocation> locations,
        Map<String, String> uncopied,
        Optional<String> obstacle,
        Optional<Instant> foundFull) {

    /**
     * The resource's metadata when it was read.
     *
     * @param removing whether retention has started to delete it
     * @param clockWasAhead whether the clock was ahead when it was taken
     */
    record ObservedMetadata(String uid, String version, boolean removing, boolean clockWasAhead) {}

    /** An object in a store. */
    record StoredLocation(String destination, String key) {
        static StoredLocation of(StoredObjectReport object) {
            return new StoredLocation(object.destination(), object.key());
        }
    }

    enum Stage {
        /** Waiting or running, even if it is being deleted. */
        ACTIVE,
        /** Completed, and not being deleted. */
        COMPLETED,
        /** Failed permanently, and not being deleted. */
        FAILED,
        /** Being deleted, but the store or an object lock delays that. */
        DELETING,
        /** Finished in another way, or being deleted with nothing stored. */
        FINISHED
    }

    ScheduledBackup {
        locations = List.copyOf(locations);
        uncopied = Map.copyOf(uncopied);
    }

    static ScheduledBackup of(EtcdBackup backup) {
        Optional<EtcdBackupStatus> status = Optional.ofNullable(backup.getStatus());
        Stage stage = stage(backup);
        return new ScheduledBackup(
                new ObservedMetadata(
                        Objects.requireNonNullElse(backup.getMetadata().getUid(), ""),
                        Objects.requireNonNullElse(backup.getMetadata().getResourceVersion(), ""),
                        ScheduleLabels.annotation(backup, MetadataKeys.REMOVING_ANNOTATION)
                                .isPresent(),
                        ScheduleLabels.takenBefore(backup).isPresent()),
                run(backup),
                stage,
                backup.getSpec().destination().name(),
                status.stream().flatMap(ScheduledBackup::locations).toList(),
                status.stream()
                        .flatMap(one -> one.copies().stream())
                        .filter(copy -> copy.object() == null)
                        .collect(Collectors.toMap(CopyReport::destination, ScheduledBackup::describe)),
                stage == Stage.DELETING ? status.map(EtcdBackupStatus::message) : Optional.empty(),
                VolumeRoom.foundFull(backup));
    }

    /** Returns the scheduled time, or the creation time if there is none. */
    static Instant scheduledTime(EtcdBackup backup) {
        return ScheduleLabels.takenBefore(backup)
                .or(() -> ScheduleLabels.time(backup))
                // A node creates the EtcdBackup afterwards, and in any order.
                .or(() -> Optional.ofNullable(backup.getStatus())
                        .filter(_ -> backup.getSpec().source().controlPlane() != null)
                        .map(EtcdBackupStatus::startTime))
                .orElseGet(() -> Instant.parse(backup.getMetadata().getCreationTimestamp()));
    }

    private static Stage stage(EtcdBackup backup) {
        Optional<EtcdBackupStatus> status = Optional.ofNullable(backup.getStatus());
        boolean isStored = status.map(EtcdBackupStatus::object).isPresent();
        boolean isTerminal = status.map(EtcdBackupStatus::terminal).orElse(Boolean.FALSE)
                || status.filter(one -> one.phase() == BackupPhase.DELETING).isPresent();
        if (!isStored && !isTerminal) {
            return Stage.ACTIVE;
        }
        if (backup.getMetadata().getDeletionTimestamp() != null) {
            return isStored ? Stage.DELETING : Stage.FINISHED;
        }
        BackupPhase phase = status.map(EtcdBackupStatus::phase).orElse(BackupPhase.PENDING);
        if (isStored && phase == BackupPhase.COMPLETED) {
            return Stage.COMPLETED;
        }
        return !isStored && phase == BackupPhase.FAILED ? Stage.FAILED : Stage.FINISHED;
    }

    private static ScheduledRun run(EtcdBackup backup) {
        Optional<EtcdBackupStatus> failed = Optional.ofNullable(backup.getStatus())
                .filter(status -> Boolean.TRUE.equals(status.terminal()) && status.object() == null);
        return new ScheduledRun(
                backup.getMetadata().getName(),
                scheduledTime(backup),
                Optional.ofNullable(backup.getStatus())
                        .map(EtcdBackupStatus::completionTime)
                        .map(end -> ScheduleLabels.takenBefore(backup).orElse(end))
                        .orElse(null),
                failed.flatMap(ScheduledBackup::reason).orElse(null),
                failed.map(EtcdBackupStatus::message).orElse(null));
    }

    private static Optional<String> reason(EtcdBackupStatus status) {
        return status.attempts().isEmpty()
                ? status.conditions().stream().findFirst().map(condition -> condition.reason())
                : Optional.of(status.attempts().getLast()).map(BackupAttempt::reason);
    }

    private static Stream<StoredLocation> locations(EtcdBackupStatus status) {
        return Stream.concat(
                        Stream.of(Optional.ofNullable(status.object())),
                        status.copies().stream().map(copy -> Optional.ofNullable(copy.object())))
                .flatMap(Optional::stream)
                .map(StoredLocation::of);
    }

    private static String describe(CopyReport copy) {
        return Stream.of(Optional.ofNullable(copy.reason()), Optional.ofNullable(copy.message()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(": "));
    }

    String name() {
        return run.backup();
    }

    String uid() {
        return metadata.uid();
    }

    Instant due() {
        return run.scheduledTime();
    }

    /** Returns the object key of a completed backup. */
    String key() {
        return locations.getFirst().key();
    }

    /** Returns whether the backup or one of its copies is stored in the destination. */
    boolean isStoredIn(String store) {
        return locations.stream().anyMatch(place -> place.destination().equals(store));
    }

    /**
     * The labels and annotations of a scheduled EtcdBackup. An admission policy reserves them for the controller. There is
     * no owner reference, so deleting a schedule keeps its backups.
     */
    static final class ScheduleLabels {

        /** Annotation: the scheduled time, in UTC. */
        static final String TIME = "rekindle.dev/scheduled-time";

        /**
         * Annotation on a backup taken while the clock was ahead: when that was detected, in UTC. The times in its name,
         * scheduled time and status are too late.
         */
        static final String TAKEN_BEFORE = "rekindle.dev/taken-before";

        private static final DateTimeFormatter STAMP =
                DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

        private ScheduleLabels() {}

        /** Returns the backup name for a scheduled time. */
        static String name(ScheduleId schedule, Instant time) {
            return schedule.name() + "-" + STAMP.format(time);
        }

        static Map<String, String> labels(ScheduleId schedule) {
            return Map.of(
                    MetadataKeys.SCHEDULE_LABEL, schedule.name(), MetadataKeys.SCHEDULE_UID_LABEL, schedule.uid());
        }

        /** Returns whether this schedule created the backup. */
        static boolean belongsTo(EtcdBackup backup, ScheduleId schedule) {
            Map<String, String> labels =
                    Optional.ofNullable(backup.getMetadata().getLabels()).orElse(Map.of());
            return schedule.name().equals(labels.get(MetadataKeys.SCHEDULE_LABEL))
                    && schedule.uid().equals(labels.get(MetadataKeys.SCHEDULE_UID_LABEL));
        }

        /** Returns the name of the schedule that created the backup, if any. */
        static Optional<String> schedule(EtcdBackup backup) {
            return Optional.ofNullable(backup.getMetadata().getLabels())
                    .map(labels -> labels.get(MetadataKeys.SCHEDULE_LABEL));
        }

        /** Returns the UID of the schedule that created the backup, if any. */
        static Optional<String> uid(EtcdBackup backup) {
            return Optional.ofNullable(backup.getMetadata().getLabels())
                    .map(labels -> labels.get(MetadataKeys.SCHEDULE_UID_LABEL));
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

        static Optional<Instant> parsed(String text) {
            try {
                return Optional.of(Instant.parse(text));
            } catch (DateTimeParseException e) {
                return Optional.empty();
            }
        }
    }
}
