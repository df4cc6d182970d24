package dev.rekindle.repository.replay;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.bbolt.internal.LzwInputStream;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LoggedRevision;
import io.etcd.jetcd.api.KeyValue;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Reads one increment of etcd-backup-restore: a JSON array of watch events and its SHA-256, compressed as its suffix says. */
final class DruidFile {
    /** The tool starts a new file at 10 MiB by default. */
    private static final int MAX_BYTES = 1 << 30;

    private static final int DIGEST_BYTES = 32;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A revision, and when the tool received it. */
    record Arrival(LoggedRevision revision, Instant time) {}

    private DruidFile() {}

    /** Returns at least one revision. */
    static List<Arrival> read(ObjectStore store, StoredObject file) throws IOException {
        String why;
        try (InputStream stored = Channels.newInputStream(store.read(file.key(), file.version(), ByteRange.ALL));
                InputStream in = decompress(
                        file.key().name().replace(".final", ""), new BufferedInputStream(stored, 64 << 10))) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            int length = Math.max(0, bytes.length - DIGEST_BYTES);
            var digest = new Sha256();
            digest.update(ByteBuffer.wrap(bytes, 0, length));
            if (digest.hex().equals(HexFormat.of().formatHex(bytes, length, bytes.length))) {
                return parse(bytes, length);
            }
            why = "its SHA-256 does not match";
        } catch (ObjectStoreException e) {
            throw e;
        } catch (IOException | IllegalArgumentException | DateTimeParseException _) {
            // A parser's message could quote a Secret.
            why = "it cannot be decoded";
        }
        throw new LogException(
                LogException.Reason.DAMAGED,
                file.key() + " is damaged: " + why + "; restore a revision before it, or a later full snapshot");
    }

    private static InputStream decompress(String name, InputStream in) throws IOException {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "gz" -> new GZIPInputStream(in);
            case "zlib" -> new InflaterInputStream(in);
            case "Z" -> new LzwInputStream(in);
            default -> in;
        };
    }

    private static List<Arrival> parse(byte[] bytes, int length) throws IOException {
        var arrivals = new ArrayList<Arrival>();
        var changes = new ArrayList<Change>();
        long revision = 0;
        Instant time = Instant.MIN;
        try (JsonParser parser = JSON.createParser(bytes, 0, length)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                JsonNode element = JSON.readTree(parser);
                JsonNode event = element.required("etcdEvent");
                long number = event.required("kv").required("mod_revision").asLong();
                if (number != revision && !changes.isEmpty()) {
                    arrivals.add(new Arrival(new LoggedRevision(revision, changes), time));
                    changes.clear();
                }
                revision = number;
                time = Instant.parse(element.required("time").asText());
                changes.add(change(event.path("type").asInt() == 1, event.path("kv")));
            }
        }
        arrivals.add(new Arrival(new LoggedRevision(revision, changes), time));
        return arrivals;
    }

    private static Change change(boolean deletion, JsonNode kv) {
        KeyValue.Builder row = KeyValue.newBuilder().setKey(bytes(kv.required("key")));
        if (!deletion) {
            row.setCreateRevision(kv.path("create_revision").asLong())
                    .setModRevision(kv.path("mod_revision").asLong())
                    .setVersion(kv.path("version").asLong())
                    .setValue(bytes(kv.path("value")))
                    .setLease(kv.path("lease").asLong());
        }
        return new Change(deletion, row.build().toByteString());
    }

    private static ByteString bytes(JsonNode base64) {
        return UnsafeByteOperations.unsafeWrap(Base64.getDecoder().decode(base64.asText()));
    }
}
