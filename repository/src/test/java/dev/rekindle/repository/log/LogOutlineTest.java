package dev.rekindle.repository.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.ForwardingStore;
import dev.rekindle.repository.MemoryStore;
import dev.rekindle.repository.encoding.ObjectEncoding;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogOutlineTest {
    /** A segment every five seconds. */
    private static final int MONTH = 518_400;

    @Test
    void readsAMonthWithFewRequests() throws IOException {
        var store = new GeneratedLog(MONTH, true, number -> number < MONTH);

        assertThat(store.outline()).containsExactly("0-518400");
        assertThat(store.requests).isLessThan(30);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void findsTheEndsOfEachTimelineDespiteHoles(boolean storeSkips) throws IOException {
        var store = new GeneratedLog(
                9000, storeSkips, number -> (number >= 70 && number < 1500) || (number >= 5000 && number < 11_500));

        assertThat(store.outline()).containsExactly("70-9000", "9000-11500");
    }

    @Test
    void skipsDamagedEnds(@TempDir Path directory) throws IOException {
        var written = new WrittenLog(directory);
        List<Path> files = written.timeline(0, 100, 4);
        Files.writeString(files.getFirst(), "{");
        Files.writeString(files.getLast(), "");

        assertThat(ends(written.log)).containsExactly("106-118");
    }

    private static List<String> ends(ChangeLog log) throws IOException {
        return LogOutline.read(log).stream()
                .map(each -> each.firstRevision() + "-" + each.lastRevision())
                .toList();
    }

    /** Two timelines whose segments are created on request. They are numbered from 0, and each has one revision. */
    private static final class GeneratedLog extends ForwardingStore {
        private static final List<String> TIMELINES = List.of("20260101T000000Z", "20260201T000000Z");
        private static final ObjectPrefix LOG = BackupKeys.logOf(ObjectPrefix.ROOT);
        private static final int SEGMENT_BYTES = 1000;

        private final long length;
        private final boolean skips;
        private final LongPredicate exists;
        private int requests;

        GeneratedLog(long length, boolean skips, LongPredicate exists) {
            super(new MemoryStore(InstantSource.system()));
            this.length = length;
            this.skips = skips;
            this.exists = exists;
        }

        List<String> outline() throws IOException {
            return ends(new ChangeLog(this, ObjectPrefix.ROOT));
        }

        @Override
        public ObjectPage list(ObjectPrefix prefix) {
            return page(0);
        }

        @Override
        public ObjectPage list(ObjectPrefix prefix, PageToken token) {
            return page(
                    skips || token.skipsTo().isEmpty() ? number(token.skipsTo().orElse(token.value())) + 1 : 0);
        }

        private ObjectPage page(long first) {
            requests++;
            List<StoredObject> page = LongStream.range(first, 2 * length)
                    .filter(exists)
                    .limit(1000)
                    .mapToObj(number -> new StoredObject(
                            LOG.key(id(number).path()),
                            new ObjectVersion("1"),
                            SEGMENT_BYTES,
                            Optional.empty(),
                            Metadata.NONE,
                            Instant.EPOCH))
                    .toList();
            return new ObjectPage(
                    page,
                    page.size() < 1000
                            ? Optional.empty()
                            : Optional.of(new PageToken(page.getLast().key().value())));
        }

        @Override
        public ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) {
            requests++;
            long number = number(key.value());
            Instant time = WrittenLog.at(5 * number);
            var header = new SegmentHeader(
                    id(number),
                    Optional.empty(),
                    Optional.empty(),
                    "cafe",
                    1,
                    number,
                    number + 1,
                    List.of(new TimeMark(time, time, number, 0, 0)),
                    List.of(),
                    List.of(),
                    List.of());
            ByteString file = SegmentFile.seal(
                            header, List.of(WrittenLog.revision(number + 1)), ObjectEncoding.PLAIN, Optional.empty())
                    .bytes();
            ByteString padding = ByteString.copyFromUtf8(" ".repeat(SEGMENT_BYTES - file.size()));
            return Channels.newChannel(padding.concat(file).newInput());
        }

        private SegmentId id(long number) {
            return new SegmentId(TIMELINES.get((int) (number / length)), number % length + 1);
        }

        private long number(String key) {
            SegmentId id = SegmentId.parse(key.substring(LOG.value().length())).orElseThrow();
            return TIMELINES.indexOf(id.timeline()) * length + Math.min(length, id.sequence()) - 1;
        }
    }
}
