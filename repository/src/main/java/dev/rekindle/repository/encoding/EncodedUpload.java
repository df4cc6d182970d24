package dev.rekindle.repository.encoding;

import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.manifest.StoredEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;

/**
 * Compresses, encrypts and digests a snapshot into an upload, as configured. The caller completes or aborts the upload.
 * Not thread-safe.
 */
public final class EncodedUpload implements AutoCloseable {
    private static final int MAX_THREADS = 4;

    private final ObjectEncoding encoding;
    private final Upload upload;
    private final DigestingChannel stored;
    private final WritableByteChannel encrypted;
    private final Optional<StoredEncoding.Encryption> encryption;
    private final Optional<GzipMembers> compressed;

    /**
     * The size, digest and encoding of the stored object.
     *
     * @param encoding empty for a plain snapshot
     */
    public record StoredForm(long size, String sha256, Optional<StoredEncoding> encoding) {}

    /**
     * Starts an object, with a new data key if it is encrypted.
     *
     * @param clusterId in hex; the ciphertext is bound to it, the start time and the object name
     * @param started the start time of the backup
     */
    public EncodedUpload(Upload upload, ObjectEncoding encoding, String clusterId, Instant started) throws IOException {
        this.encoding = encoding;
        this.upload = upload;
        this.stored = new DigestingChannel(upload);
        if (encoding.recipients().isPresent()) {
            var meaning = new AssociatedData(clusterId, started, upload.key().name());
            DataKey key = DataKey.generate();
            this.encrypted = encrypting(key, meaning, stored);
            this.encryption = Optional.of(new StoredEncoding.Encryption(
                    StoredEncoding.SCHEME,
                    meaning.text(),
                    encoding.recipients().get().wrap(key, meaning)));
        } else {
            this.encrypted = stored;
            this.encryption = Optional.empty();
        }
        this.compressed = switch (encoding.compression()) {
            case NONE -> Optional.empty();
            case GZIP -> Optional.of(new GzipMembers(encrypted, threads()));
        };
    }

    private static WritableByteChannel encrypting(DataKey key, AssociatedData meaning, WritableByteChannel below)
            throws IOException {
        try {
            return new SegmentAlignedChannel(key.streamingAead().newEncryptingChannel(below, meaning.bytes()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES256_GCM_HKDF_1MB is not available in this JVM", e);
        }
    }

    private static int threads() {
        return Math.clamp(Runtime.getRuntime().availableProcessors(), 1, MAX_THREADS);
    }

    /** Consumes all remaining bytes of the buffer. */
    public void write(ByteBuffer plain) throws IOException {
        if (encoding.isPlain()) {
            upload.write(plain);
            return;
        }
        WritableByteChannel entry = compressed.isPresent() ? compressed.get() : encrypted;
        while (plain.hasRemaining()) {
            entry.write(plain);
        }
    }

    /** Returns the snapshot as a local file, if the store has one and it is not encoded. */
    public Optional<Path> staged() {
        return encoding.isPlain() ? upload.staged() : Optional.empty();
    }

    /** Flushes the encoders so that the upload can be completed. The arguments describe the plain snapshot. */
    public StoredForm finish(long size, String sha256) throws IOException {
        if (encoding.isPlain()) {
            return new StoredForm(size, sha256, Optional.empty());
        }
        if (compressed.isPresent()) {
            compressed.get().close();
        } else {
            encrypted.close();
        }
        var described = new StoredEncoding(
                compressed.map(gzip -> StoredEncoding.GZIP), encryption, new StoredEncoding.Plain(size, sha256));
        return new StoredForm(stored.size(), stored.sha256(), Optional.of(described));
    }

    /** Stops the compression threads and leaves the upload open. */
    @Override
    public void close() {
        compressed.ifPresent(GzipMembers::abandon);
    }

    /** Counts and digests the bytes written to an upload. Closing it leaves the upload open. */
    static final class DigestingChannel implements WritableByteChannel {
        private final Upload upload;
        private final Sha256 digest = new Sha256();
        private boolean open = true;

        DigestingChannel(Upload upload) {
            this.upload = upload;
        }

        @Override
        public int write(ByteBuffer bytes) throws IOException {
            int count = bytes.remaining();
            digest.update(bytes.duplicate());
            upload.write(bytes);
            return count;
        }

        long size() {
            return digest.size();
        }

        String sha256() {
            return digest.hex();
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() {
            open = false;
        }
    }
}
