package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * The recorded artifacts of one release.
 *
 * @param folder named after its commit
 */
record Release(Path folder) {
    private static final Path FOLDERS = Path.of("src", "test", "resources").toAbsolutePath();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    /** Returns every release that the current build must stay compatible with. */
    static List<Release> all() {
        List<Release> all = files(FOLDERS).map(Release::new).toList();
        if (all.isEmpty()) {
            throw new IllegalStateException(FOLDERS + " has no release");
        }
        return all;
    }

    /** Returns the releases that have recorded a file. JUnit fails a test that gets none. */
    static Stream<Release> with(String name) {
        return all().stream().filter(release -> Files.exists(release.file(name)));
    }

    /** Replaces the directory in which {@code make} worked. */
    static String relocate(String recorded, Path directory) {
        return recorded.replaceAll("/tmp/rekindle-released\\.\\w{6}", Matcher.quoteReplacement(directory.toString()));
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    /** Returns the files of a directory, sorted by name. */
    List<Path> filesOf(String directory) {
        return files(file(directory)).toList();
    }

    JsonNode json(String name) {
        return parse(text(file(name)));
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads all documents of a YAML file. */
    static List<JsonNode> yaml(Path file) {
        try (MappingIterator<JsonNode> documents =
                YAML.readerFor(JsonNode.class).readValues(file.toFile())) {
            return documents.readAll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> files(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asserts that a command accepted an artifact of this release, and returns its result. */
    CommandResult assertAccepted(String what, CommandResult command) {
        assertThat(command.exit())
                .as("today's build does not take %s of users of release %s: %s", what, this, command)
                .isZero();
        return command;
    }

    /** Returns the display name, such as {@code a26fbee}. */
    @Override
    public String toString() {
        return folder.getFileName().toString();
    }
}
