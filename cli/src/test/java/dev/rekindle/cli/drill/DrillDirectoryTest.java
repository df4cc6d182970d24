package dev.rekindle.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputOptions;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.objectstore.url.StoreUrl;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillDirectoryTest {
    private static final byte[] CONTENT = "ours".getBytes(StandardCharsets.UTF_8);

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path directory = Path.of("");

    @Test
    void clearDeletesDirectory() throws Exception {
        try (DrillDirectory drillDirectory = open()) {
            drillDirectory.put(drillDirectory.prefix().key("a.db"), CONTENT);
            drillDirectory.put(drillDirectory.prefix().key("damaged-1/a.db"), CONTENT);

            assertThat(drillDirectory.clear())
                    .contains(
                            new Fact("put and removed", "2"),
                            new Fact("left below " + drillDirectory.prefix(), "nothing"));
            assertThat(directory).isEmptyDirectory();
        }
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void closeCleansUpWhenInterrupted() throws Exception {
        try (DrillDirectory drillDirectory = open()) {
            drillDirectory.put(drillDirectory.prefix().key("a.db"), CONTENT);
            Thread.currentThread().interrupt();
        }

        assertThat(Thread.interrupted()).isTrue();
        assertThat(directory).isEmptyDirectory();
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("removed 1 objects that the drill had written to file:");
    }

    @Test
    void keepsAndReportsForeignObjects() throws Exception {
        try (DrillDirectory drillDirectory = open()) {
            drillDirectory.put(drillDirectory.prefix().key("a.db"), CONTENT);
            Path theirs = directory.resolve(drillDirectory.prefix().value()).resolve("theirs.db");
            Files.writeString(theirs, "theirs");

            assertThatThrownBy(drillDirectory::clear)
                    .isInstanceOfSatisfying(
                            CommandFailedException.class,
                            e -> assertThat(e.error().message()).contains("did not write", "theirs.db", "not changed"));

            assertThat(theirs).hasContent("theirs");
            assertThat(directory.resolve(drillDirectory.prefix().value() + "a.db"))
                    .doesNotExist();
        }
    }

    @Test
    void reportsUndeletedObjects() throws Exception {
        try (DrillDirectory drillDirectory = open()) {
            drillDirectory.put(drillDirectory.prefix().key("a.db"), CONTENT);
            Path taken = directory.resolve(drillDirectory.prefix().value() + "a.db");
            Files.delete(taken);
            Files.writeString(taken, "another version");

            assertThatThrownBy(drillDirectory::clear)
                    .isInstanceOfSatisfying(
                            CommandFailedException.class,
                            e -> assertThat(e.error().message())
                                    .contains(
                                            "1 objects of the drill could not be removed",
                                            drillDirectory.prefix() + "a.db"));

            assertThat(taken).hasContent("another version");
        }
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("could not be removed");
    }

    private DrillDirectory open() throws Exception {
        var streams = Streams.plain(InputStream.nullInputStream(), OutputStream.nullOutputStream(), err);
        return DrillDirectory.open(
                StoreUrl.parse(directory.toUri().toString()),
                Instant.parse("2026-11-26T02:00:00Z"),
                new Console(streams, new OutputOptions()));
    }
}
