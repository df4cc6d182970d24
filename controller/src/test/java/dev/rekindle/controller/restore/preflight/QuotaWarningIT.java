package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.MemberPlan;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.Restore;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdApiException;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.SnapshotShape;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the quota warning with the behaviour of a real etcd. */
class QuotaWarningIT {
    private static final long MEBIBYTE = 1L << 20;

    @TempDir
    private Path work;

    @ParameterizedTest
    @CsvSource({"-1, true", "4096, true", "1048577, false"})
    void warnsIfRestoredEtcdRejectsWrites(long above, boolean isFull) throws Exception {
        Path snapshot = SnapshotShape.LARGE_VALUES.of(EtcdVersion.V3_6).file();
        long quota = Files.size(snapshot) + above;
        try (var plan = ClusterPlan.loopback(1)) {
            restore(snapshot, plan);
            try (var etcd = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(plan.members().getFirst())
                    .cluster(plan)
                    .dataDir(work.resolve("data"))
                    .flags("--quota-backend-bytes=" + quota)
                    .start()) {
                assertThat(takesALease(etcd)).isEqualTo(!isFull);
            }
        }
        assertThat(SnapshotChecks.quotaWarning(Files.size(snapshot), OptionalLong.of(quota))
                        .isPresent())
                .isEqualTo(isFull);
    }

    @Test
    void suggestsQuota() {
        assertThat(SnapshotChecks.quotaWarning(3000 * MEBIBYTE, OptionalLong.of(2048 * MEBIBYTE)))
                .hasValueSatisfying(warning -> assertThat(warning)
                        .contains("has 3.1 GB", "is 2.1 GB", "--quota-backend-bytes to at least 4294967296"));
        assertThat(SnapshotChecks.quotaWarning(3000 * MEBIBYTE, OptionalLong.empty()))
                .isEmpty();
    }

    private void restore(Path snapshot, ClusterPlan plan) throws Exception {
        var member = plan.members().getFirst();
        var identity = new MemberPlan(member.name(), plan.initialCluster(), member.advertisedPeerUrls(), "restored");
        Restore.run(
                new RestoreRequest(
                        "restored",
                        Target.of(
                                work.resolve("data"), Optional.empty(), ExistingData.REFUSE, new Ownership.Inherited()),
                        new Content.FromSnapshot(
                                new FileSource(snapshot), identity, Acceptance.USUAL, OptionalLong.of(1_000_000_000))),
                new PosixDisk(),
                Progress.SILENT);
    }

    /** Requests a lease, as the verification of a restore does. */
    private static boolean takesALease(EtcdProcess etcd) {
        try {
            etcd.api().leases().grant(Duration.ofMinutes(1));
            return true;
        } catch (EtcdApiException refused) {
            assertThat(refused).hasMessageContaining("database space exceeded");
            return false;
        }
    }
}
