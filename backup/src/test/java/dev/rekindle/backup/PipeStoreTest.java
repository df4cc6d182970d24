package dev.rekindle.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.Upload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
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
}
