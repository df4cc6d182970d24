package dev.rekindle.repository.verify;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.Decoding;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;

/** Reads and verifies the control plane's files of a stored backup. */
public final class FilesScan {
    /** The limit for a node's files, which are held in memory. */
    public static final int MAX_BYTES = 32 << 20;

    private FilesScan() {}

    /**
     * Returns the decrypted archive.
     *
     * @param files from {@link Manifest#ofFiles}
     * @throws dev.rekindle.repository.encoding.EncodingException if it does not match its manifest, or the key is missing
     */
    public static byte[] read(ObjectStore store, StoredObject object, Manifest files, Optional<DataKey> key)
            throws IOException {
        try (ReadableByteChannel stored = store.read(object.key(), object.version(), ByteRange.ALL);
                InputStream plain = Channels.newInputStream(Decoding.open(stored, files, key))) {
            byte[] archive = plain.readNBytes(MAX_BYTES + 1);
            if (archive.length > MAX_BYTES) {
                throw new IOException(object.key() + " is larger than 32 MiB, and so not a control plane's files");
            }
            return archive;
        }
    }
}
