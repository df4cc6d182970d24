package dev.rekindle.backup.recorder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.EtcdWatch;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.snapshot.HashKv;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineTest {
    private static final long REVISION = 5;

    @Test
    void recognizesOnlyTheSameChangesAtItsLastRevision(@TempDir Path directory) throws IOException {
        try (FileStore store = FileStore.open(directory)) {
            Timeline timeline = endingWith(store, put("recorded"));

            assertThat(timeline.recognize(List.of(put("recorded")), false)).isTrue();
            assertThat(timeline.recognize(List.of(put("other")), false)).isFalse();
            assertThat(timeline.recognize(List.of(put("other")), true)).isFalse();
        }
    }

    /** As after hours without the store, a busy second with a lease for each key, and one huge transaction. */
    @ParameterizedTest
    @CsvSource({"20000,1,2,0", "30000,1,0,0", "1,30000,0,0", "1,1,0,20000"})
    void keepsEachHeaderBelowOneMebibyte(int revisions, int rows, int marks, int checkpoints, @TempDir Path directory)
            throws IOException {
        try (FileStore store = FileStore.open(directory)) {
            Timeline timeline = endingWith(store, put("recorded"));
            Instant time = Instant.parse("2027-01-01T00:00:00.123456789Z");
            long end = REVISION + revisions;
            long lease = Long.MIN_VALUE;
            for (long revision = REVISION + 1; revision <= end; revision++) {
                var added = new ArrayList<EtcdWatch.Row>();
                while (added.size() < rows) {
                    added.add(new EtcdWatch.Row(revision, false, marks > 0 ? 0 : lease++, ByteString.EMPTY));
                }
                timeline.addRows(added);
                for (int i = 0; i < marks; i++) {
                    timeline.addMark(new TimeMark(time, time, revision, 0, 0));
                }
            }
            IntStream.range(0, checkpoints).forEach(i -> timeline.addCheckpoint(new HashKv(1 << 30, end, i)));

            var headers = new ArrayList<SegmentHeader>();
            while (timeline.next().afterRevision() < end) {
                SegmentFile file = timeline.seal(end);
                assertThat(file.bytes().toString(ISO_8859_1).indexOf('\n')).isLessThan(1 << 20);
                headers.add(file.stored().header());
            }

            assertThat(headers.stream()
                            .mapToInt(header -> header.marks().size() - 1)
                            .sum())
                    .isEqualTo(revisions * marks);
            assertThat(headers.stream()
                            .mapToInt(header -> header.leases().size())
                            .sum())
                    .isGreaterThanOrEqualTo(marks > 0 ? 0 : revisions);
        }
    }

    private static Timeline endingWith(FileStore store, EtcdWatch.Row last) throws IOException {
        var config = new ContinuousBackup.Config(
                new ChangeLog(store, ObjectPrefix.ROOT),
                ObjectEncoding.PLAIN,
                Optional.empty(),
                () -> new ContinuousBackup.Access(List.of(), ConnectionOptions.DEFAULTS, () -> {}),
                Duration.ofHours(1),
                1000,
                RecorderOptions.DEFAULTS);
        var next = new SegmentHeader(
                SegmentId.first(Instant.EPOCH, Optional.empty()),
                Optional.empty(),
                Optional.empty(),
                "cafe",
                1,
                REVISION,
                REVISION,
                List.of(new TimeMark(Instant.EPOCH, Instant.EPOCH, REVISION, 1, 0)),
                List.of(),
                List.of(),
                Fingerprints.of(List.of(new Change(false, last.bytes())), true));
        return new Timeline(config, new MemoryShare(0), next);
    }

    private static EtcdWatch.Row put(String value) {
        KeyValue row = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .setModRevision(REVISION)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return new EtcdWatch.Row(REVISION, false, 0, row.toByteString());
    }
}
