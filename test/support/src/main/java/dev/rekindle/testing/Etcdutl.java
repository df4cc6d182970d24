package dev.rekindle.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** etcdutl, or etcdctl for 3.4. It is the oracle for what Rekindle reads and writes. */
public final class Etcdutl {
    private final EtcdVersion version;
    private final Command command;

    private Etcdutl(EtcdVersion version, Command command) {
        this.version = version;
        this.command = command;
    }

    public static Etcdutl of(EtcdVersion version) {
        EtcdBinaries binaries = version.binaries();
        Path program = binaries.etcdutl().orElseGet(binaries::etcdctl);
        return new Etcdutl(
                version, Command.of(program).environment("ETCDCTL_API", "3").environment("ETCD_VERIFY", "all"));
    }

    public EtcdVersion version() {
        return version;
    }

    /** Runs the command and returns its result, whatever the exit code. */
    public CommandResult run(String... arguments) {
        return command.with(List.of(arguments)).run();
    }

    /** Runs {@code snapshot status} on a file with or without a trailer. */
    public SnapshotStatus snapshotStatus(Path file) {
        JsonNode json = run("snapshot", "status", file.toString(), "--write-out=json")
                .orFail()
                .json();
        return new SnapshotStatus(
                Json.number(json, "hash"),
                Json.number(json, "revision"),
                Json.number(json, "totalKey"),
                Json.number(json, "totalSize"),
                json.path("version").asText(""));
    }

    /** Restores a snapshot as one member of a plan into a directory that does not exist; {@code flags} such as {@code --skip-hash-check}. */
    public CommandResult snapshotRestore(
            Path file, Path dataDir, ClusterPlan plan, MemberPlan member, String... flags) {
        return command.with(List.of(
                        "snapshot",
                        "restore",
                        file.toString(),
                        "--data-dir=" + dataDir,
                        "--name=" + member.name(),
                        "--initial-cluster=" + plan.initialCluster(),
                        "--initial-cluster-token=" + plan.token(),
                        "--initial-advertise-peer-urls=" + member.advertisedPeerUrls()))
                .with(List.of(flags))
                .run();
    }

    /**
     * Computes HashKV of a bbolt file or snapshot at a revision; 0 means the current one. Use {@link EtcdVersion#V3_7}:
     * 3.6.16 panics ("no lessor to attach lease") if a key has a lease. The tool gets a copy, because it opens the file
     * for writing and resumes an unfinished compaction.
     *
     * @throws IllegalStateException before 3.6, which cannot do it
     */
    public KvHash hashKv(Path file, long revision) {
        if (!version.atLeast(EtcdVersion.V3_6)) {
            throw new IllegalStateException("etcdutl hashkv exists from 3.6, this is " + version.minor());
        }
        try {
            Path copy = Files.createTempFile("hashkv", ".db");
            try {
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                return hashKvOf(copy, revision);
            } finally {
                Files.delete(copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private KvHash hashKvOf(Path copy, long revision) {
        JsonNode json = run("hashkv", copy.toString(), "--rev=" + revision, "--write-out=json")
                .orFail()
                .json();
        return new KvHash(
                Json.number(json, "hash"), Json.number(json, "hashRevision"), Json.number(json, "compactRevision"));
    }
}
