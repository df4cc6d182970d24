package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.EtcdWatch;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.TimeMark;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
