package dev.rekindle.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.Upload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a pipe has received before a backup is complete. */
class PipeStoreTest {
    @ParameterizedTest
    @ValueSource(ints = {40, 256 << 10, (256 << 10) + 1, 1_000_000})
    void withholdsTrailerUntilComplete(int size) throws IOException {
        var snapshot = new byte[size];
        new Random(size).nextBytes(snapshot);
        var pipe = new ByteArrayOutputStream();

        try (Upload upload = new PipeStore(pipe, "-").create(PipeStore.KEYS.object(), Metadata.NONE, size)) {
            upload.write(ByteBuffer.wrap(snapshot));
            assertThat(pipe.size()).isLessThanOrEqualTo(size - 32);

            assertThat(upload.complete().size()).isEqualTo(size);
        }

        assertThat(pipe.toByteArray()).isEqualTo(snapshot);
    }

    @Test
    void refusesToReadListOrDelete() {
        var key = PipeStore.KEYS.object();
        var version = new ObjectVersion("piped");
        try (var store = new PipeStore(new ByteArrayOutputStream(), "stdout")) {
            List<ThrowingCallable> calls = List.of(
                    () -> store.read(key, version, ByteRange.ALL),
                    () -> store.list(ObjectPrefix.ROOT),
                    () -> store.delete(key, version),
                    () -> store.ticket(key, version, Duration.ofHours(1)),
                    () -> store.probe(ObjectPrefix.ROOT));

            for (ThrowingCallable call : calls) {
                assertThatThrownBy(call).hasMessage("stdout can only be written");
            }
            assertThat(store.sweep(ObjectPrefix.ROOT, Duration.ZERO)).isZero();
            assertThat(store.location()).isEqualTo("stdout");
        }
    }
}
