package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.StubScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests closed pipes, signals and full devices with a real process. */
@Slow
class ProcessIT {
    /** 128 + SIGTERM. */
    private static final int TERMINATED = 143;

    private static final Duration DEADLINE = Duration.ofMinutes(4);
    private static final int MEBIBYTE = 1 << 20;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void exitsQuietlyOnClosedPipe() {
        Path snapshot = SnapshotShape.MANY_KEYS.of(EtcdVersion.V3_6).file();
        String listing = shell(RealProcess.command("snapshot", "ls", snapshot, "--values", "--hex", "--no-progress"));

        CommandResult result = Command.of(Path.of("bash"), "-c", listing + " | head -n 1; exit ${PIPESTATUS[0]}")
                .run();

        assertThat(result.exit()).as(result.toString()).isZero();
        assertThat(result.out().lines()).hasSize(1);
        assertThat(result.err()).isEmpty();
    }

    @Test
    void reportsFullStdout() {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();
        String status = shell(RealProcess.command("snapshot", "status", snapshot, "--no-progress"));

        CommandResult result =
                Command.of(Path.of("bash"), "-c", status + " > /dev/full").run();

        assertThat(result.exit()).isEqualTo(10);
        assertThat(result.err()).startsWith("error: stdout: No space left on device\n");
    }

    /** The JVM logs its heap only in a normal exit, which waits for gRPC's poller. */
    @Test
    void exitsImmediatelyWithCompleteOutput() {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            Path log = directory.resolve("exit.log");
            Command save = RealProcess.command(
                            "snapshot",
                            "save",
                            "--endpoints",
                            etcd.clientUrl(),
                            directory.resolve("new.db"),
                            "-o",
                            "json")
                    .environment("JAVA_TOOL_OPTIONS", "-Xlog:gc+exit*:file=" + log);

            assertThat(save.run().orFail().json().toString()).contains("new.db");
            assertThat(log).isEmptyFile();

            // The file exists now, so the command fails before it connects.
            assertThat(save.run().exit()).isNotZero();
            assertThat(log).isNotEmptyFile();
        }
    }

    @Test
    void cleansUpInterruptedSave() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            for (int i = 0; i < 8; i++) {
                etcd.api().put(Bytes.of("k" + i), Bytes.of(new byte[MEBIBYTE]));
            }
            try (StallingProxy proxy = StallingProxy.before(etcd.clientUrl(), 2 * MEBIBYTE);
                    RunningCommand save = RealProcess.command(
                                    "snapshot", "save", "--endpoints", proxy.url(), directory.resolve("new.db"))
                            .start()) {
                Await.until(
                        "the save to be under way",
                        DEADLINE,
                        () -> !names(directory).isEmpty());

                CommandResult result = interrupt(save);

                assertThat(result.exit()).as(result.toString()).isIn(Rekindle.INTERRUPTED, TERMINATED);
                assertThat(result.out() + withoutProgress(result.err())).isEmpty();
                assertThat(names(directory)).isEmpty();
            }
        }
    }

    @Test
    void cleansUpInterruptedRestore() throws IOException {
        Path snapshot = SnapshotShape.LARGE_VALUES.of(EtcdVersion.V3_6).file();
        Path dataDir = directory.resolve("data");
        try (LocalFileServer server = LocalFileServer.serve(snapshot);
                StallingProxy proxy = StallingProxy.before(server.url(), 2 * MEBIBYTE);
                RunningCommand restore = RealProcess.command(
                                "snapshot",
                                "restore",
                                proxy.url() + "/" + snapshot.getFileName(),
                                "--data-dir",
                                dataDir)
                        .start()) {
            Await.until(
                    "the restore to be under way",
                    DEADLINE,
                    () -> names(dataDir.resolve(".rekindle")).size() > 1);

            CommandResult result = interrupt(restore);

            assertThat(result.exit()).as(result.toString()).isIn(Rekindle.INTERRUPTED, TERMINATED);
            assertThat(result.out() + withoutProgress(result.err())).isEmpty();
            assertThat(names(dataDir)).isEmpty();
        }
    }

    @Test
    void cleansUpStoreAfterInterruptedDrill() throws IOException {
        Path store = Files.createDirectory(directory.resolve("store"));
        Path work = Files.createDirectory(directory.resolve("work"));
        Path foreign = Files.writeString(store.resolve("notes.txt"), "somebody else's");
        // etcd hangs on its second start, so the drill cannot finish before the interrupt.
        Path etcd = Files.createDirectory(directory.resolve("etcd"));
        StubScript.program(etcd.resolve("etcd"), """
                mkdir '%s' 2>/dev/null || exec sleep 600
                exec '%s' "$@"
                """.formatted(
                        etcd.resolve("started"), EtcdVersion.V3_6.binaries().etcd()));
        try (RunningCommand drill = RealProcess.command(
                        "drill", "--etcd", etcd, "--store", store.toUri(), "--dir", work)
                .start()) {
            Await.until("a backup to stand in the store", DEADLINE, () -> holdsAManifest(store));

            CommandResult result = interrupt(drill);

            assertThat(result.exit()).as(result.toString()).isIn(Rekindle.INTERRUPTED, TERMINATED);
            assertThat(result.err()).contains("objects that the drill had written to " + store.toUri());
            assertThat(store).isDirectoryContaining(foreign::equals);
            assertThat(names(store)).hasSize(1);
            assertThat(names(work)).isEmpty();
        }
    }

    private static boolean holdsAManifest(Path store) {
        try (Stream<Path> tree = Files.walk(store)) {
            return tree.anyMatch(path -> path.toString().endsWith(".manifest.json"));
        } catch (IOException | java.io.UncheckedIOException e) {
            return false; // a file was deleted during the walk
        }
    }

    private static CommandResult interrupt(RunningCommand command) {
        // SIGTERM, not SIGINT: a shell that starts tests in the background has its children ignore SIGINT.
        Command.of(Path.of("kill"), "-TERM", Long.toString(command.process().pid()))
                .run()
                .orFail();
        return command.await(DEADLINE);
    }

    /** Removes progress lines, which appear on a slow machine. */
    private static String withoutProgress(String err) {
        return err.lines()
                .filter(line -> !line.matches("(checking|saving|comparing|restoring|syncing) .*"))
                .reduce("", (a, b) -> a + b);
    }

    private static List<String> names(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> names = Files.list(directory)) {
            return names.map(path -> String.valueOf(path.getFileName())).toList();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static String shell(Command command) {
        return "exec " + command;
    }
}
