package dev.rekindle.repository.catalogue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The history records below a prefix. Each is an object with a line of JSON, and a line with its signature or nothing
 * (docs/reference/history.md).
 *
 * @param ignored for each record that cannot be trusted or read, its key and the reason
 */
public record StoredHistory(Map<ObjectKey, HistoryRecord> byKey, List<String> ignored) {
    public static final StoredHistory NONE = new StoredHistory(Map.of(), List.of());

    private static final int FORMAT = 1;
    private static final int MAX_BYTES = 16 << 10;

    record Content(int format, HistoryRecord history) {
        /** Built on first use, because most stores have no record. */
        static final ObjectMapper JSON = ManifestJson.newMapper().disable(SerializationFeature.INDENT_OUTPUT);
    }

    /** Returns the records of all directories. */
    public List<HistoryRecord> records() {
        return byKey.values().stream().distinct().toList();
    }

    /** Returns the records beside the backups of one directory. */
    public List<HistoryRecord> recordsOf(ObjectPrefix directory) {
        return byKey.entrySet().stream()
                .filter(each -> BackupKeys.historyOf(directory).contains(each.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    /** Stores a record beside the backups of a directory, unless it is there with this signature. */
    public static void publish(
            ObjectStore store, ObjectPrefix directory, HistoryRecord record, Optional<ManifestSigner> signer)
            throws IOException {
        byte[] line = Content.JSON.writeValueAsBytes(new Content(FORMAT, record));
        var file = new ByteArrayOutputStream();
        file.write(line);
        file.write('\n');
        signer.ifPresent(key -> file.writeBytes(key.sign(line).write()));
        ObjectKey key = BackupKeys.historyRecord(directory, record.time(), Sha256.hexOf(file.toByteArray()));
        if (store.head(key).isEmpty()) {
            SmallObjects.create(store, key, file.toByteArray());
        }
    }

    /** Reads listed records. Fails only if the store does not respond. */
    public static StoredHistory read(
            ObjectStore store, Collection<StoredObject> objects, Optional<ManifestVerifier> verifier)
            throws IOException {
        var records = new TreeMap<ObjectKey, HistoryRecord>();
        var ignored = new ArrayList<String>();
        for (StoredObject object : objects) {
            try (InputStream in = Channels.newInputStream(store.read(object.key(), object.version(), ByteRange.ALL))) {
                records.put(object.key(), parse(object.key(), in.readNBytes(MAX_BYTES), verifier));
            } catch (ManifestException | IllegalArgumentException e) {
                ignored.add(object.key() + ": " + e.getMessage());
            } catch (JsonProcessingException _) {
                ignored.add(object.key() + ": it is unreadable");
            } catch (ObjectStoreException e) {
                if (e.kind() == ObjectStoreException.Kind.UNAVAILABLE
                        || e.kind() == ObjectStoreException.Kind.INTERRUPTED) {
                    throw e;
                }
                ignored.add(object.key() + ": " + e.getMessage());
            }
        }
        return new StoredHistory(records, ignored);
    }

    private static HistoryRecord parse(ObjectKey key, byte[] file, Optional<ManifestVerifier> verifier)
            throws IOException {
        String[] lines = new String(file, StandardCharsets.UTF_8).split("\n", 2);
        if (lines.length < 2 || !BackupKeys.namesDigest(key, Sha256.hexOf(file))) {
            throw new IllegalArgumentException("it is damaged");
        }
        if (verifier.isPresent()) {
            verifier.get()
                    .require(
                            lines[0].getBytes(StandardCharsets.UTF_8),
                            Optional.of(lines[1].getBytes(StandardCharsets.UTF_8))
                                    .filter(found -> found.length > 0),
                            "it");
        }
        JsonNode json = Content.JSON.readTree(lines[0]);
        if (json.path("format").asInt() != FORMAT) {
            throw new IllegalArgumentException("it takes a newer version of rekindle");
        }
        HistoryRecord record = Content.JSON.treeToValue(json, Content.class).history();
        Manifest.Times.requireInRange(record.time());
        return record;
    }
}
