package dev.rekindle.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The published samples, and samples of the internal kinds. */
final class Samples {
    private static final Path FOR_PEOPLE = Path.of("..", "config", "samples");
    private static final Path INTERNAL = Path.of("src", "test", "resources", "dev", "rekindle", "api");

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private Samples() {}

    static JsonNode named(String name) {
        JsonNode sample = all().get(name);
        if (sample == null) {
            throw new IllegalArgumentException("there is no sample " + name);
        }
        return sample;
    }

    /** Returns the published samples by name, such as {@code destination-aws}. */
    static SortedMap<String, JsonNode> published() {
        return in(FOR_PEOPLE);
    }

    /** Returns all samples by name. */
    static SortedMap<String, JsonNode> all() {
        var all = new TreeMap<>(in(FOR_PEOPLE));
        all.putAll(in(INTERNAL));
        return all;
    }

    /** Returns the single Rekindle resource in a file, which may also contain built-in resources. */
    private static JsonNode ours(Path file) throws IOException {
        try (MappingIterator<JsonNode> documents =
                YAML.readerFor(JsonNode.class).readValues(file.toFile())) {
            List<JsonNode> ours = documents.readAll().stream()
                    .filter(one -> one.path("apiVersion").asText().contains("rekindle.dev/"))
                    .toList();
            if (ours.size() != 1) {
                throw new IllegalArgumentException(file + " has " + ours.size() + " Rekindle resources instead of one");
            }
            return ours.getFirst();
        }
    }

    private static SortedMap<String, JsonNode> in(Path directory) {
        var samples = new TreeMap<String, JsonNode>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".yaml")).toList()) {
                String name = file.getFileName().toString().replace(".yaml", "");
                samples.put(name, ours(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return samples;
    }
}
