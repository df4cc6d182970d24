package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.remote.RemoteStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes room on a schedule's volume before a backup, and again if an attempt finds it full. */
record VolumeRoom(
        KubernetesClient client,
        ScheduleClient resources,
        Destinations destinations,
        RetentionPass pass,
        InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeRoom.class);

    /** Allows for the manifest, and for growth since the last backup. */
    private static final double MARGIN = 1.1;

    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(10);

    /** Returns when the last attempt of a backup that will be retried found its store full. */
    static Optional<Instant> foundFull(EtcdBackup backup) {
        return Optional.ofNullable(backup.getStatus())
                .filter(status -> status.phase() == BackupPhase.RETRYING
                        && !status.attempts().isEmpty())
                .map(status -> status.attempts().getLast())
                .filter(attempt -> Reason.STORE_FULL.toString().equals(attempt.reason()))
                .map(BackupAttempt::endTime);
    }

    /** Makes room for a backup that waits for another attempt. Returns the schedule with its new status. */
    EtcdBackupSchedule makeForRetry(EtcdBackupSchedule schedule, ScheduledBackups own) {
        return own.active().stream()
                .flatMap(backup -> backup.foundFull().stream())
                .max(Instant::compareTo)
                .map(time -> make(schedule, own, time))
                .orElse(schedule);
    }

    /**
     * Makes room, unless that was done since {@code needed}. A failure never keeps the backup from being tried. Returns
     * the schedule with its new status.
     */
    EtcdBackupSchedule make(EtcdBackupSchedule schedule, ScheduledBackups own, Instant needed) {
        Retention retention = schedule.getSpec().retention();
        boolean isDone = RoomNote.of(schedule)
                .filter(note -> note.isRecent(clock.instant()) && !note.time().isBefore(needed))
                .isPresent();
        if (retention == null || isDone) {
            return schedule;
        }
        ScheduleId id = ScheduleId.of(schedule);
        try {
            long missing =
                    missingBytes(id, schedule.getSpec().template().destination().name(), own);
            if (missing <= 0) {
                return schedule;
            }
            awaitDeletion(id, pass.free(schedule, own, retention, missing));
        } catch (ProblemException | IOException | KubernetesClientException e) {
            LOG.atWarn().addKeyValue("schedule", id).log("cannot make room for the next backup: {}", e.getMessage());
        }
        // With another spec, the caller's next write must conflict.
        return resources
                .live(id.namespace(), id.name())
                .filter(live -> ScheduleId.of(live).equals(id) && live.getSpec().equals(schedule.getSpec()))
                .orElse(schedule);
    }

    private long missingBytes(ScheduleId id, String destination, ScheduledBackups own)
            throws ProblemException, IOException {
        Optional<EtcdBackupStatus> last = own.completed().stream()
                .filter(backup -> backup.destination().equals(destination))
                .findFirst()
                .filter(_ -> isVolume(destination))
                .flatMap(backup -> resources.backup(id, backup.name()))
                .map(EtcdBackup::getStatus);
        StoredObjectReport object = last.map(EtcdBackupStatus::object).orElse(null);
        if (object == null) {
            return 0;
        }
        try (OpenDestination open = destinations.open(destination, id.namespace());
                var _ = destinations.acquirePermit(open)) {
            // Read before the free space, so that a deletion in between never causes another.
            long leaving = 0;
            for (ScheduledBackup backup : own.deleting()) {
                if (backup.metadata().removing() && backup.destination().equals(destination)) {
                    leaving += open.store()
                            .head(new ObjectKey(backup.key()))
                            .map(StoredObject::size)
                            .orElse(0L);
                }
            }
            RemoteStore.Room room =
                    ((RemoteStore) open.store()).room(new ObjectPrefix(RetentionPlanner.directory(object.key())));
            // A failed attempt has announced etcd's present size, before compression.
            double growth = last.map(EtcdBackupStatus::snapshot)
                    .map(snapshot -> Math.max(1, (double) room.announcedBytes() / snapshot.size()))
                    .orElse(1.0);
            return room.freeBytes() == null ? 0 : (long) (object.size() * growth * MARGIN - room.freeBytes() - leaving);
        }
    }

    private boolean isVolume(String name) {
        EtcdBackupDestination found =
                client.resources(EtcdBackupDestination.class).withName(name).get();
        return found != null && found.getSpec().pvc() != null;
    }

    /** Gives the finalizers time to delete the objects. */
    private void awaitDeletion(ScheduleId id, List<ScheduledBackup> deleted) {
        long end = System.nanoTime() + DELETION_TIMEOUT.toNanos();
        for (ScheduledBackup backup : deleted) {
            client.resources(EtcdBackup.class)
                    .inNamespace(id.namespace())
                    .withName(backup.name())
                    .waitUntilCondition(
                            found -> found == null || !found.isMarkedForDeletion(),
                            Math.max(1, end - System.nanoTime()),
                            TimeUnit.NANOSECONDS);
        }
    }
}
