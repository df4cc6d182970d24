package dev.rekindle.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.fault.S3Call;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Profile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests stores that lack checksums or conditional writes. */
class CompatibilityIT {
    private static final ObjectKey KEY = new ObjectKey("ns/one.db");
    private static final byte[] TWO_PARTS = new byte[9 << 20];

    private final Bucket bucket = Bucket.on(Minio.shared());

    @ParameterizedTest
    @EnumSource
    void keepsObjectCreatedDuringUpload(S3Profile profile) throws IOException {
        try (FaultServer service = profile.start();
                ObjectStore store = S3Store.open(bucket.options(service.url()));
                Upload late = store.create(KEY, Metadata.NONE, TWO_PARTS.length)) {
            late.write(ByteBuffer.wrap(TWO_PARTS));
            S3StoreIT.put(store, KEY, new byte[] {1});

            assertThatThrownBy(late::complete).hasMessageContaining("exists and is never replaced");
            assertThat(bucket.content(KEY)).containsExactly(1);
        }
    }

    @Core
    @Test
    void conditionProtectsObjectCreatedAfterLastHead() throws IOException {
        try (FaultServer service = S3Profile.R2.start();
                ObjectStore store = S3Store.open(bucket.options(service.url()))) {
            S3StoreIT.put(store, KEY, new byte[] {1});
            service.script(S3Call.HEAD_OBJECT.match().upTo(2), Fault.reply(HttpReply.of(404)));

            assertThatThrownBy(() -> S3StoreIT.put(store, KEY, TWO_PARTS))
                    .hasMessageContaining("exists and is never replaced");
            assertThat(service.count(S3Call.COMPLETE_UPLOAD.match())).isOne();
            assertThat(bucket.content(KEY)).containsExactly(1);
        }
    }

    @Test
    void remembersUnsupportedHeaders() throws IOException {
        try (FaultServer service = S3Profile.STORAGE_GRID.start();
                ObjectStore store = S3Store.open(bucket.options(service.url()))) {
            S3StoreIT.put(store, KEY, new byte[1]);
            long first = service.count(S3Call.PUT_OBJECT.match());
            S3StoreIT.put(store, new ObjectKey("ns/two.db"), new byte[1]);

            assertThat(service.count(S3Call.PUT_OBJECT.match())).isEqualTo(first + 1);
        }
    }

    @Test
    void keepsChecksumsAfterCorruption() throws IOException {
        try (FaultServer service = S3Profile.AWS.start();
                ObjectStore store = S3Store.open(bucket.options(service.url()))) {
            service.script(S3Call.PUT_OBJECT.match(), Fault.reply(HttpReply.s3Error(400, "BadDigest")));

            assertThatThrownBy(() -> S3StoreIT.put(store, KEY, new byte[1])).hasMessageContaining("BadDigest");
            assertThat(service.requests())
                    .filteredOn(S3Call.PUT_OBJECT.match()::matchesPattern)
                    .isNotEmpty()
                    .allMatch(put -> put.header("x-amz-checksum-crc32c").isPresent());
        }
    }

    @Core
    @Test
    void strictOptionsDisableFallback() throws IOException {
        for (S3Writing writing : List.of(
                S3Writing.DEFAULTS.withChecksums(S3Writing.Checksums.STRICT),
                S3Writing.DEFAULTS.withCreateOnly(S3Writing.CreateOnly.NATIVE))) {
            try (FaultServer service = S3Profile.STORAGE_GRID.start();
                    ObjectStore store =
                            S3Store.open(bucket.options(service.url()).withWriting(writing))) {
                assertThatThrownBy(() -> S3StoreIT.put(store, KEY, new byte[1]))
                        .hasMessageContaining("the store does not support this");
                assertThat(bucket.keys()).isEmpty();
            }
        }
    }
}
