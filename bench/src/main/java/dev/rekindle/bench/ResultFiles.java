package dev.rekindle.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** Keeps each part's results in a JSON file, so that parts can run separately. */
record ResultFiles(Path directory) {
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

    void write(Part part, Results results) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(file(part), JSON.writeValueAsString(results) + "\n");
    }

    Map<Part, Results> read() throws IOException {
        Map<Part, Results> all = new EnumMap<>(Part.class);
        for (Part part : Part.values()) {
            if (Files.exists(file(part))) {
                all.put(part, JSON.readValue(file(part).toFile(), Results.class));
            }
        }
        return all;
    }

    private Path file(Part part) {
        return directory.resolve(part + ".json");
    }
}
