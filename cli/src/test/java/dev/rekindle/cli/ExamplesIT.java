package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every example in the help texts and {@code docs/reference/cli.md}. Only placeholders such as file names and
 * addresses are replaced.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Slow
class ExamplesIT {
    private static final String PASSWORD = "correct horse";
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final List<String> NEW = List.of(
            "new.db",
            "new.recovery",
            "saved.db",
            "restore-input",
            "report",
            "drill.xml",
            "prune.json",
            "keep.prom",
            "operator.key",
            "operator.pub",
            "escrow.key",
            "escrow.pub");

    private Path directory;
    private EtcdHosts.Host node;
    private @Nullable ExampleStores stores;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final Map<String, String> substitutions = new LinkedHashMap<>();

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        KnownSnapshots known = keep(KnownSnapshots.create(EtcdVersion.V3_6, directory));
        TestCertificates certificates = TestCertificates.create(Files.createDirectory(directory.resolve("tls")));
        EtcdProcess secure =
                keep(EtcdProcess.of(EtcdVersion.V3_6).tls(certificates).start());
        secure.api().put("k", "v");
        EtcdProcess guarded = keep(EtcdProcess.of(EtcdVersion.V3_6).start());
        guarded.api().put("k", "v");
        guarded.api().auth().enable(PASSWORD);
        LocalFileServer store = keep(LocalFileServer.serve(known.backup()));

        substitutions.put("http://127.0.0.1:2379", known.server().clientUrl());
        substitutions.put("https://10.0.0.1:2379,https://10.0.0.2:2379", secure.clientUrl() + "," + secure.clientUrl());
        substitutions.put("https://10.0.0.1:2379", secure.clientUrl());
        substitutions.put("http://10.0.0.9:2379", guarded.clientUrl());
        substitutions.put("http://backups.example/backup.db", store.url());
        substitutions.put("ca.crt", certificates.ca().toString());
        substitutions.put("client.crt", certificates.client().certificate().toString());
        substitutions.put("client.key", certificates.client().key().toString());
        substitutions.put(
                "password.txt",
                Files.writeString(directory.resolve("password.txt"), PASSWORD).toString());
        substitutions.put(
                "/usr/local/bin", EtcdVersion.V3_6.binaries().directory().toString());
        substitutions.put("100000", "200");
        substitutions.put("backup.db", known.backup().toString());
        substitutions.put("later.db", known.later().toString());
        CommandLineRun.of("snapshot", "save", "--endpoints", known.server().clientUrl(), directory.resolve("saved.db"))
                .orFail();
        substitutions.put(
                "backup.db.manifest.json",
                directory.resolve("saved.db.manifest.json").toString());
        stores = ExampleStores.create(directory, known.server().clientUrl());
        prepareNode();
        Path stopped = directory.resolve("stopped");
        try (EtcdProcess etcd =
                EtcdProcess.of(EtcdVersion.V3_6).dataDir(stopped).start()) {
            etcd.api().put("/registry/namespaces/shop", "v");
        }
        substitutions.put("/var/lib/etcd", stopped.toString());
    }

    /** The node's own directory stands in for the bucket of the recovery file. */
    private void prepareNode() throws IOException {
        node = keep(EtcdHosts.start(directory.resolve("nodes"), 1)).host(1);
        Path key = directory.resolve("recipient.key");
        Path recovery = directory.resolve("prod.recovery");
        CommandLineRun.of("key", "generate", "--private", key, "--public", directory.resolve("recipient.pub"))
                .orFail();
        node.rekindle("backup", "--control-plane", "--name", "signed", "--sign-key", directory.resolve("backup.key"))
                .orFail();
        CommandLineRun.of(
                        "key",
                        "recovery",
                        recovery,
                        "--location",
                        node.path("/var/lib/rekindle").toUri(),
                        "--decrypt-key",
                        key,
                        "--verify-key",
                        directory.resolve("backup.pub"))
                .orFail();
        substitutions.put("recipient.key", key.toString());
        substitutions.put("backup.key", directory.resolve("backup.key").toString());
        substitutions.put("prod.recovery", recovery.toString());
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable process : running.reversed()) {
            process.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> everyExampleRuns() {
        var number = new int[1];
        return ReferencePageTest.commands().stream()
                .flatMap(command ->
                        examples(command.getCommandSpec().usageMessage().footer()).stream())
                .map(line -> DynamicTest.dynamicTest(line, () -> runs(line, number[0]++)));
    }

    private void runs(String line, int number) throws IOException {
        Path workplace = Files.createDirectory(directory.resolve("example-" + number));
        String command = line.replaceFirst(" > .*", "");
        Object[] arguments = Arrays.stream(command.split(" +", -1))
                .skip(1)
                .map(word -> substitute(word, command, workplace))
                .toArray();

        if (command.startsWith("rekindle archive")) {
            // Any ID works if the command does not specify an archive.
            String id = command.contains("/archive-") ? command.replaceFirst(".*/archive-", "") : "some";
            Path _ = ArchiveFixture.create(
                    Path.of(substitutions.getOrDefault("backup.db", "")), workplace.resolve("etcd"), id);
        }
        if (command.equals("rekindle keep --control-plane")) {
            // With a backup in its directory, it would wait for its schedule.
            try (EtcdHosts own = EtcdHosts.start(workplace, 1)) {
                assertBacksUpAndKeepsRunning(
                        "keep",
                        "--control-plane",
                        "--min-free",
                        "1MiB",
                        "--node-root",
                        own.host(1).path("/"));
            }
            return;
        }
        if (command.startsWith("rekindle node") || command.contains("--control-plane")) {
            assertThat(node.rekindle(arguments).orFail().out()).isNotEmpty();
            return;
        }
        if (command.startsWith("rekindle keep")) {
            assertBacksUpAndKeepsRunning(arguments);
            return;
        }
        String path = EtcdVersion.V3_6.binaries().directory() + ":" + System.getenv("PATH");
        CommandLineRun run = CommandLineRun.with(Map.of("PATH", path), "", Optional.empty(), arguments)
                .orFail();

        assertThat(run.out()).isNotEmpty();
        assertThat(run.out() + run.err()).doesNotContain(PASSWORD);
    }

    private static void assertBacksUpAndKeepsRunning(Object... arguments) {
        try (RunningCommand keep = RealProcess.command(arguments).start()) {
            Await.until(
                    "a backup",
                    DEADLINE,
                    () -> keep.output().contains("backed up: "),
                    () -> "; output: " + keep.output());
            assertThat(keep.process().isAlive()).isTrue();
        }
    }

    /**
     * Replaces a placeholder. Output files use an empty directory, and the manifest example uses the snapshot that has
     * a manifest.
     */
    private String substitute(String word, String command, Path workplace) {
        if (NEW.contains(word) || word.endsWith(".etcd")) {
            return workplace.resolve(word).toString();
        }
        if (command.startsWith("rekindle archive")) {
            return word.replaceFirst(
                    "^(/var/lib/etcd|/data)", workplace.resolve("etcd").toString());
        }
        if (word.equals("backup.db") && command.contains("--manifest")) {
            return directory.resolve("saved.db").toString();
        }
        return Objects.requireNonNull(stores)
                .substitute(word, command, workplace)
                .orElseGet(() -> substitutions.getOrDefault(word, word));
    }

    /** Returns the footer's lines, with backslash continuations joined. */
    private static List<String> examples(String... footer) {
        return String.join("\n", footer)
                .replaceAll("\\\\\n *", "")
                .lines()
                .map(String::strip)
                .toList();
    }

    private <T extends AutoCloseable> T keep(T process) {
        running.add(process);
        return process;
    }
}
