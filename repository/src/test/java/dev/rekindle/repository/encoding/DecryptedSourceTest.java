package dev.rekindle.repository.encoding;

import static dev.rekindle.repository.encoding.EncodedObject.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.repository.encoding.EncodingException.Reason;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Any part of an encrypted object is read without the rest of it. */
class DecryptedSourceTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final byte[] PLAIN = EncodedObject.content(9 * MEBIBYTE + 100);

    @ParameterizedTest
    @CsvSource({"0, 65616", "4096, 4096", "1048500, 200", "5000000, 2000000", "9437184, 100", "9437184, 4096"})
    void readsAnyPart(int position, int length) throws IOException {
        EncodedObject object = EncodedObject.of(PLAIN, EncodedObject.ENCRYPTED);
        var stored = new Stored(object.bytes());

        try (DecryptedSource source = open(stored, object)) {
            assertThat(source.size()).isEqualTo(PLAIN.length);
            assertThat(source.read(position, length))
                    .isEqualTo(Arrays.copyOfRange(PLAIN, position, Math.min(PLAIN.length, position + length)));
        }

        assertThat(stored.passed).isLessThan(length + 4L * MEBIBYTE);
        assertThat(stored.closed).isTrue();
    }

    @Test
    void refusesASegmentThatWasChanged() throws IOException {
        EncodedObject object = EncodedObject.of(PLAIN, EncodedObject.ENCRYPTED);
        byte[] changed = object.bytes().clone();
        changed[5 * MEBIBYTE] ^= 1;

        try (DecryptedSource source = open(new Stored(changed), object)) {
            assertThat(source.read(0, 100)).isEqualTo(Arrays.copyOf(PLAIN, 100));
            assertThatExceptionOfType(EncodingException.class)
                    .isThrownBy(() -> source.read(5 * MEBIBYTE, 100))
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(Reason.OBJECT_DAMAGED));
        }
    }

    @Test
    void propagatesStoreFailure() throws IOException {
        EncodedObject object = EncodedObject.of(PLAIN, EncodedObject.ENCRYPTED);
        var stored = new Stored(object.bytes());
        stored.gone = true;

        try (DecryptedSource source = open(stored, object)) {
            assertThatIOException().isThrownBy(() -> source.read(0, 100)).withMessage("the network is gone");
        }
    }

    private static DecryptedSource open(Stored stored, EncodedObject object) throws IOException {
        return DecryptedSource.open(
                stored,
                object.manifest(),
                KeyCheck.dataKey(object.manifest(), List.of(OPERATOR)).orElseThrow());
    }

    private static final class Stored implements PositionalSource {
        private final byte[] bytes;
        private long passed;
        private boolean gone;
        private boolean closed;

        private Stored(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public byte[] read(long position, int length) throws IOException {
            if (gone) {
                throw new IOException("the network is gone");
            }
            byte[] part = Arrays.copyOfRange(bytes, (int) position, (int) Math.min(bytes.length, position + length));
            passed += part.length;
            return part;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
