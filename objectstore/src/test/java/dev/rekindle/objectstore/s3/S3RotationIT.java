package dev.rekindle.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.S3Call;
import dev.rekindle.testing.store.Minio;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests key files that are rotated during an upload. */
class S3RotationIT {
    private static final ObjectKey KEY = new ObjectKey("ns/one.db");
    private static final int MIB = 1 << 20;
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    @Test
    void usesRotatedKeysDuringUpload() throws Exception {
        Bucket bucket = Bucket.on(Minio.shared());
        byte[] bytes = S3StoreIT.random(60 * MIB);
        rotateTo(Minio.shared().accessKey());
        try (FaultServer watched = FaultServer.inFrontOf(Minio.shared().endpoint());
                ObjectStore store = S3Store.open(bucket.options(watched.url()).withCredentials(files()));
                Upload upload = store.create(KEY, Metadata.NONE, bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes, 0, 20 * MIB));
            Await.until("two parts", DEADLINE, () -> watched.count(S3Call.UPLOAD_PART.match()) >= 2);

            rotateTo("taken-away");
            Thread rotation = Thread.ofVirtual().name("rotation").start(() -> {
                // Write the new keys after the store has rejected the old ones.
                Await.until(
                        "parts with keys that were taken away",
                        DEADLINE,
                        () -> watched.count(S3Call.UPLOAD_PART.match()) > 3);
                rotateTo(Minio.shared().accessKey());
            });
            upload.write(ByteBuffer.wrap(bytes, 20 * MIB, 40 * MIB));
            upload.complete();
            rotation.join();

            assertThat(watched.count(S3Call.UPLOAD_PART.match()))
                    .as("eight parts, some refused and sent again")
                    .isGreaterThan(8);
            assertThat(bucket.content(KEY)).isEqualTo(bytes);
        }
    }

    @Test
    void failsAtOnceWithKeysThatHaveNeverWorked() {
        rotateTo("never-known");
        long begin = System.nanoTime();

        assertThatThrownBy(() -> {
                    try (ObjectStore store =
                            S3Store.open(Bucket.on(Minio.shared()).options().withCredentials(files()))) {
                        store.head(KEY);
                    }
                })
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContaining("does not know this access key");

        assertThat(Duration.ofNanos(System.nanoTime() - begin))
                .isLessThan(Bucket.DEADLINES.rotation().dividedBy(2));
    }

    private S3Credentials files() {
        return new S3Credentials.Files(directory.resolve("id"), directory.resolve("secret"), Optional.empty());
    }

    private void rotateTo(String id) {
        try {
            replace("id", id + "\n");
            replace("secret", Minio.shared().secretKey() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces atomically, like the kubelet, because the upload may read at any time. */
    private void replace(String name, String content) throws IOException {
        Path next = Files.writeString(directory.resolve(name + ".next"), content);
        Files.move(next, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
