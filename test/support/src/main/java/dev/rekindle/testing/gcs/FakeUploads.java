package dev.rekindle.testing.gcs;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resumable uploads, which are invisible until their last byte. */
final class FakeUploads {
    private static final int QUANTUM = 256 * 1024;
    private static final Pattern RANGE = Pattern.compile("bytes (?:(\\d+)-(\\d+)|\\*)/(\\d+|\\*)");
    private static final Pattern SUM = Pattern.compile("crc32c=([A-Za-z0-9+/=]+)");

    private final Map<String, Session> sessions = new ConcurrentHashMap<>();

    private static final class Session {
        private final FakeBucket bucket;
        private final String name;
        private final String contentType;
        private final Map<String, String> metadata;
        private final Map<String, String> query;
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();
        private Optional<FakeObject> done = Optional.empty();

        Session(FakeBucket bucket, String name, JsonNode description, Map<String, String> query) {
            this.bucket = bucket;
            this.name = name;
            this.contentType = description.path("contentType").asText("application/octet-stream");
            this.metadata = metadata(description);
            this.query = query;
        }
    }

    static Map<String, String> metadata(JsonNode description) {
        var metadata = new HashMap<String, String>();
        description
                .path("metadata")
                .properties()
                .forEach(entry -> metadata.put(entry.getKey(), entry.getValue().asText()));
        return metadata;
    }

    /** Counts uploads that are neither completed nor cancelled. */
    long open() {
        return sessions.values().stream()
                .filter(session -> session.done.isEmpty())
                .count();
    }

    /**
     * Starts an upload. Preconditions are checked on completion, as observed in the real service (google-cloud-java
     * #201).
     */
    FakeResponse begin(FakeBucket bucket, GcsRequest request, String origin) throws IOException {
        byte[] body = request.bytes();
        JsonNode description =
                FakeResponse.JSON.readTree(body.length == 0 ? "{}".getBytes(StandardCharsets.UTF_8) : body);
        String name =
                request.query().getOrDefault("name", description.path("name").asText());
        String id = UUID.randomUUID().toString();
        sessions.put(id, new Session(bucket, name, description, request.query()));
        return FakeResponse.empty(200)
                .with("Location", origin + request.path() + "?uploadType=resumable&upload_id=" + id);
    }

    FakeResponse cancel(String id) {
        Session session = sessions.get(id);
        if (session == null) {
            return FakeResponse.empty(404);
        }
        synchronized (session) {
            boolean late = session.done.isPresent() || !sessions.remove(id, session);
            return FakeResponse.empty(late ? 404 : 499);
        }
    }

    /** Stores the received bytes, or reports the committed range. */
    FakeResponse put(String id, GcsRequest request, byte[] body) {
        Session session = sessions.get(id);
        Matcher range = RANGE.matcher(request.header("Content-Range"));
        if (session == null) {
            return FakeResponse.error(404, "notFound", "no such upload");
        }
        if (!range.matches()) {
            return FakeResponse.error(400, "badRequest", "Content-Range is missing or malformed");
        }
        synchronized (session) {
            if (!sessions.containsKey(id)) {
                return FakeResponse.error(404, "notFound", "no such upload");
            }
            if (session.done.isPresent()) {
                return FakeResponse.json(200, session.done.get().json());
            }
            FakeResponse answer = take(session, range, body, request);
            if (answer.status() == 400 || answer.status() == 412) {
                sessions.remove(id);
            }
            return answer;
        }
    }

    private static FakeResponse take(Session session, Matcher range, byte[] body, GcsRequest request) {
        boolean last = !range.group(3).equals("*");
        if (range.group(1) != null) {
            long from = Long.parseLong(range.group(1));
            long length = Long.parseLong(range.group(2)) - from + 1;
            if (from != session.held.size()) {
                return FakeResponse.error(503, "backendError", "Content-Range does not begin where the upload stands");
            }
            if (!last && length % QUANTUM != 0) {
                return FakeResponse.error(400, "badRequest", "a chunk is a multiple of 262144 bytes");
            }
            boolean whole = body.length == length;
            session.held.write(body, 0, whole ? body.length : body.length - body.length % QUANTUM);
        }
        if (!last || session.held.size() < Long.parseLong(range.group(3))) {
            return goesOn(session);
        }
        return finish(session, request);
    }

    private static FakeResponse goesOn(Session session) {
        FakeResponse answer = FakeResponse.empty(308);
        return session.held.size() == 0 ? answer : answer.with("Range", "bytes=0-" + (session.held.size() - 1));
    }

    private static FakeResponse finish(Session session, GcsRequest request) {
        byte[] bytes = session.held.toByteArray();
        Matcher sum = SUM.matcher(request.header("x-goog-hash"));
        if (sum.find() && !sum.group(1).equals(FakeObject.crc32c(bytes))) {
            return FakeResponse.error(
                    400,
                    "invalid",
                    "Provided CRC32C \"" + sum.group(1) + "\" doesn't match calculated CRC32C \""
                            + FakeObject.crc32c(bytes) + "\".");
        }
        session.done = session.bucket.put(session.name, bytes, session.contentType, session.metadata, session.query);
        return session.done
                .map(made -> FakeResponse.json(200, made.json()))
                .orElseGet(FakeResponse::preconditionFailed);
    }
}
