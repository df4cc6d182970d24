package dev.rekindle.objectstore.s3;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * Options for writing objects.
 *
 * @param storageClass e.g. {@code STANDARD_IA}; empty for the bucket's default
 * @param retention the object lock for each object; empty for the bucket's default
 */
@RecordBuilder
public record S3Writing(
        Encryption encryption,
        Optional<String> storageClass,
        Optional<Retention> retention,
        Checksums checksums,
        CreateOnly createOnly)
        implements S3WritingBuilder.With {

    /** The bucket's defaults, with the strictest checks that the store accepts. */
    public static final S3Writing DEFAULTS = new S3Writing(
            new Encryption.BucketDefault(), Optional.empty(), Optional.empty(), Checksums.AUTO, CreateOnly.AUTO);

    /** How corruption is detected in transit and at rest. */
    public enum Checksums {
        /** {@link #STRICT} first, and {@link #COMPATIBLE} if the store refuses or ignores that. */
        AUTO,
        /** The store verifies, stores and reports a CRC32C of each part and of the whole object. */
        STRICT,
        /**
         * The caller reads the object back. For stores without S3's additional checksums: parts carry {@code
         * Content-MD5}, which all stores support.
         */
        COMPATIBLE
    }

    /** How overwrites are prevented. */
    public enum CreateOnly {
        /** Uses both methods. Omits the condition only if the store reports that it is not implemented. */
        AUTO,
        /** The store checks {@code If-None-Match: *} atomically. */
        NATIVE,
        /**
         * The client sends HEAD before the upload, before publishing and afterwards. For stores that ignore the
         * condition (see {@link S3Store#probe}). Two simultaneous writers of one key can both succeed, and the later
         * one wins. Names with a timestamp and a random part make that unlikely, and a versioned bucket keeps both.
         */
        HEAD_GUARD
    }

    /** Object lock, counted from the start of an upload. */
    public record Retention(Mode mode, Duration life) {

        /** Who can remove the lock. */
        public enum Mode {
            /** Users with a special permission. */
            GOVERNANCE,
            /** Nobody. */
            COMPLIANCE
        }

        public Retention {
            if (!life.isPositive()) {
                throw new IllegalArgumentException("a retention period must be positive");
            }
        }
    }

    public S3Writing withRetention(Retention other) {
        return withRetention(Optional.of(other));
    }

    /** Returns a copy for temporary objects. */
    S3Writing withoutRetention() {
        return withRetention(Optional.empty());
    }
}
