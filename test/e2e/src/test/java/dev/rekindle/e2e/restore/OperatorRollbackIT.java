package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.DEADLINE;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.KEYS;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoreTarget.EtcdClusterTarget;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.peer.EtcdCluster;
import dev.rekindle.e2e.peer.EtcdClusterSpec;
import dev.rekindle.e2e.peer.OwnerLayout;
import dev.rekindle.e2e.peer.PeerOperator;
import dev.rekindle.e2e.peer.PeerResources;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Rollback under etcd-operator. As in {@link RollbackIT}, the restored data exceeds the quota, so etcd boots but
 * rejects writes.
 */
@Cluster
class OperatorRollbackIT {
    private static final String VERSION = "v3.6.16";
    private static final String CLUSTER = "ec";
    private static final String LARGE = "large";
    private static final int LARGE_VALUES = 500;

    /** The client's port-forward stalls on much larger requests. */
    private static final int LARGE_BYTES = 8_000;

    private static final String QUOTA = "--quota-backend-bytes=1048576";
    private static final Pattern COMMAND = Pattern.compile("for pod in .*; done");

    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture fixture;

    OperatorRollbackIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install(@TempDir Path work) {
        PeerResources.install(client);
        fixture = ClusterRestoreFixture.start(client, namespace, work);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackIfRestoredEtcdRejectsWrites(OwnerLayout layout) throws Exception {
        try (PeerOperator _ = PeerOperator.start(client, namespace, layout)) {
            StoredSnapshot tooLarge = largeSnapshot();
            EtcdPods etcd = fixture.cluster(
                    CLUSTER, EtcdClusterSpec.of(MEMBERS, VERSION).withOptions(QUOTA));
            long revision = etcd.member(0).await("its revision", api -> api.revision(), found -> true);
            long cluster = clusterId(etcd, 0);

            fixture.createRestore(
                    tooLarge.source(),
                    new RestoreTarget(
                            new EtcdClusterTarget(CLUSTER, TargetMode.EXISTING, null),
                            null,
                            null,
                            List.of(),
                            null,
                            null),
                    ExistingData.ARCHIVE,
                    ForeignCluster.ALLOW);
            if (layout == OwnerLayout.BARE_PODS) {
                createMissingPodsByHand();
            }
            EtcdRestoreStatus status = fixture.awaitEnd();

            assertThat(status.phase()).as("%s", status).isEqualTo(RestorePhase.ROLLED_BACK);
            assertThat(status.message())
                    .contains("quota is used up", "in service again, in cluster " + Long.toHexString(cluster));
            System.out.println(layout + ": old data in service again "
                    + Duration.between(status.startTime(), status.completionTime())
                            .toSeconds() + " s after the restore began");
            etcd.awaitVoters(MEMBERS);
            etcd.assertAllHave(KEYS, revision, MEMBERS);
            for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
                assertThat(clusterId(etcd, ordinal)).isEqualTo(cluster);
            }
            etcd.member(0).call(api -> api.put("after", "the rollback"));
        }
    }

    /** Runs the exact command from the restore's status. */
    private void createMissingPodsByHand() {
        Await.pollSlowly(
                "a command in the message",
                DEADLINE,
                () -> command().isPresent() || isOver(),
                () -> "; last seen: " + fixture.status());
        assertThat(fixture.status()).hasValueSatisfying(status -> {
            assertThat(status.phase()).as("%s", status).isEqualTo(RestorePhase.ROLLING_BACK);
            // The operator may have created the second pod just as the first was deleted.
            assertThat(status.message()).contains("ec-2 in its original place on claim etcd-data-ec-2");
        });
        Instant pasted = Instant.now();
        HowTo.run(command().orElseThrow());
        Await.pollSlowly("the restore to be over", DEADLINE, this::isOver, () -> "; last seen: " + fixture.status());
        System.out.println("the pods of the command served after "
                + Duration.between(pasted, Instant.now()).toSeconds() + " s");
    }

    private Optional<String> command() {
        return fixture.status()
                .map(EtcdRestoreStatus::message)
                .map(COMMAND::matcher)
                .filter(Matcher::find)
                .map(Matcher::group);
    }

    private boolean isOver() {
        return fixture.status().map(EtcdRestoreStatus::terminal).orElse(false);
    }

    /** Backs up another etcd, which has no quota. */
    private StoredSnapshot largeSnapshot() throws Exception {
        EtcdPods etcd = fixture.cluster(LARGE, 1, VERSION);
        String large = "x".repeat(LARGE_BYTES);
        etcd.member(0)
                .await(
                        "to take large values",
                        api -> {
                            for (int i = 0; i < LARGE_VALUES; i++) {
                                api.put("large-" + i, large);
                            }
                            return LARGE_VALUES;
                        },
                        count -> true);
        StoredSnapshot snapshot = StoredSnapshot.take(client, fixture.controller(), namespace, LARGE, 1);
        client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .withName(LARGE)
                .delete();
        return snapshot;
    }

    private static long clusterId(EtcdPods etcd, int ordinal) {
        return etcd.member(ordinal)
                .await("its cluster", api -> api.maintenance().status().clusterId(), id -> true);
    }
}
