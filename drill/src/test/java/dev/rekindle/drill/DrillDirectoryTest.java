package dev.rekindle.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.drill.check.Fact;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.source.Caller;
import dev.rekindle.source.failure.CommandFailedException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillDirectoryTest {
    private static final byte[] CONTENT = "ours".getBytes(StandardCharsets.UTF_8);

    private final StringBuilder notes = new StringBuilder();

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
        assertThat(notes.toString()).isEmpty();
    }

    @Test
    void closeCleansUpWhenInterrupted() throws Exception {
        try (DrillDirectory drillDirectory = open()) {
            drillDirectory.put(drillDirectory.prefix().key("a.db"), CONTENT);
            Thread.currentThread().interrupt();
        }

        assertThat(Thread.interrupted()).isTrue();
        assertThat(directory).isEmptyDirectory();
        assertThat(notes.toString()).startsWith("removed 1 objects that the drill had written to file:");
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
        assertThat(notes.toString()).contains("could not be removed");
    }

    private DrillDirectory open() throws Exception {
        var caller = new Caller() {
            @Override
            public Map<String, String> environment() {
                return Map.of();
            }

            @Override
            public void note(String text) {
                notes.append(text);
            }
        };
        return DrillDirectory.open(
                StoreUrl.parse(directory.toUri().toString()), Instant.parse("2026-11-26T02:00:00Z"), caller);
    }
}
