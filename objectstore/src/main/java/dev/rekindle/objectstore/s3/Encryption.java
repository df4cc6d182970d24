package dev.rekindle.objectstore.s3;

import java.util.Base64;
import java.util.Optional;

/** The server-side encryption mode. */
public sealed interface Encryption {

    /** The bucket's default. */
    record BucketDefault() implements Encryption {}

    /** Keys that the store manages (SSE-S3). */
    record StoreKey() implements Encryption {}

    /**
     * A KMS key (SSE-KMS).
     *
     * @param keyId empty for the account's default key
     */
    record KmsKey(Optional<String> keyId, BucketKey bucketKey) implements Encryption {}

    /** Whether S3 calls KMS once per bucket instead of once per object. */
    enum BucketKey {
        BUCKET_DEFAULT,
        ON,
        OFF
    }

    /**
     * A customer-provided key that is sent with every request and not stored (SSE-C).
     *
     * @param base64 of 32 bytes
     */
    record CustomerKey(Secret base64) implements Encryption {
        public CustomerKey {
            if (Base64.getDecoder().decode(base64.reveal()).length != 32) {
                throw new IllegalArgumentException("a customer-provided key must be 32 bytes in Base64");
            }
        }
    }
}
