package dev.rekindle.objectstore.remote;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON responses. Unknown fields are ignored for forward compatibility. */
final class JsonMessages {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonMessages() {}

    /** A {@link StoredObject}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Stored(
            String key,
            String version,
            long size,
            Checksum.@Nullable Algorithm algorithm,
            @Nullable String checksum,
            String contentType,
            Map<String, String> metadata,
            String lastModified) {
        static Stored of(StoredObject object) {
            return new Stored(
                    object.key().value(),
                    object.version().value(),
                    object.size(),
                    object.checksum().map(Checksum::algorithm).orElse(null),
                    object.checksum().map(Checksum::hex).orElse(null),
                    object.metadata().contentType(),
                    object.metadata().values(),
                    object.lastModified().toString());
        }

        StoredObject object() {
            return new StoredObject(
                    new ObjectKey(key),
                    new ObjectVersion(version),
                    size,
                    algorithm == null || checksum == null
                            ? Optional.empty()
                            : Optional.of(new Checksum(algorithm, checksum)),
                    new Metadata(contentType, metadata),
                    Instant.parse(lastModified));
        }
    }

    /** The object at a key, or null. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Head(@Nullable Stored object) {}

    /** An {@link ObjectPage}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Page(
            List<Stored> objects,
            List<String> unnameable,
            @Nullable String next) {
        static Page of(ObjectPage page) {
            return new Page(
                    page.objects().stream().map(Stored::of).toList(),
                    page.unnameable(),
                    page.next().map(PageToken::value).orElse(null));
        }

        ObjectPage page() {
            return new ObjectPage(
                    objects.stream().map(Stored::object).toList(),
                    unnameable,
                    Optional.ofNullable(next).map(PageToken::new));
        }
    }

    /** A started upload. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record UploadStarted(String id) {}

    /** The findings of a {@link StoreProbe}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Probe(List<StoreProbe.Finding> findings) {}

    /** The number of stale uploads deleted. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Swept(int removed) {}

    /** An empty success response. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Done() {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Failure(ObjectStoreException.Kind kind, String message) {
        static Failure of(ObjectStoreException failure) {
            return new Failure(failure.kind(), String.valueOf(failure.getMessage()));
        }

        ObjectStoreException exception() {
            return new ObjectStoreException(kind, message);
        }
    }

    static byte[] write(Object answer) {
        try {
            return JSON.writeValueAsBytes(answer);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the response", e);
        }
    }

    /** Parses a response. Throws {@link IOException} if it is invalid. */
    static <T> T read(byte[] answer, Class<T> type) throws IOException {
        T value = JSON.readValue(answer, type);
        if (value == null) {
            throw new IOException("the response is empty");
        }
        return value;
    }
}
