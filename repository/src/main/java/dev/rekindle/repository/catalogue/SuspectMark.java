package dev.rekindle.repository.catalogue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Records that a backup's stored bytes differ from its manifest. Only the mark's existence counts; its content is for people. */
public record SuspectMark(ObjectKey object, String expectedSha256, String foundSha256) {
    /** Why a marked backup is suspect. */
    public static final String REASON = "a drill found that its stored bytes differ from its manifest";

    private static final int BUFFER_BYTES = 1 << 20;

    /** Reads the whole object. Returns empty if it matches, or has no trusted manifest of its own. */
    public static Optional<SuspectMark> check(ObjectStore store, CatalogueEntry entry) throws IOException {
        var expected = entry.state()
                .readManifest()
                .map(Manifest::object)
                .filter(named -> ("/" + named.key()).endsWith("/" + entry.key().name()));
        if (expected.isEmpty()
                || entry.object().isEmpty()
                || !entry.signatureCheck().permits()) {
            return Optional.empty();
        }
        ObjectVersion current = entry.object().get().version();
        String found = sha256(store, entry.key(), current);
        return found.equals(expected.get().sha256())
                        || (!current.agreesWith(expected.get().version())
                                && isKept(
                                        store,
                                        entry.key(),
                                        expected.get().version(),
                                        expected.get().sha256()))
                ? Optional.empty()
                : Optional.of(new SuspectMark(entry.key(), expected.get().sha256(), found));
    }

    /** A bucket with versions keeps an overwritten backup, and a restore reads that version. */
    private static boolean isKept(ObjectStore store, ObjectKey key, String version, String sha256) throws IOException {
        try {
            return sha256(store, key, new ObjectVersion(version)).equals(sha256);
        } catch (ObjectStoreException e) {
            if (e.kind() == ObjectStoreException.Kind.CHANGED || e.kind() == ObjectStoreException.Kind.NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Returns the digest of the stored bytes of one version. */
    public static String sha256(ObjectStore store, ObjectKey key, ObjectVersion version) throws IOException {
        var digest = new Sha256();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (ReadableByteChannel bytes = store.read(key, version, ByteRange.ALL)) {
            while (bytes.read(buffer.clear()) >= 0) {
                digest.update(buffer.flip());
            }
        }
        return digest.hex();
    }

    /** Stores the mark beside the backup. */
    public void write(ObjectStore store) throws ObjectStoreException {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("format", 1)
                .put("expectedSha256", expectedSha256)
                .put("foundSha256", foundSha256);
        SmallObjects.create(store, BackupKeys.suspectMarkOf(object), (json + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
