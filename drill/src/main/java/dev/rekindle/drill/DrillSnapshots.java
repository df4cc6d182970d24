package dev.rekindle.drill;

import com.google.protobuf.ByteString;
import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.SnapshotSave;
import dev.rekindle.backup.SnapshotSaveRequest;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.SnapshotReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Takes snapshots as {@code snapshot save} does and derives restore expectations from them. */
public final class DrillSnapshots {
    private final Path dir;
    private final String toolVersion;

    /** Saves into {@code dir}. */
    public DrillSnapshots(Path dir, String toolVersion) {
        this.dir = dir;
        this.toolVersion = toolVersion;
    }

    public BackupResult save(String endpoint, String name) throws Exception {
        var request = new SnapshotSaveRequest(
                List.of(Endpoint.parse(endpoint, Endpoint.Scheme.HTTP)),
                TemporaryEtcd.LONG_TIMEOUTS,
                dir.resolve(name),
                BackupOptions.DEFAULTS,
                toolVersion);
        return new SnapshotSave(BackupListener.SILENT, InstantSource.system())
                .run(request)
                .backup();
    }

    /** Backs up to a store, as {@code backup} does. */
    static BackupResult store(String endpoint, ObjectStore store, BackupKeys keys, String toolVersion)
            throws IOException {
        var request = new BackupRequest(
                List.of(Endpoint.parse(endpoint, Endpoint.Scheme.HTTP)),
                TemporaryEtcd.LONG_TIMEOUTS,
                keys,
                BackupOptions.DEFAULTS,
                Manifest.Subject.NONE,
                new Manifest.Tool("rekindle", toolVersion));
        return new BackupPipeline(store, BackupListener.SILENT, InstantSource.system()).run(request);
    }

    /** Creates a valid snapshot with a different cluster ID. */
    Path ofAnotherCluster(RestoreRunner runner) throws Exception {
        Path data = dir.resolve("foreign");
        try (TemporaryEtcd other = runner.bootAnother(data)) {
            other.connection().kv().put(ByteString.copyFromUtf8("/drill/foreign"), ByteString.copyFromUtf8("data"));
            save(other.endpoint(), "foreign.db");
        }
        DrillFiles.delete(data);
        return dir.resolve("foreign.db");
    }

    /** Returns the values that a manifest would record, for a snapshot that has none. */
    static Expectations expectations(SnapshotReport report) {
        return new Expectations(
                OptionalLong.of(report.size()),
                Optional.of(report.sha256()),
                OptionalLong.of(report.revision()),
                OptionalLong.empty(),
                OptionalLong.empty(),
                id(report.clusterId()));
    }

    /** Returns expectations that contain only the cluster ID. */
    static Expectations clusterOnly(SnapshotReport report) {
        return new Expectations(
                OptionalLong.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                id(report.clusterId()));
    }

    private static OptionalLong id(Optional<String> hex) {
        return hex.map(text -> OptionalLong.of(Long.parseUnsignedLong(text, 16)))
                .orElseGet(OptionalLong::empty);
    }
}
