package dev.rekindle.repository.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * Reads and writes manifest JSON. The output is canonical: fields in declaration order, two-space indent, line feeds,
 * no absent fields, and a final line feed.
 */
public final class ManifestJson {
    /** The size limit, enough for a thousand members. */
    public static final int MAX_BYTES = 1 << 20;

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .addModule(new JavaTimeModule())
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.NON_ABSENT))
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS, MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .defaultPrettyPrinter(printer())
            .build();

    private ManifestJson() {}

    /** Returns a mapper that reads and writes other records in the same way. */
    public static JsonMapper newMapper() {
        return JSON.copy();
    }

    /** Builds the reader now, which takes a new JVM longer than fetching a manifest. */
    public static void preloadReader() {
        JSON.readerFor(Manifest.class);
    }

    /** Builds the writer now. */
    public static void preloadWriter() {
        JSON.writerFor(Manifest.class);
    }

    /** Returns the canonical UTF-8 bytes. */
    public static byte[] write(Manifest manifest) {
        try {
            return (JSON.writeValueAsString(manifest) + "\n").getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a manifest could not be written as JSON", e);
        }
    }

    /** Parses a manifest and ignores unknown fields. {@code name} identifies its source in error messages. */
    public static Manifest read(byte[] bytes, String name) throws ManifestException {
        if (bytes.length > MAX_BYTES) {
            throw new ManifestException(name + " is larger than 1 MiB and so not a manifest");
        }
        try {
            Manifest manifest = JSON.readValue(bytes, Manifest.class);
            if (manifest == null) {
                throw new ManifestException(name + " is not a manifest: it contains null");
            }
            return manifest;
        } catch (JsonMappingException e) {
            String field = e.getPath().stream()
                    .map(step -> step.getFieldName() == null ? String.valueOf(step.getIndex()) : step.getFieldName())
                    .collect(Collectors.joining("."));
            throw new ManifestException(
                    name + " is not a manifest: " + (field.isEmpty() ? "" : field + ": ") + reason(e), e);
        } catch (IOException e) {
            throw new ManifestException(name + " is not JSON; a rekindle manifest was expected", e);
        }
    }

    /** Reads a manifest from a file. */
    public static Manifest read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in.readNBytes(MAX_BYTES + 1), file.toString());
        }
    }

    /** Returns the validation message, or Jackson's first line without class names. */
    private static String reason(JsonMappingException e) {
        Throwable cause = e.getCause();
        if (cause instanceof IllegalArgumentException && cause.getMessage() != null) {
            return cause.getMessage();
        }
        String first = e.getOriginalMessage().lines().findFirst().orElse("");
        if (first.startsWith("Null value for creator") || first.startsWith("Cannot map `null`")) {
            return "it is missing";
        }
        return first.startsWith("Cannot ") || first.contains("class ") ? "it has the wrong type" : first;
    }

    private static DefaultPrettyPrinter printer() {
        var separators = Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER);
        var lines = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter(separators).withObjectIndenter(lines);
        printer.indentArraysWith(lines);
        return printer;
    }
}
