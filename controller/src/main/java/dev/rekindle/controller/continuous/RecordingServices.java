package dev.rekindle.controller.continuous;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.backup.recorder.ContinuousBackup;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.kube.InformerCaches;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.schedule.ScheduleReconciler;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.log.ChangeLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * What recordings share, and what they look up in the cluster.
 *
 * @param claimed the directories that have a running recorder
 */
record RecordingServices(
        InformerCaches caches,
        ScheduleReconciler schedules,
        SharedStores stores,
        EtcdSources sources,
        Path workDirectory,
        Set<Directory> claimed,
        InstantSource clock) {
    private static final Set<RestorePhase> CHANGING =
            Set.of(RestorePhase.RESTORING, RestorePhase.PROVING, RestorePhase.ROLLING_BACK);
    private static final long MIN_RESERVED_BYTES = 16 << 20;

    /** Where the backups of an etcd and their log are stored. */
    record Directory(String destination, String namespace, String etcd) {
        static Directory of(EtcdBackupSchedule schedule) {
            return of(schedule, schedule.getSpec().template().destination().name());
        }

        static Directory of(EtcdBackupSchedule schedule, String destination) {
            return new Directory(
                    destination,
                    schedule.getMetadata().getNamespace(),
                    EtcdSources.name(schedule.getSpec().template().source()));
        }

        ChangeLog log(OpenDestination open) {
            return new ChangeLog(
                    open.store(), new ObjectPrefix(namespace + "/" + etcd + "/"), open.verifier(), open.privateKeys());
        }
    }

    /** Returns the name of the schedule that a directory's log belongs to. The longest window serves all that ask. */
    Optional<String> owner(Directory directory) {
        return caches.schedules()
                .store()
                .values()
                .filter(one -> one.getSpec().continuous() != null
                        && !one.isMarkedForDeletion()
                        && Directory.of(one).equals(directory))
                .min(Comparator.comparing(
                                (EtcdBackupSchedule one) -> one.getSpec().suspend())
                        .thenComparing(
                                one -> DurationText.parse(Recording.window(one)).negated())
                        .thenComparing(one -> one.getMetadata().getCreationTimestamp())
                        .thenComparing(one -> one.getMetadata().getName()))
                .map(one -> one.getMetadata().getName());
    }

    /** Returns the name of a restore that is changing an etcd. URLs may lead to any etcd of the namespace. */
    Optional<String> restoring(String namespace, BackupSource source) {
        return caches.restores()
                .store()
                .values()
                .filter(one -> namespace.equals(one.getMetadata().getNamespace())
                        && !one.getSpec().dryRun())
                .filter(one -> Optional.ofNullable(one.getStatus())
                        .map(EtcdRestoreStatus::phase)
                        .filter(CHANGING::contains)
                        .isPresent())
                .filter(one -> source.endpoints() != null
                        || name(one.getSpec().target()).equals(EtcdSources.name(source)))
                .map(one -> one.getMetadata().getName())
                .findFirst();
    }

    private static String name(RestoreTarget target) {
        if (target.etcdCluster() != null) {
            return target.etcdCluster().name();
        }
        if (target.statefulSet() != null) {
            return target.statefulSet().name();
        }
        return target.owner() == null ? "" : target.owner().name();
    }

    /** An open connection records the old etcd until a restore stops it. The next one waits for the outcome. */
    ContinuousBackup.Access connect(String namespace, BackupSource source) throws IOException {
        Optional<String> restore = restoring(namespace, source);
        if (restore.isPresent()) {
            throw new IOException("EtcdRestore/" + restore.get() + " is running; the recording resumes after it");
        }
        try {
            return access(namespace, source);
        } catch (ProblemException e) {
            throw new IOException(e.userMessage(), e);
        }
    }

    /** Finds the present pods and credentials, as a backup does. */
    ContinuousBackup.Access access(String namespace, BackupSource source) throws ProblemException {
        PrivateFiles files = PrivateFiles.createIn(workDirectory);
        try {
            EtcdSources.ResolvedEtcd etcd = sources.find(source, namespace, Optional.empty(), files);
            return new ContinuousBackup.Access(etcd.endpoints(), etcd.connection(), files::close);
        } catch (ProblemException | RuntimeException e) {
            files.close();
            throw Problems.of(e, Reason.SOURCE_UNREACHABLE);
        }
    }

    Optional<EtcdBackupDestination> destination(EtcdBackupSchedule schedule) {
        return Optional.ofNullable(
                caches.destinations().store().get(Directory.of(schedule).destination()));
    }

    /** Leaves a volume room for two to four backups. It is rounded, because another value restarts the recorder. */
    long reservedBytes(EtcdBackupSchedule schedule) {
        return Math.max(
                MIN_RESERVED_BYTES,
                destination(schedule)
                        .filter(one -> one.getSpec().pvc() != null)
                        .map(_ -> schedule.getStatus().lastSuccess())
                        .map(run -> caches.backups()
                                .store()
                                .get(schedule.getMetadata().getNamespace() + "/" + run.backup()))
                        .map(EtcdBackup::getStatus)
                        .map(EtcdBackupStatus::object)
                        .map(object -> 4 * Long.highestOneBit(object.size()))
                        .orElse(0L));
    }
}
