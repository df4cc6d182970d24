package dev.rekindle.objectstore;

import java.util.Locale;

/** A checksum of a whole object, as lower-case hex, big-endian. */
public record Checksum(Algorithm algorithm, String hex) {

    /** The algorithms that stores compute. */
    public enum Algorithm {
        /** Castagnoli, 8 hex digits. Used by GCS and S3, and to read files back. */
        CRC32C(8),
        /** NVMe's CRC-64, 16 hex digits: S3's full-object default. */
        CRC64NVME(16),
        /** 64 hex digits. */
        SHA256(64);

        private final int digits;

        Algorithm(int digits) {
            this.digits = digits;
        }
    }

    public Checksum {
        if (hex.length() != algorithm.digits || !hex.chars().allMatch(c -> "0123456789abcdef".indexOf(c) >= 0)) {
            throw new IllegalArgumentException("a " + algorithm + " checksum must have " + algorithm.digits
                    + " lower-case hex digits, not '" + hex + "'");
        }
    }

    /** Wraps the value of a {@link java.util.zip.CRC32C}. */
    public static Checksum crc32c(long value) {
        return new Checksum(Algorithm.CRC32C, String.format(Locale.ROOT, "%08x", value));
    }

    @Override
    public String toString() {
        return algorithm.name().toLowerCase(Locale.ROOT) + ":" + hex;
    }
}
