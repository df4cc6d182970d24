package dev.rekindle.repository.encoding;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.repository.manifest.StoredEncoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Bytes that are compressed and encrypted in memory. The streams of a snapshot would cost megabytes of buffers for each.
 *
 * @param recipients empty if the bytes are not encrypted
 */
public record EncodedBytes(ByteString stored, boolean gzip, List<StoredEncoding.Recipient> recipients, int plainSize) {

    private static final int BUFFER_BYTES = 16 << 10;

    /** Encodes bytes. Ciphertext has a key of its own, and is bound to the cluster ID, the time and the name. */
    public static EncodedBytes encode(
            byte[] plain, ObjectEncoding encoding, String clusterId, Instant time, String name) {
        boolean gzip = encoding.compression() == Compression.GZIP;
        try {
            byte[] bytes = gzip ? compress(plain) : plain;
            List<StoredEncoding.Recipient> recipients = List.of();
            if (encoding.recipients().isPresent()) {
                var meaning = new AssociatedData(clusterId, time, name);
                DataKey key = DataKey.generate();
                bytes = key.aead().encrypt(bytes, meaning.bytes());
                recipients = encoding.recipients().get().wrap(key, meaning);
            }
            return new EncodedBytes(UnsafeByteOperations.unsafeWrap(bytes), gzip, recipients, plain.length);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("encoding in memory failed", e);
        }
    }

    private static byte[] compress(byte[] plain) throws IOException {
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed, BUFFER_BYTES) {
            {
                def.setLevel(GzipMembers.LEVEL);
            }
        }) {
            gzip.write(plain);
        }
        return compressed.toByteArray();
    }

    /** Decodes the bytes, to at most {@link #plainSize}. The other arguments are those of {@link #encode}. */
    public ByteString decode(List<PrivateKeys> keys, String clusterId, Instant time, String name)
            throws EncodingException {
        try {
            ByteString bytes = stored;
            if (!recipients.isEmpty()) {
                var meaning = new AssociatedData(clusterId, time, name);
                DataKey key = KeyCheck.unwrap(name, recipients, meaning, keys);
                bytes = UnsafeByteOperations.unsafeWrap(key.aead().decrypt(bytes.toByteArray(), meaning.bytes()));
            }
            if (!gzip) {
                return bytes;
            }
            try (var in = new GZIPInputStream(bytes.newInput(), BUFFER_BYTES)) {
                var plain = new byte[plainSize];
                return UnsafeByteOperations.unsafeWrap(plain, 0, in.readNBytes(plain, 0, plainSize));
            }
        } catch (EncodingException e) {
            throw e;
        } catch (IOException | GeneralSecurityException e) {
            throw new EncodingException(
                    EncodingException.Reason.OBJECT_DAMAGED, name + " cannot be decoded: its bytes are damaged", e);
        }
    }

    /** Omits the bytes. */
    @Override
    public String toString() {
        return stored.size() + " encoded bytes";
    }
}
