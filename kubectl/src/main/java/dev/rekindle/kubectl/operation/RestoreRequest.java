package dev.rekindle.kubectl.operation;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.BackupBefore;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.GuardChoice;
import dev.rekindle.api.restore.PointInTime;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.api.restore.Rollback;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What to restore, and into which etcd. */
public record RestoreRequest(
        RestoreSource source,
        RestoreTarget target,
        ExistingData existingData,
        Rollback rollback,
        ForeignCluster foreignCluster,
        String timeLimit,
        @Nullable BackupBefore backupBefore,
        StoppedClients stopped) {
    /** Builds an EtcdRestore. With {@code dryRun} the controller runs only the preflight. */
    public EtcdRestore resource(String namespace, String name, boolean dryRun) {
        var restore = new EtcdRestore();
        restore.setMetadata(ResourceNames.metadata(namespace, name));
        restore.setSpec(new EtcdRestoreSpec(
                source,
                target,
                existingData,
                existingData == ExistingData.ARCHIVE ? rollback : null,
                new RevisionBump(RevisionBump.Mode.AUTO, null),
                foreignCluster,
                GuardChoice.AUTO,
                dryRun,
                false,
                timeLimit,
                null,
                null,
                backupBefore,
                stopped.clients(),
                stopped.pause()));
        return restore;
    }

    /**
     * Replaces "the latest" by what a passed dry run chose. Otherwise a scheduled backup of the damaged etcd could become the latest while the user reads.
     * A backup that has no resource in this namespace is pinned by time, because a restore by key needs wider rights.
     */
    public RestoreRequest pinnedTo(EtcdRestore dryRun, NamespaceClient namespace) {
        PointInTime point = source.pointInTime();
        ReplayReport shown = dryRun.getStatus().replay();
        if (point != null && point.time() == null && shown != null) {
            // The end of a change log moves too.
            return withSource(new RestoreSource(
                    null,
                    null,
                    null,
                    new PointInTime(
                            point.schedule(),
                            point.cluster(),
                            point.destination(),
                            point.namespace(),
                            null,
                            shown.revision(),
                            shown.timeline())));
        }
        // Without changes to apply, the end is the latest backup.
        RestoreSource.Latest latest = point != null && point.time() == null && point.revision() == null
                ? new RestoreSource.Latest(
                        point.schedule(), point.cluster(), point.destination(), null, point.namespace())
                : source.latest();
        if (latest == null) {
            return this;
        }
        StoredObjectReport chosen = requireNonNull(dryRun.getStatus().object());
        // The API server rounds the time down to a second.
        Instant started =
                Instant.parse(dryRun.getMetadata().getCreationTimestamp()).plusSeconds(1);
        Instant before = latest.before() != null && latest.before().isBefore(started) ? latest.before() : started;
        RestoreSource pinned = namespace.visible(EtcdBackup.class).stream()
                .filter(backup -> Restores.isSameObject(backup, chosen))
                .findFirst()
                .map(backup -> new RestoreSource(
                        new RestoreSource.BackupReference(backup.getMetadata().getName(), null), null, null))
                .orElseGet(() -> new RestoreSource(
                        null,
                        new RestoreSource.Latest(
                                latest.schedule(), latest.cluster(), latest.destination(), before, latest.namespace()),
                        null));
        return withSource(pinned);
    }

    private RestoreRequest withSource(RestoreSource pinned) {
        return new RestoreRequest(
                pinned, target, existingData, rollback, foreignCluster, timeLimit, backupBefore, stopped);
    }
}
