package dev.rekindle.controller.restore.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.controller.restore.source.StoredSnapshotPages.ReadLimit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ReadLimitTest {
    private static final Instant BEGIN = Instant.parse("2026-11-27T03:16:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(BEGIN);
    private final InstantSource clock = now::get;
    private final ReadLimit limit = new ReadLimit(clock, BEGIN.plusSeconds(60), 100, 250, 3);

    @Test
    void limitsBytes() throws IOException {
        try (PositionalSource source = limit.wrap(new Endless())) {
            assertThat(source.read(0, 100)).hasSize(100);
            assertThat(source.read(0, 100)).hasSize(100);
            assertThatExceptionOfType(ReadLimit.ExceededException.class).isThrownBy(() -> source.read(0, 100));
        }
        try (PositionalSource source = limit.wrap(new Endless())) {
            assertThatExceptionOfType(ReadLimit.ExceededException.class).isThrownBy(() -> source.read(0, 101));
        }
    }

    /** Pages that are kept in memory cost no read. */
    @Test
    void limitsPages() throws IOException {
        try (PositionalSource source = limit.wrap(new Endless())) {
            for (int i = 0; i < 3; i++) {
                source.used(7);
            }
            assertThatExceptionOfType(ReadLimit.ExceededException.class).isThrownBy(() -> source.used(7));
        }
    }

    @Test
    void limitsTime() throws IOException {
        try (PositionalSource source = limit.wrap(new Endless());
                InputStream stream = limit.wrap(new ByteArrayInputStream(new byte[100]))) {
            assertThat(source.read(0, 1)).hasSize(1);
            assertThat(stream.readNBytes(10)).hasSize(10);
            now.set(BEGIN.plusSeconds(61));

            assertThatExceptionOfType(ReadLimit.ExceededException.class).isThrownBy(() -> source.read(0, 1));
            assertThatExceptionOfType(ReadLimit.ExceededException.class).isThrownBy(() -> stream.readNBytes(10));
        }
    }

    private record Endless() implements PositionalSource {
        @Override
        public long size() {
            return Long.MAX_VALUE;
        }

        @Override
        public byte[] read(long position, int length) {
            return new byte[length];
        }

        @Override
        public void close() {}
    }
}
