package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlignedBuffersTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 4095, 4096, 4097, 256 << 10})
    void startsAtMemoryPageAndHasExactCapacity(int capacity) {
        ByteBuffer buffer = AlignedBuffers.allocate(capacity);

        assertThat(MemorySegment.ofBuffer(buffer).address() % 4096).isZero();
        assertThat(buffer.remaining()).isEqualTo(capacity);
        assertThat(buffer.clear().remaining()).isEqualTo(capacity);
    }
}
