package dev.rekindle.kubectl.operation;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.api.backup.MemberComparison;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.common.names.ControlPlaneNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What to back up, and where to. The snapshot outlives its resource. */
public record BackupRequest(BackupSource source, String destination, List<String> copies, String timeLimit) {
    public static final String DEFAULT_TIME_LIMIT = "1h";
    private static final int MAX_ATTEMPTS = 3;

    /** Returns a request that control-plane nodes store on their disks. */
    public static BackupRequest ofNodes(ControlPlaneNodes nodes, List<String> copies, String timeLimit) {
        return new BackupRequest(nodes.toSource(), ControlPlaneNames.DESTINATION, copies, timeLimit);
    }

    /** Builds an EtcdBackup. {@code survivor} is the member to read if etcd has no quorum. */
    public EtcdBackup resource(String namespace, String name, @Nullable String survivor) {
        var backup = new EtcdBackup();
        backup.setMetadata(ResourceNames.metadata(namespace, name));
        backup.setSpec(new EtcdBackupSpec(
                source,
                new DestinationReference(destination),
                copies,
                DeletionPolicy.RETAIN,
                MemberComparison.COMPARE,
                Execution.IN_PROCESS,
                MAX_ATTEMPTS,
                timeLimit,
                survivor));
        return backup;
    }

    BackupTemplate template() {
        return new BackupTemplate(
                null,
                null,
                source,
                new DestinationReference(destination),
                copies,
                DeletionPolicy.RETAIN,
                MemberComparison.COMPARE,
                Execution.IN_PROCESS,
                MAX_ATTEMPTS,
                timeLimit);
    }

    BackupTemplate applyTo(BackupTemplate old) {
        return new BackupTemplate(
                old.labels(),
                old.annotations(),
                source,
                new DestinationReference(destination),
                copies,
                old.deletionPolicy(),
                old.memberComparison(),
                old.execution(),
                old.maxAttempts(),
                timeLimit);
    }
}
