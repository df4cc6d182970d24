package dev.rekindle.localize.decode;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;

/** Counts and hashes the stored bytes, and verifies size and digest at the end. */
final class DigestCheckedStream implements SnapshotStream {
    private final String name;
    private final OptionalLong expectedSize;
    private final Optional<String> expectedSha256;
    private final SnapshotStream source;
    private final MessageDigest digest;
    private long bytesRead;

    DigestCheckedStream(
            String name, OptionalLong expectedSize, Optional<String> expectedSha256, SnapshotStream source) {
        this.name = name;
        this.expectedSize = expectedSize;
        this.expectedSha256 = expectedSha256;
        this.source = source;
        this.digest = sha256();
    }

    @Override
    public OptionalLong size() {
        return source.size();
    }

    @Override
    public int read(ByteBuffer target) throws RestoreException, IOException, InterruptedException {
        int start = target.position();
        int count = source.read(target);
        if (count < 0) {
            verify();
            return -1;
        }
        if (expectedSha256.isPresent()) {
            digest.update(target.slice(start, count));
        }
        bytesRead += count;
        return count;
    }

    private void verify() throws SnapshotRefusedException {
        requireSize(name, "stored size", expectedSize.orElse(bytesRead), bytesRead);
        if (expectedSha256.isPresent()) {
            requireDigest(expectedSha256.get());
        }
    }

    private void requireDigest(String expected) throws SnapshotRefusedException {
        String found = HexFormat.of().formatHex(digest.digest());
        if (!expected.equals(found)) {
            throw new SnapshotRefusedException(
                    Reason.DIGEST_MISMATCH,
                    name
                            + ": this is not the expected object: SHA-256 of the stored bytes differs; it is damaged, or belongs to another manifest",
                    expected,
                    found);
        }
    }

    static void requireSize(String name, String what, long expected, long found) throws SnapshotRefusedException {
        if (expected != found) {
            throw new SnapshotRefusedException(
                    Reason.SIZE_MISMATCH,
                    name + ": this is not the expected object: " + what
                            + " differs; it is damaged, or belongs to another manifest",
                    Long.toString(expected),
                    Long.toString(found));
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
