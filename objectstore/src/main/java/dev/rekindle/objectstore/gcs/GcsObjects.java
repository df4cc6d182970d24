package dev.rekindle.objectstore.gcs;

import com.google.api.gax.paging.Page;
import com.google.cloud.storage.Blob;
import com.google.cloud.storage.BlobId;
import com.google.cloud.storage.BlobInfo;
import com.google.cloud.storage.Storage.BlobGetOption;
import com.google.cloud.storage.Storage.BlobListOption;
import com.google.cloud.storage.Storage.BlobSourceOption;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.KeySyntax;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Gets, lists and deletes objects through Google's client. */
final class GcsObjects {
    private final GcsClient client;

    GcsObjects(GcsClient client) {
        this.client = client;
    }

    /**
     * An object and the upload attempt that created it.
     *
     * @param attempt empty if another tool created the object
     */
    record ObjectWithAttempt(StoredObject object, String attempt) {}

    /** Returns the latest version of an object. */
    Optional<ObjectWithAttempt> find(ObjectKey key) throws ObjectStoreException {
        var options = new ArrayList<BlobGetOption>();
        if (client.options().encryption() instanceof GcsEncryption.CustomerKey(String base64)) {
            // The store omits the checksum without the key.
            options.add(BlobGetOption.decryptionKey(base64));
        }
        BlobId id = BlobId.of(client.options().bucket(), client.name(key));
        Optional<Blob> blob = client.retries()
                .run(
                        "inspect",
                        client.location(key),
                        () -> Optional.ofNullable(client.storage().get(id, options.toArray(BlobGetOption[]::new))));
        return blob.map(found -> new ObjectWithAttempt(describe(key, found), attempt(found)));
    }

    /** Returns a page of objects under a prefix. Skips invalid keys such as {@code a//b} or {@code a/}. */
    ObjectPage list(ObjectPrefix prefix, Optional<PageToken> token) throws ObjectStoreException {
        String root = client.options().prefix().value();
        var options = new ArrayList<>(List.of(
                BlobListOption.prefix(root + prefix.value()),
                BlobListOption.pageSize(client.options().pageSize())));
        token.ifPresent(from -> options.add(from.skipsTo()
                .map(key -> BlobListOption.startOffset(root + key))
                .orElseGet(() -> BlobListOption.pageToken(from.value()))));
        Page<Blob> page = client.retries()
                .run(
                        "list",
                        client.options().location() + prefix.value(),
                        () -> client.storage().list(client.options().bucket(), options.toArray(BlobListOption[]::new)));
        var objects = new ArrayList<StoredObject>();
        var unnameable = new ArrayList<String>();
        for (Blob blob : page.getValues()) {
            KeySyntax.parseListed(blob.getName().substring(root.length()), unnameable)
                    .ifPresent(key -> objects.add(describe(key, blob)));
        }
        String next = page.getNextPageToken();
        return new ObjectPage(
                objects,
                unnameable,
                next == null || next.isEmpty() ? Optional.empty() : Optional.of(new PageToken(next)));
    }

    /** Deletes exactly this version. */
    void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        long generation = generation(key, version);
        BlobId id = BlobId.of(client.options().bucket(), client.name(key), generation);
        var sent = new int[1];
        boolean deleted = client.retries().run("delete", client.location(key), () -> {
            sent[0]++;
            return client.storage().delete(id, BlobSourceOption.generationMatch(generation));
        });
        // If a retry finds no object, the first request deleted it and its response was lost.
        if (!deleted && sent[0] == 1) {
            throw absent(key, version);
        }
    }

    /** Returns {@code CHANGED} if the object has another version, otherwise {@code NOT_FOUND}. */
    ObjectStoreException absent(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        Optional<ObjectWithAttempt> found = find(key);
        return found.isPresent() && !found.get().object().version().equals(version)
                ? GcsErrors.changed(
                        client.location(key),
                        version.value(),
                        found.get().object().version().value())
                : GcsErrors.notFound(client.location(key));
    }

    long generation(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        if (!version.value().matches("[1-9]\\d{0,17}")) {
            throw GcsErrors.changed(client.location(key), version.value(), "that this is not a valid GCS generation");
        }
        return Long.parseLong(version.value());
    }

    /** Parses Google's big-endian base64. */
    static Optional<Checksum> checksum(@Nullable String base64) {
        if (base64 == null) {
            return Optional.empty();
        }
        return Optional.of(new Checksum(
                Checksum.Algorithm.CRC32C,
                HexFormat.of().formatHex(Base64.getDecoder().decode(base64))));
    }

    /** Formats as big-endian base64. */
    static String base64(Checksum crc32c) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(crc32c.hex()));
    }

    private static StoredObject describe(ObjectKey key, BlobInfo blob) {
        OffsetDateTime updated = blob.getUpdateTimeOffsetDateTime();
        return new StoredObject(
                key,
                new ObjectVersion(String.valueOf(blob.getGeneration())),
                blob.getSize() == null ? 0 : blob.getSize(),
                checksum(blob.getCrc32c()),
                metadata(blob),
                updated == null ? Instant.EPOCH : updated.toInstant());
    }

    /** Returns the metadata, or none if another tool wrote values that {@link Metadata} rejects. */
    private static Metadata metadata(BlobInfo blob) {
        String contentType = blob.getContentType() == null ? Metadata.NONE.contentType() : blob.getContentType();
        var values = new TreeMap<String, String>();
        @Nullable Map<String, @Nullable String> attached = blob.getMetadata();
        if (attached != null) {
            attached.forEach((name, value) -> {
                if (value != null && !name.equals(UploadRequest.ATTEMPT)) {
                    values.put(name, value);
                }
            });
        }
        try {
            return new Metadata(contentType, values);
        } catch (IllegalArgumentException _) {
            return Metadata.NONE;
        }
    }

    private static String attempt(BlobInfo blob) {
        @Nullable Map<String, @Nullable String> attached = blob.getMetadata();
        String attempt = attached == null ? null : attached.get(UploadRequest.ATTEMPT);
        return attempt == null ? "" : attempt;
    }
}
