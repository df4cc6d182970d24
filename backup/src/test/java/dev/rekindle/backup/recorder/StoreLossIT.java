package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.log.ListedSegment;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A running recorder notices what its store loses, says so, and heals with a new base. */
class StoreLossIT {
    enum Loss {
        BASE,
        MIDDLE_SEGMENT,
        LAST_SEGMENT,
        END_OF_A_SEGMENT,
        BIT_OF_A_SEGMENT,
        ALL_SEGMENTS
    }

    @ParameterizedTest
    @EnumSource
    void healsAfterALoss(Loss loss, @EtcdBinary EtcdProcess etcd, @TempDir Path directory) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withCheckInterval(Duration.ofMillis(300));
            recorded.start();
            for (int i = 0; i < 4; i++) {
                etcd.api().put("k", "v" + i);
                recorded.awaitStored();
            }
            assertThat(recorded.events).noneMatch(event -> event.contains("no longer"));

            lose(loss, recorded);

            recorded.await("a new base", status -> recorded.bases.get() > 1 && status.recording());
            assertThat(recorded.events).anyMatch(event -> event.contains("the store no longer has"));
            etcd.api().put("k", "later");
            recorded.assertRestores(etcd);
        }
    }

    @Test
    void callsNothingRestorableAtAStopAfterALoss(@EtcdBinary EtcdProcess etcd, @TempDir Path directory)
            throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            etcd.api().put("k", "v");
            recorded.awaitStored();
            lose(Loss.BASE, recorded);
            recorded.stop();

            assertThat(recorded.statusAtStop.orElseThrow().window().ranges()).isEmpty();
        }
    }

    private static void lose(Loss loss, RecordedEtcd recorded) throws IOException {
        var segments = new ArrayList<Path>();
        for (ListedSegment segment : recorded.log().list()) {
            segments.add(recorded.path(segment.object().key()));
        }
        Path middle = segments.get(segments.size() - 2);
        byte[] bytes = Files.readAllBytes(middle);
        switch (loss) {
            case BASE ->
                Files.delete(recorded.path(
                        LogIndex.read(recorded.log()).backups().getFirst().key()));
            case MIDDLE_SEGMENT -> Files.delete(middle);
            case LAST_SEGMENT -> Files.delete(segments.getLast());
            case END_OF_A_SEGMENT -> Files.write(middle, Arrays.copyOf(bytes, bytes.length - 1));
            case BIT_OF_A_SEGMENT -> {
                bytes[bytes.length - 1] ^= 1;
                Files.write(middle, bytes);
            }
            case ALL_SEGMENTS -> {
                for (Path segment : segments) {
                    Files.delete(segment);
                }
            }
        }
    }
}
