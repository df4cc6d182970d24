package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkedBufferTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 131_072, 300_000})
    void appendsAfterTruncation(int kept) {
        var bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);
        var buffer = new ChunkedBuffer();
        buffer.put(bytes, 0, kept);
        buffer.put(new byte[200_000], 0, 200_000);
        var rest = new ChunkedBuffer();
        rest.put(bytes, kept, bytes.length);

        buffer.truncate(kept);
        buffer.putAll(rest);

        assertThat(buffer.size()).isEqualTo(bytes.length);
        assertThat(buffer.read(0).getBytes(bytes.length)).isEqualTo(bytes);
        assertThat(buffer.memory()).isEqualTo(5 * 65_536);
    }
}
