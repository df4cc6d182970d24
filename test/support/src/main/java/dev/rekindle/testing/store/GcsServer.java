package dev.rekindle.testing.store;

import java.net.URI;
import java.util.List;

/** A loopback server for Cloud Storage's JSON API, without TLS or authentication. */
public interface GcsServer {

    /** Scheme, host and port. */
    URI endpoint();

    String log();

    /** Requests that need no SDK. */
    GcsRequests requests();

    /** Creates a bucket. {@link BucketOption#OBJECT_LOCK} is not supported. */
    default void createBucket(String name, BucketOption... options) {
        requests().createBucket(name, List.of(options).contains(BucketOption.VERSIONING));
    }
}
