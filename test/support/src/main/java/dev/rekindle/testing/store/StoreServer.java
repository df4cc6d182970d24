package dev.rekindle.testing.store;

import dev.rekindle.testing.TemporaryDirectory;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Supplier;

/** The real stores that tests write to. */
public enum StoreServer {
    /** S3: an {@link S3Bucket}. */
    MINIO(S3Bucket.class),
    /** S3: an {@link S3Bucket}. */
    VERSITYGW(S3Bucket.class),
    /** S3: an {@link S3Bucket}. */
    SEAWEEDFS(S3Bucket.class),
    /** Google Cloud Storage, emulated: a {@link GcsBucket}. */
    FAKE_GCS_SERVER(GcsBucket.class),
    /** No server: the {@code Path} of a directory. */
    DIRECTORY(Path.class);

    private final Class<?> type;

    StoreServer(Class<?> type) {
        this.type = type;
    }

    Class<?> type() {
        return type;
    }

    Allocation place(BucketOption... options) {
        return switch (this) {
            case MINIO -> s3(Minio.shared(), options);
            case VERSITYGW -> s3(VersityGw.shared(), options);
            case SEAWEEDFS -> s3(SeaweedFs.shared(), options);
            case FAKE_GCS_SERVER -> gcs(FakeGcsServer.shared(), options);
            case DIRECTORY -> directory();
        };
    }

    /**
     * An empty bucket or directory.
     *
     * @param value the object to inject
     */
    record Allocation(Object value, Runnable end, Supplier<String> log) implements AutoCloseable {
        @Override
        public void close() {
            end.run();
        }
    }

    private static Allocation s3(S3Server server, BucketOption... options) {
        var bucket = new S3Bucket(server, "test-" + UUID.randomUUID());
        server.createBucket(bucket.name(), options);
        return new Allocation(bucket, () -> {}, server::log);
    }

    private static Allocation gcs(GcsServer server, BucketOption... options) {
        var bucket = new GcsBucket(server, "test-" + UUID.randomUUID());
        server.createBucket(bucket.name(), options);
        return new Allocation(bucket, () -> {}, server::log);
    }

    private static Allocation directory() {
        TemporaryDirectory directory = TemporaryDirectory.create("store");
        return new Allocation(directory.path(), directory::close, () -> "");
    }
}
