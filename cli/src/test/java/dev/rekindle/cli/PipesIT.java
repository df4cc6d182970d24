package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.LoopbackPort;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests saving to pipes, and reading from them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PipesIT {
    private Path directory;
    private EtcdProcess etcd;

    @BeforeAll
    void start(@TempDir Path temporary) {
        directory = temporary;
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put("large", "x".repeat(1_000_000));
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    @Core
    @Test
    void savesToStdoutAndRestoresFromStdin() throws IOException {
        var snapshot = new ByteArrayOutputStream();

        CommandLineRun saved = save(etcd.clientUrl(), snapshot).orFail();

        assertThat(saved.err()).contains("\"revision\": 2");
        byte[] bytes = snapshot.toByteArray();
        Path file = Files.write(directory.resolve("piped.db"), bytes);
        assertThat(read(bytes, "snapshot", "status", "-v", "-").orFail().out())
                .isEqualTo(CommandLineRun.of("snapshot", "status", "-v", file).out());
        assertThat(read(bytes, "snapshot", "verify", "-").orFail().out()).contains("sound");
        Path data = directory.resolve("restored");
        read(bytes, "snapshot", "restore", "-", "--data-dir", data).orFail();
        assertThat(data.resolve("member/snap/db")).exists();

        byte[] cut = Arrays.copyOf(bytes, bytes.length - 32);
        assertThat(read(cut, "snapshot", "verify", "-").exit()).isEqualTo(20);
        assertThat(read(cut, "snapshot", "restore", "-", "--data-dir", directory.resolve("cut"))
                        .exit())
                .isEqualTo(20);
        assertThat(read(bytes, "snapshot", "ls", "-").exit()).isEqualTo(40);
        assertThat(read(
                                bytes,
                                "snapshot",
                                "restore",
                                "-",
                                "--data-dir",
                                directory.resolve("both"),
                                "--reset-password-of",
                                "root",
                                "--password-file",
                                "-")
                        .err())
                .contains("both the snapshot and the password");
    }

    @Core
    @Test
    void failsIfReaderLeaves() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream abandoned = Channels.newOutputStream(pipe.sink())) {
            CommandLineRun run = save(etcd.clientUrl(), abandoned);

            assertThat(run.exit()).isEqualTo(10);
            assertThat(run.err()).contains("cannot write the snapshot");
        }
    }

    @Test
    void keepsErrorsOutOfTheStream() {
        var stream = new ByteArrayOutputStream();
        try (LoopbackPort closed = LoopbackPort.reserve()) {
            assertThat(save("http://127.0.0.1:" + closed.number(), stream).exit())
                    .isEqualTo(10);
        }

        assertThat(stream.size()).isZero();
    }

    @Test
    void passesSnapshotThroughFifo() throws Exception {
        Path fifo = directory.resolve("fifo");
        Command.of(Path.of("mkfifo"), fifo.toString()).run().orFail();
        var saving =
                new FutureTask<>(() -> CommandLineRun.of("snapshot", "save", "--endpoints", etcd.clientUrl(), fifo));
        Thread.ofPlatform().daemon().start(saving);

        CommandLineRun.of("snapshot", "restore", fifo, "--data-dir", directory.resolve("from-fifo"))
                .orFail();

        saving.get().orFail();
        assertThat(directory.resolve("fifo.manifest.json")).doesNotExist();
    }

    private static CommandLineRun save(String endpoint, OutputStream stdout) {
        List<String> words = List.of("snapshot", "save", "-o", "json", "--endpoints", endpoint, "-");
        var err = new ByteArrayOutputStream();
        int exit = Rekindle.run(words, InputStream.nullInputStream(), stdout, err);
        return new CommandLineRun(words, exit, "", err.toString(StandardCharsets.UTF_8));
    }

    private static CommandLineRun read(byte[] stdin, Object... arguments) {
        List<String> words = Arrays.stream(arguments).map(String::valueOf).toList();
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exit = Rekindle.run(words, new ByteArrayInputStream(stdin), out, err);
        return new CommandLineRun(
                words, exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
