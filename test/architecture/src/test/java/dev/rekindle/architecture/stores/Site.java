package dev.rekindle.architecture.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rekindle.cli.Rekindle;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.cli.terminal.Streams.Screen;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A real etcd that is backed up to a directory, with signatures. The command line runs in this JVM. */
final class Site implements AutoCloseable {
    static final EtcdVersion VERSION = EtcdVersion.V3_6;

    private static final JsonMapper JSON = new JsonMapper();

    /** The time in a backup's name has only seconds. */
    private static final AtomicInteger NAMES = new AtomicInteger();

    private final Path work;
    private final Path store;
    private final MemberPlan member = MemberPlan.loopback("m1");
    private String token = "first";
    private String tokenBeforeRestore = token;
    private EtcdProcess etcd;

    /** Starts an empty etcd. Sites with the same {@code work} share the keys of {@link #generateKeys}. */
    Site(Path work, Path store) throws IOException {
        this.work = work;
        this.store = Files.createDirectories(store);
        etcd = start(newPath());
    }

    /** Returns the public key. */
    static String generateKeys(Path work) throws IOException {
        Path key = work.resolve("sign.pub");
        run(
                        work,
                        new ByteArrayOutputStream(),
                        "key",
                        "generate",
                        "--signing",
                        "--private",
                        work.resolve("sign.key"),
                        "--public",
                        key)
                .orFail();
        return Files.readString(key);
    }

    EtcdProcess etcd() {
        return etcd;
    }

    Path store() {
        return store;
    }

    Path signKey() {
        return work.resolve("sign.key");
    }

    String trust() {
        return "--verify-key=" + work.resolve("sign.pub");
    }

    Path newPath() {
        return work.resolve(newName());
    }

    static String newName() {
        return "n" + NAMES.incrementAndGet();
    }

    Path backUp() {
        return backUp(store);
    }

    Path backUp(Path directory) {
        return directory.resolve(rekindle("backup", backupFlags(directory))
                .orFail()
                .json()
                .path("key")
                .asText());
    }

    List<Object> backupFlags(Path directory) {
        return List.of(
                "--endpoints",
                etcd.clientUrl(),
                "--to",
                directory.toUri(),
                "--name",
                newName(),
                "--sign-key",
                signKey());
    }

    /** Restarts etcd without its data. The cluster ID stays. */
    void empty() {
        replaceData(newPath());
    }

    /** Replaces etcd's data with {@code rekindle restore}. The next backup finds the receipt, and publishes it. */
    void restore(boolean newClusterId, boolean bump, Object... source) {
        Path data = newPath();
        tokenBeforeRestore = token;
        token = newClusterId ? newName() : token;
        rekindle(
                        "restore",
                        List.of(source),
                        trust(),
                        "--data-dir=" + data,
                        "--name=" + member.name(),
                        "--initial-cluster=" + member.initialCluster(),
                        "--initial-advertise-peer-urls=" + member.peerUrl(),
                        "--initial-cluster-token=" + token,
                        bump ? List.of("--bump-revision=1000000000", "--mark-compacted") : List.of())
                .orFail();
        replaceData(data);
    }

    /** Goes back to the data from before a restore, and stores the record that a node or the operator would. */
    void undo(Path oldData) throws IOException {
        String undone = Long.toHexString(etcd.api().maintenance().status().clusterId());
        token = tokenBeforeRestore;
        replaceData(oldData);
        try (FileStore files = FileStore.open(store)) {
            StoredHistory.publish(files, ObjectPrefix.ROOT, HistoryRecord.undone(Instant.now(), undone), signer());
        }
    }

    Optional<ManifestSigner> signer() throws IOException {
        return Optional.of(ManifestSigner.of(signKey()));
    }

    private void replaceData(Path data) {
        etcd.close();
        etcd = start(data);
    }

    private EtcdProcess start(Path data) {
        return EtcdProcess.of(VERSION)
                .plan(member)
                .dataDir(data)
                .flags("--initial-cluster-token=" + token)
                .start();
    }

    /** Runs a command with {@code -o json}. A list stands for its elements. */
    CommandResult rekindle(Object... words) {
        return run(work, new ByteArrayOutputStream(), words);
    }

    /** Runs a command whose output can be read meanwhile. It takes {@code work} for the node's file system. */
    static CommandResult run(Path work, ByteArrayOutputStream out, Object... words) {
        List<String> arguments =
                flatten(List.of(List.of(words), "--output=json")).toList();
        var err = new ByteArrayOutputStream();
        Map<String, String> environment = Map.of("REKINDLE_NODE_ROOT", work.toString(), "TMPDIR", work.toString());
        Instant start = Instant.now();
        int exit = Rekindle.run(
                arguments,
                new Streams(InputStream.nullInputStream(), out, err, Screen.PLAIN, environment, _ -> Optional.empty()));
        return new CommandResult(
                arguments, exit, out.toString(UTF_8), err.toString(UTF_8), Duration.between(start, Instant.now()));
    }

    /** Parses the output of a command that may have failed. */
    static JsonNode json(CommandResult run) throws IOException {
        return JSON.readTree(run.out());
    }

    private static Stream<String> flatten(Object words) {
        return words instanceof List<?> list ? list.stream().flatMap(Site::flatten) : Stream.of(words.toString());
    }

    @Override
    public void close() {
        etcd.close();
        member.close();
    }
}
