package dev.rekindle.controller.restore.source;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus.Pinned;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.controller.restore.target.Targets;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot that a restore or one run of a drill asks for, and what its status has pinned so far.
 *
 * @param owner the EtcdRestore or EtcdRestoreDrill
 * @param name with the UID, it names Job, pod, ticket and built snapshot
 * @param etcd the directory in which a built snapshot is stored
 * @param replay absent in a dry run, which builds nothing
 */
public record SourceRequest(
        HasMetadata owner,
        String name,
        String uid,
        RestoreSource source,
        String etcd,
        String timeout,
        @Nullable String token,
        @Nullable StoredObjectReport object,
        @Nullable SnapshotReport snapshot,
        @Nullable ReplayReport replay) {
    private static final String DRILL = "-drill-";

    public static SourceRequest of(EtcdRestore restore) {
        Optional<EtcdRestoreStatus> status = Optional.ofNullable(restore.getStatus());
        return new SourceRequest(
                restore,
                restore.getMetadata().getName(),
                restore.getMetadata().getUid(),
                restore.getSpec().source(),
                Targets.reference(restore).name(),
                restore.getSpec().timeout(),
                status.map(EtcdRestoreStatus::token).orElse(null),
                status.map(EtcdRestoreStatus::object).orElse(null),
                status.map(EtcdRestoreStatus::snapshot).orElse(null),
                status.map(EtcdRestoreStatus::replay)
                        .filter(_ -> !restore.getSpec().dryRun())
                        .orElse(null));
    }

    /** Derives name and UID from the drill and its active run's start, so that any controller finds what the run has created. */
    public static SourceRequest of(EtcdRestoreDrill drill) {
        ObjectMeta own = drill.getMetadata();
        String run =
                own.getUid() + "/" + requireNonNull(drill.getStatus().active()).startTime();
        String uid =
                UUID.nameUUIDFromBytes(run.getBytes(StandardCharsets.UTF_8)).toString();
        Pinned pinned = requireNonNullElse(drill.getStatus().pinned(), new Pinned(uid, null, null, null));
        return new SourceRequest(
                drill,
                own.getName() + DRILL + uid.substring(0, 8),
                uid,
                drill.getSpec().source(),
                requireNonNullElse(drill.getStatus().cluster(), own.getName()),
                drill.getSpec().timeout(),
                pinned.token(),
                pinned.object(),
                pinned.snapshot(),
                pinned.replay());
    }

    /** Returns the drill that a request with this name would belong to. */
    public static Optional<String> drillOf(String name) {
        return Optional.of(name.lastIndexOf(DRILL)).filter(end -> end > 0).map(end -> name.substring(0, end));
    }

    public String namespace() {
        return owner.getMetadata().getNamespace();
    }

    /** Returns the namespace in which the backup was taken. Admission has checked that the author may read its backups. */
    public String sourceNamespace() {
        return Optional.ofNullable(source.latest())
                .map(RestoreSource.Latest::namespace)
                .or(() -> Optional.ofNullable(source.pointInTime()).map(PointInTime::namespace))
                .orElse(namespace());
    }

    /** Returns empty for a drill, which replaces no etcd. */
    Optional<RestoreTarget> target() {
        return owner instanceof EtcdRestore restore
                ? Optional.of(restore.getSpec().target())
                : Optional.empty();
    }

    /** Returns whether changes are pinned whose snapshot is not stored yet. */
    public boolean isBuilding() {
        return replay != null && replay.changes() == null;
    }

    /** Returns whether a Job or a built snapshot may exist. */
    public boolean needsCleanup() {
        return replay != null && replay.cleanupTime() == null;
    }
}
