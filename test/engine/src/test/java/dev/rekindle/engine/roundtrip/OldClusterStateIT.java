package dev.rekindle.engine.roundtrip;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.engine.LocalizeCall;
import dev.rekindle.engine.LocalizeCall.NativeAccess;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a restore clears and reports the old cluster's downgrade state and alarms. */
@Slow
class OldClusterStateIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path work;

    /** Older versions have no {@code etcdctl downgrade}. */
    @ParameterizedTest
    @CsvSource({"V3_6, 3.5", "V3_7, 3.6"})
    void clearsDowngradeInProgress(EtcdVersion version, String to) throws Exception {
        String from = version.minor();
        Path snapshot = work.resolve("snapshot.db");
        long revision;
        try (var etcd = EtcdProcess.of(version).start()) {
            revision = etcd.api().put("before", "1");
            awaitClusterVersion(etcd, from);
            etcd.etcdctl().run("downgrade", "enable", to).orFail();
            awaitClusterVersion(etcd, to);
            etcd.etcdctl().snapshotSave(snapshot);
        }

        try (var plan = ClusterPlan.loopback(1)) {
            String message = restore(snapshot, plan);
            try (var etcd = boot(version, plan)) {
                awaitClusterVersion(etcd, from);
                assertThat(etcd.api().put("after", "1")).isEqualTo(revision + 1);
                etcd.restart();
                awaitClusterVersion(etcd, from);
            }
            assertThat(message)
                    .contains("restored at revision " + revision
                            + "; the snapshot was taken while etcd was being downgraded from " + from + " to " + to
                            + "; the restored etcd starts without that downgrade");
        }
    }

    /** An old NOSPACE alarm would block writes even after a restore with a larger quota. */
    @ParameterizedTest
    @EnumSource
    void clearsOldAlarms(EtcdVersion version) throws Exception {
        Path snapshot = work.resolve("snapshot.db");
        try (var etcd = EtcdProcess.of(version).start()) {
            etcd.api().put("before", "1");
            etcd.api()
                    .maintenance()
                    .raiseNoSpace(etcd.api().maintenance().status().memberId());
            etcd.etcdctl().snapshotSave(snapshot);
        }

        try (var plan = ClusterPlan.loopback(1)) {
            String message = restore(snapshot, plan);
            try (var etcd = boot(version, plan)) {
                etcd.api().leases().revoke(etcd.api().leases().grant(TIMEOUT));
                etcd.api().put("after", "1");
                assertThat(etcd.api().maintenance().alarms()).isEmpty();
            }
            assertThat(message).contains("cleared the alarms that were active when the snapshot was taken: NOSPACE");
        }
    }

    /** Returns the last line of restore-localize. */
    private String restore(Path snapshot, ClusterPlan plan) throws IOException {
        var member = plan.members().getFirst();
        Path termination = work.resolve("termination");
        new LocalizeCall(
                        LocalizeCall.writeTicket(work.resolve("ticket"), snapshot, Map.of()),
                        "tok",
                        termination,
                        List.of(
                                "--name=" + member.name(),
                                "--data-dir=" + work.resolve("data"),
                                "--initial-cluster=" + plan.initialCluster(),
                                "--initial-advertise-peer-urls=" + member.advertisedPeerUrls()),
                        NativeAccess.ALLOWED)
                .command()
                .run()
                .orFail();
        return Files.readString(termination);
    }

    private EtcdProcess boot(EtcdVersion version, ClusterPlan plan) {
        return EtcdProcess.of(version)
                .plan(plan.members().getFirst())
                .cluster(plan)
                .dataDir(work.resolve("data"))
                .start();
    }

    private static void awaitClusterVersion(EtcdProcess etcd, String minor) {
        Await.until(
                "cluster version " + minor, TIMEOUT, () -> clusterVersion(etcd).startsWith(minor + "."));
    }

    private static String clusterVersion(EtcdProcess etcd) {
        try (var answer = URI.create(etcd.clientUrl() + "/version").toURL().openStream()) {
            return new ObjectMapper().readTree(answer).path("etcdcluster").asText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
