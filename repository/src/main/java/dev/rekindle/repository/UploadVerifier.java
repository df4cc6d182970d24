package dev.rekindle.repository;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Checksum;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupException.Reason;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.snapshot.AlignedBuffers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Verifies a stored object by the size and checksum that the store reports. Reads it back if there is no checksum. */
final class UploadVerifier {
    private static final int BUFFER_BYTES = 1 << 20;

    private final ObjectStore store;

    UploadVerifier(ObjectStore store) {
        this.store = store;
    }

    void verify(StoredObject written, long size, String sha256) throws IOException {
        StoredObject head = store.head(written.key()).orElseThrow(() -> differs(written, "object", "one", "none"));
        compare(written, "version", written.version().value(), head.version().value());
        compare(written, "size", String.valueOf(size), String.valueOf(head.size()));
        Optional<Checksum> claimed = head.checksum();
        if (claimed.isPresent()
                && claimed.map(Checksum::algorithm).equals(written.checksum().map(Checksum::algorithm))) {
            compare(
                    written,
                    "checksum",
                    written.checksum().map(Object::toString).orElse("none"),
                    claimed.get().toString());
        } else if (written.checksum().map(Checksum::algorithm).equals(Optional.of(Checksum.Algorithm.CRC32C))) {
            compare(
                    written,
                    "checksum",
                    written.checksum().map(Object::toString).orElse("none"),
                    crc32c(head).toString());
        } else {
            compare(written, "SHA-256", sha256, sha256(head));
        }
    }

    private Checksum crc32c(StoredObject object) throws IOException {
        var crc = new CRC32C();
        readBack(object, crc::update);
        return Checksum.crc32c(crc.getValue());
    }

    private String sha256(StoredObject object) throws IOException {
        var digest = new Sha256();
        readBack(object, digest::update);
        return digest.hex();
    }

    private void readBack(StoredObject object, Consumer<ByteBuffer> sink) throws IOException {
        ByteBuffer buffer = AlignedBuffers.allocate(Math.clamp(object.size(), 1, BUFFER_BYTES));
        try (ReadableByteChannel channel = store.read(object.key(), object.version(), ByteRange.ALL)) {
            while (channel.read(buffer) >= 0) {
                buffer.flip();
                sink.accept(buffer);
                buffer.clear();
            }
        }
    }

    private static void compare(StoredObject object, String what, String expected, String found)
            throws BackupException {
        if (!expected.equals(found)) {
            throw differs(object, what, expected, found);
        }
    }

    private static BackupException differs(StoredObject object, String what, String expected, String found) {
        return new BackupException(
                Reason.STORE_DIFFERS,
                "the stored object differs from the upload at " + object.key() + ": " + what + ": expected " + expected
                        + ", found " + found + "; it does not count as a backup, check the store");
    }
}
