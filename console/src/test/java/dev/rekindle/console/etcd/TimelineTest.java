package dev.rekindle.console.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.kubectl.view.BackupSummary;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimelineTest {

    @Test
    void ordinaryChurnAndAnEmptyEtcdAreNoDrop() {
        assertThat(timeline(0, 0, 100, 91, 95).drops()).isEmpty();
    }

    @Test
    void pointsToTheLastBackupBeforeTheNewestDrop() {
        assertThat(timeline(100, 100, 30, 31).openDrop()).hasValueSatisfying(drop -> {
            assertThat(drop.before().name()).isEqualTo("backup-1");
            assertThat(drop.describe()).isEqualTo("70 keys fewer (70%)");
        });
    }

    @Test
    void stopsWarningOnceTheKeysAreBack() {
        Timeline restored = timeline(100, 30, 100);

        assertThat(restored.drops()).hasSize(1);
        assertThat(restored.openDrop()).isEmpty();
    }

    @Test
    void scalesFromZero() {
        assertThat(timeline(100, 50, 0).points(BackupSummary::keys)).isEqualTo("6,6 500,50 994,94");
    }

    private static Timeline timeline(long... keys) {
        return Timeline.of(IntStream.range(0, keys.length)
                .mapToObj(run -> new BackupSummary(
                        "shop",
                        "backup-" + run,
                        "statefulset/etcd",
                        "Completed",
                        true,
                        Instant.ofEpochSecond(3600L * run),
                        run,
                        1,
                        "",
                        "offsite",
                        "",
                        keys[run],
                        "",
                        List.of(),
                        List.of(),
                        null))
                .toList()
                .reversed());
    }
}
