package dev.rekindle.testing.store;

import java.net.URI;
import java.util.Set;

/**
 * A real path-style S3 server on loopback: {@link Minio}, {@link VersityGw} or {@link SeaweedFs}. Their {@code start()}
 * returns a server that the test stops; {@code shared()} returns one per JVM that cannot be stopped.
 */
public sealed interface S3Server permits RunningS3Server, SharedS3Server {

    /** Its address and the keys of its owner. */
    S3Access access();

    Set<S3Feature> features();

    String log();

    /** Signed requests by its owner. */
    S3Requests requests();

    /** Scheme, host and port. */
    default URI endpoint() {
        return access().endpoint();
    }

    default String region() {
        return access().region();
    }

    default String accessKey() {
        return access().accessKey();
    }

    default String secretKey() {
        return access().secretKey();
    }

    default void createBucket(String name, BucketOption... options) {
        requests().createBucket(name, options);
    }
}
