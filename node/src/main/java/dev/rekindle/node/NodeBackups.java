package dev.rekindle.node;

import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.member.MemberDiscovery;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.node.controlplane.ControlPlaneNode;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.Profile;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Takes the backups around a restore. Neither must end it: the old data is archived anyway, and the cluster serves without a new backup. */
record NodeBackups(Session session) {
    private static final long RESERVE_BYTES = 1L << 30;

    /** Returns where newer data is saved. {@code --latest} does not look there. */
    Path newerData() {
        return session.state().directory().resolve("before-restore");
    }

    /** Saves data that is newer than the backup. */
    void saveNewerData(MemberProbe probe, MemberState member) throws InterruptedException {
        Path directory = newerData();
        BackupOptions options = member.hasQuorum()
                ? BackupOptions.DEFAULTS
                        .withComparison(BackupOptions.Comparison.SKIP)
                        .withDiscovery(MemberDiscovery.NAMED_ONLY)
                : BackupOptions.DEFAULTS.ofSurvivor();
        try {
            String url = backUp(
                    directory,
                    List.of(probe.clientEndpoint(member.peer())),
                    probe.options(),
                    options,
                    member.status().orElseThrow().databaseSize());
            session.user()
                    .note("saved the newer data of " + member.peer().name()
                            + "; to restore it instead: rekindle node restore --from " + url);
        } catch (IOException e) {
            session.user()
                    .note("warning: the newer data of " + member.peer().name()
                            + " was not saved, and stays on that node: " + describe(e));
        }
    }

    /** Backs up the cluster as it is now, with the node's files, and says how that ended. */
    String takeFirst(long databaseSize) throws InterruptedException {
        try {
            ControlPlaneNode node = ControlPlaneNode.detect(session.root(), List.of());
            Profile profile = node.profile();
            BackupOptions options = BackupOptions.DEFAULTS
                    .withComparison(BackupOptions.Comparison.SKIP)
                    .withDiscovery(MemberDiscovery.NAMED_ONLY)
                    .withHistory(NodeHistory.read(session.root()))
                    .withControlPlane(Optional.of(node));
            return backUp(
                    session.root().resolve(ControlPlaneNames.DIRECTORY),
                    profile.endpoints(),
                    ConnectionOptions.DEFAULTS.withTls(profile.tls()),
                    options,
                    databaseSize);
        } catch (IOException | CommandFailedException e) {
            return "NOT TAKEN: " + describe(e);
        }
    }

    private String backUp(
            Path directory, List<Endpoint> endpoints, ConnectionOptions connection, BackupOptions options, long size)
            throws IOException {
        if (new PosixDisk().usableSpace(DurableFiles.privateDirectory(directory)) < size + RESERVE_BYTES) {
            throw new IOException("it would leave less than 1 GiB free in " + directory);
        }
        try (FileStore store = FileStore.open(directory)) {
            var request = new BackupRequest(
                    endpoints,
                    connection,
                    BackupKeys.named(ObjectPrefix.ROOT, "node", Instant.now()),
                    options,
                    Manifest.Subject.NONE,
                    new Manifest.Tool("rekindle", session.toolVersion()));
            return StoreUrl.of(directory)
                    .resolve(new BackupPipeline(store, BackupListener.SILENT, InstantSource.system())
                            .run(request)
                            .object()
                            .key()
                            .value())
                    .toString();
        }
    }

    private static String describe(Exception e) throws InterruptedException {
        ErrorReport error = ErrorReports.of(e);
        if (error.isInterruption()) {
            throw new InterruptedException();
        }
        return error.message();
    }
}
