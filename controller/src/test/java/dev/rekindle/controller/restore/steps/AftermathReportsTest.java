package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.state.RestoreStatusDraft.AftermathReports;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AftermathReportsTest {

    @Test
    void keepsLostAndReplacedRevisionsUntilCompletion() {
        AftermathReport chosen =
                AftermathReports.chosen(of(OptionalLong.of(2), Optional.of(new EtcdState("cafe", 1_000_000_013))));
        AftermathReport made = AftermathReports.withClusterId(chosen, "beef");

        assertThat(AftermathReports.completed(made, true)).satisfies(report -> {
            assertThat(report.clusterId()).isEqualTo("beef");
            assertThat(report.lostRevisions()).isEqualTo(2);
            assertThat(report.replacedRevision()).isEqualTo(1_000_000_013);
        });
    }

    @Test
    void omitsUnknownRevisions() {
        AftermathReport report = AftermathReports.chosen(of(OptionalLong.empty(), Optional.empty()));

        assertThat(report.lostRevisions()).isNull();
        assertThat(report.replacedRevision()).isNull();
    }

    private static ChosenSnapshot of(OptionalLong lost, Optional<EtcdState> replaced) {
        String digest = "0".repeat(64);
        return new ChosenSnapshot(
                new StoredObjectReport("offsite", "etcd/a.db", null, 1024, digest, null, null, null, false),
                new SnapshotReport(1024, digest, 11, null, "00000000", null, 0L, 0L, 0L, null, null, false, List.of()),
                Optional.empty(),
                Optional.empty(),
                0,
                OptionalLong.of(1_000_000_013),
                replaced,
                lost,
                List.of(),
                Optional.empty());
    }
}
