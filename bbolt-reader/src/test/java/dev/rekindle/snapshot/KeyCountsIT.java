package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.SnapshotShape;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the key counts of every snapshot shape with those of the live etcd and of etcdutl. */
@Slow
class KeyCountsIT {
    private static final ScanOptions OPTIONS =
            ScanOptions.snapshot().trailer(TrailerPolicy.OPTIONAL).collectingRows(Scans.BUDGET);

    static List<PreparedSnapshot> everyShape() {
        return SnapshotShape.ofSampledVersions();
    }

    @ParameterizedTest
    @MethodSource("everyShape")
    void matchesEtcdAndEtcdutl(PreparedSnapshot snapshot) throws Exception {
        long returned = snapshot.expected().liveKeys();
        long counted =
                Etcdutl.of(EtcdVersion.V3_6).snapshotStatus(snapshot.file()).totalKeys();

        SnapshotReport report = Scans.scan(snapshot.file(), OPTIONS);

        assertThat(report.liveKeys()).hasValue(returned);
        assertThat(report.statusKeys()).hasValue(counted);
        try (SnapshotFile file = SnapshotFile.open(snapshot.file())) {
            assertThat(file.keyCounts()).isEqualTo(new KeyCounts(returned, counted));
        }
    }
}
