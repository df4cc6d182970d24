package dev.rekindle.localize.decode;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.OptionalLong;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;

/** Decrypts an object that Tink encrypted, one segment at a time. See {@code package-info} for the format. */
final class DecryptingStream implements SnapshotStream {
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final int SALT_BYTES = 32;
    private static final int PREFIX_BYTES = 7;
    private static final int HEADER_BYTES = 1 + SALT_BYTES + PREFIX_BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private enum SegmentPosition {
        INNER,
        LAST
    }

    private final String name;
    private final SnapshotStream stored;
    private final Encoding.Encryption encryption;
    private final Cipher cipher;
    private final byte[] prefix = new byte[PREFIX_BYTES];

    /** One segment plus the next byte, which is the only way to know that the segment is not the last. */
    private final ByteBuffer cipherText = ByteBuffer.allocate(SEGMENT_BYTES + 1);

    /**
     * Direct on purpose. Between two arrays the JDK decrypts a segment in one call, which stays interpreted for
     * gigabytes. Into a direct buffer it decrypts in small steps, which are soon compiled to the CPU's AES
     * instructions. Measured: 58 MB/s versus 1,000 to 1,900 MB/s.
     */
    private final ByteBuffer plain =
            ByteBuffer.allocateDirect(SEGMENT_BYTES - TAG_BYTES).limit(0);

    private @Nullable SecretKey key;
    private long index;
    private boolean ended;

    DecryptingStream(String name, SnapshotStream stored, Encoding.Encryption encryption) {
        this.name = name;
        this.stored = stored;
        this.encryption = encryption;
        try {
            this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    @Override
    public OptionalLong size() {
        return OptionalLong.empty();
    }

    @Override
    public int read(ByteBuffer target) throws RestoreException, IOException, InterruptedException {
        while (!plain.hasRemaining()) {
            if (ended) {
                return -1;
            }
            nextSegment();
        }
        int count = Math.min(plain.remaining(), target.remaining());
        target.put(plain.slice(plain.position(), count));
        plain.position(plain.position() + count);
        return count;
    }

    private void nextSegment() throws RestoreException, IOException, InterruptedException {
        SecretKey derived = key;
        int length = SEGMENT_BYTES;
        if (derived == null) {
            derived = readHeader();
            key = derived;
            length -= HEADER_BYTES;
        }
        cipherText.limit(length + 1);
        fill();
        ended = cipherText.hasRemaining();
        if (ended) {
            length = cipherText.position();
        }
        decryptSegment(derived, length, ended ? SegmentPosition.LAST : SegmentPosition.INNER);
        index++;
        if (!ended) {
            byte first = cipherText.get(length);
            cipherText.clear().put(first);
        }
    }

    private SecretKey readHeader() throws RestoreException, IOException, InterruptedException {
        cipherText.clear().limit(HEADER_BYTES);
        fill();
        if (cipherText.hasRemaining() || cipherText.get(0) != HEADER_BYTES) {
            throw refused(
                    "it has no valid encryption header; it is a different object, or damaged",
                    "a header of " + HEADER_BYTES + " bytes",
                    cipherText.position() + " bytes");
        }
        byte[] salt = new byte[SALT_BYTES];
        cipherText.get(1, salt).get(1 + SALT_BYTES, prefix);
        cipherText.clear();
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            "AES",
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(encryption.dataKey())
                                    .addSalt(salt)
                                    .thenExpand(encryption.associatedBytes(), 32));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java from 25 on has HKDF-SHA256", e);
        }
    }

    private void fill() throws RestoreException, IOException, InterruptedException {
        while (cipherText.hasRemaining() && stored.read(cipherText) >= 0) {
            // read() blocks; loop until the buffer is full or the object ends.
        }
    }

    private void decryptSegment(SecretKey derived, int length, SegmentPosition place) throws SnapshotRefusedException {
        if (tryDecrypt(derived, length, place)) {
            return;
        }
        boolean validAtOtherPosition = tryDecrypt(
                derived, length, place == SegmentPosition.LAST ? SegmentPosition.INNER : SegmentPosition.LAST);
        plain.clear().limit(0);
        throw refused(explainFailure(place, validAtOtherPosition), "segment " + index + " authentic", "not authentic");
    }

    /**
     * Explains a failure. One decrypted segment confirms the key and associated data; before that, an authenticated
     * cipher cannot distinguish wrong ones from damage.
     */
    private String explainFailure(SegmentPosition place, boolean validAtOtherPosition) {
        if (validAtOtherPosition) {
            return place == SegmentPosition.LAST
                    ? "it ends after segment " + index + ", which is not the last one: it is truncated"
                    : "it should end with segment " + index + ", but bytes follow: something was appended";
        }
        return index == 0
                ? "its first segment fails authentication: either the data key or associated data belong to another "
                        + "object, or its bytes are damaged. To find out which, compare the "
                        + "object's SHA-256 with its manifest"
                : "segment " + index + " fails authentication, but the " + index
                        + " before it passed, so the key is right: bytes were changed, cut off, appended or moved";
    }

    private boolean tryDecrypt(SecretKey derived, int length, SegmentPosition place) {
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .put(prefix)
                .putInt((int) index)
                .put((byte) (place == SegmentPosition.LAST ? 1 : 0))
                .array();
        try {
            cipher.init(Cipher.DECRYPT_MODE, derived, new GCMParameterSpec(8 * TAG_BYTES, nonce));
            cipher.doFinal(cipherText.slice(0, length), plain.clear());
            plain.flip();
            return true;
        } catch (AEADBadTagException _) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM does not work on this Java", e);
        }
    }

    private SnapshotRefusedException refused(String why, String expected, String found) {
        return new SnapshotRefusedException(
                Reason.DECRYPTION_FAILED, name + ": cannot be decrypted: " + why, expected, found);
    }

    @Override
    public void close() throws IOException {
        stored.close();
    }
}
