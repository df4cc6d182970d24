package dev.rekindle.objectstore.s3;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.S3Server;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A fresh bucket on a real server, and the options to reach it. */
record Bucket(S3Server server, String name) {
    /** Long enough for a busy machine, with few attempts for tests that wait for a failure. */
    static final S3Deadlines DEADLINES = new S3Deadlines(
            Duration.ofSeconds(30),
            Duration.ofSeconds(30),
            Duration.ofMinutes(3),
            Duration.ofMinutes(3),
            4,
            Duration.ofMinutes(2));

    static Bucket on(S3Server server, BucketOption... options) {
        String name = "rekindle-" + UUID.randomUUID();
        server.createBucket(name, options);
        return new Bucket(server, name);
    }

    S3Options options() {
        return options(server.endpoint());
    }

    /** Returns options for another endpoint, such as a fault-injecting proxy. */
    S3Options options(URI endpoint) {
        return S3Options.of(name, S3Connection.endpoint(endpoint, server.region()))
                .withPrefix(new ObjectPrefix("below/"))
                .withCredentials(
                        new S3Credentials.Static(server.accessKey(), new Secret(server.secretKey()), Optional.empty()))
                .withDeadlines(DEADLINES)
                .withPageSize(3);
    }

    /** Lists keys without using the store under test. */
    List<String> keys() {
        return server.requests().keys(name);
    }

    /** Counts the unfinished uploads of a key. */
    int openUploads(ObjectKey key) {
        return server.requests().uploads(name, "below/" + key).size();
    }

    /** Counts all versions and delete markers. */
    int versions() {
        return server.requests().versions(name).size();
    }

    byte[] content(ObjectKey key) {
        return server.requests().get(name, "below/" + key);
    }
}
