package dev.rekindle.localize.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class UnpackingStreamTest {
    @Test
    void refusesTruncatedArchiveAsCorrupt() {
        var gzipHeader = ByteBuffer.wrap(new byte[] {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, 3});
        Source truncated = target -> {
            if (!gzipHeader.hasRemaining()) {
                return -1;
            }
            target.put(gzipHeader.get());
            return 1;
        };

        assertThatThrownBy(() -> UnpackingStream.open("a.gz", truncated))
                .hasMessageStartingWith("a.gz: ")
                .isInstanceOfSatisfying(
                        SnapshotRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.SNAPSHOT_CORRUPT));
    }

    @Test
    void passesOnFailureOfSource() {
        var reset = new IOException("connection reset");
        var interrupted = new InterruptedException();
        var refused = new SnapshotRefusedException(Reason.SNAPSHOT_CORRUPT, "damaged");

        assertFails(reset, _ -> {
            throw reset;
        });
        assertFails(interrupted, _ -> {
            throw interrupted;
        });
        assertFails(refused, _ -> {
            throw refused;
        });
    }

    private static void assertFails(Exception expected, Source source) {
        assertThatThrownBy(() -> UnpackingStream.open("a.gz", source)).isSameAs(expected);
    }

    private interface Source extends SnapshotStream {
        @Override
        default OptionalLong size() {
            return OptionalLong.empty();
        }

        @Override
        default void close() {}
    }
}
