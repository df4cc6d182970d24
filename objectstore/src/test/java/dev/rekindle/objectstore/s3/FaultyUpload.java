package dev.rekindle.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.testing.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * An upload with injected faults, and its invariants: no false success, no partial object, and no open multipart upload
 * after a sweep.
 *
 * @param failure empty on success
 */
record FaultyUpload(Bucket bucket, Bytes bytes, Intent intent, Optional<ObjectStoreException> failure) {
    static final ObjectKey KEY = new ObjectKey("ns/one.db");

    /** Short, because many of these end by running out of attempts. */
    static final S3Deadlines DEADLINES = new S3Deadlines(
            Duration.ofSeconds(2),
            Duration.ofSeconds(2),
            Duration.ofSeconds(30),
            Duration.ofSeconds(30),
            3,
            Duration.ZERO);

    /** For uploads that must succeed: the same idle timeout, but more time for a slow store. */
    static final S3Deadlines LONG_TIMEOUTS = new S3Deadlines(
            Duration.ofSeconds(30), DEADLINES.idle(), Duration.ofMinutes(5), Duration.ofMinutes(5), 20, Duration.ZERO);

    /** How the uploader ends the upload. */
    enum Intent {
        COMPLETE,
        ABORT
    }

    /** Uploads through a store with injected faults. */
    static FaultyUpload run(ObjectStore store, Bucket bucket, byte[] bytes, Intent intent) {
        try (Upload upload = store.create(KEY, Metadata.NONE, bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes));
            switch (intent) {
                case COMPLETE -> upload.complete();
                case ABORT -> upload.abort();
            }
            return new FaultyUpload(bucket, Bytes.of(bytes), intent, Optional.empty());
        } catch (ObjectStoreException e) {
            return new FaultyUpload(bucket, Bytes.of(bytes), intent, Optional.of(e));
        }
    }

    boolean isVisible() {
        return !bucket.keys().isEmpty();
    }

    /** Call only after the faults have stopped and no request is in flight. */
    void assertInvariants() throws IOException {
        boolean visible = isVisible();
        if (visible) {
            assertThat(bucket.content(KEY)).as("what is visible is whole").isEqualTo(bytes.toArray());
        }
        switch (intent) {
            case COMPLETE -> {
                if (failure.isEmpty()) {
                    assertThat(visible).as("a success is one").isTrue();
                } else if (visible) {
                    ObjectStoreException reason = failure.get();
                    assertThat(reason.kind()).as(reason.getMessage()).isEqualTo(Kind.OUTCOME_UNKNOWN);
                }
            }
            case ABORT -> assertThat(visible).as("what was given up is visible").isFalse();
        }
        try (ObjectStore store = S3Store.open(bucket.options())) {
            store.sweep(ObjectPrefix.ROOT, Duration.ZERO);
        }
        assertThat(bucket.openUploads(KEY)).as("uploads left").isZero();
    }
}
