package dev.rekindle.repository.log;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Fuzzes the parser of segments, which must read the input or call it damaged. A normal test run replays the seeds in {@code
 * src/test/resources}; with {@code JAZZER_FUZZ=1} in the environment Jazzer generates new ones.
 */
@Slow
class SegmentFuzzIT {
    private static final SegmentId ID = new SegmentId("20260101T000000Z", 1);

    /** The input is tried as it is, and with the size and digest of its body filled in, which a fuzzer would never guess. */
    @FuzzTest(maxDuration = "60s")
    void readsAnySegment(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        byte[] body = text.substring(Math.min(text.length(), text.indexOf("\n\n") + 2))
                .getBytes(StandardCharsets.ISO_8859_1);
        read(text);
        read(text.replace("SIZE", Integer.toString(body.length)).replace("DIGEST", Sha256.hexOf(body)));
    }

    private static void read(String text) throws IOException {
        ByteString bytes = ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
        try {
            SegmentFile file = SegmentFile.parse(ID, bytes, bytes.size(), Optional.empty());
            var _ = RestoreWindow.roundUp(file.stored().header().end());
            file.verifyBody();
            var _ = file.decode(List.of());
        } catch (LogException | EncodingException _) {
            // Both are reported as damage.
        }
    }
}
