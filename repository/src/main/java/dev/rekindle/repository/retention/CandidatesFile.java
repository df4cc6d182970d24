package dev.rekindle.repository.retention;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.repository.retention.Candidates.ManifestVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * Persists the candidates between passes in a small JSON file, which is replaced atomically. It contains only keys and
 * versions. Losing it delays deletion by one pass.
 */
public final class CandidatesFile {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final int FORMAT = 1;

    private final Path file;

    /** Uses this file, which may not exist yet. */
    public CandidatesFile(Path file) {
        this.file = file;
    }

    /** Reads the previous candidates, or {@link Candidates#NONE} if the file is missing. Fails if it is invalid. */
    public Candidates read() throws IOException {
        try {
            JsonNode json = JSON.readTree(Files.readAllBytes(file));
            if (json.path("format").asInt() != FORMAT) {
                throw new IOException(file + " is not a list of candidates of this version; delete it to start over");
            }
            Set<ManifestVersion> marks = new HashSet<>();
            json.path("candidates")
                    .forEach(each -> marks.add(new ManifestVersion(
                            new ObjectKey(each.path("manifest").asText()),
                            new ObjectVersion(each.path("version").asText()))));
            return new Candidates(Instant.parse(json.path("plannedAt").asText()), marks);
        } catch (NoSuchFileException e) {
            return Candidates.NONE;
        } catch (JsonProcessingException | IllegalArgumentException | DateTimeParseException e) {
            throw new IOException(file + " is not a list of candidates; delete it to start over", e);
        }
    }

    /** Replaces the file. */
    public void write(Candidates candidates) throws IOException {
        ObjectNode json = JSON.createObjectNode()
                .put("format", FORMAT)
                .put("plannedAt", candidates.plannedAt().toString());
        ArrayNode list = json.putArray("candidates");
        candidates.marks().stream()
                .sorted(Comparator.comparing(ManifestVersion::manifest))
                .forEach(mark -> list.addObject()
                        .put("manifest", mark.manifest().value())
                        .put("version", mark.version().value()));
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IOException(file + " does not name a file");
        }
        Path temporary = Files.createTempFile(directory, ".candidates-", ".json");
        try {
            Files.write(temporary, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(json));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
