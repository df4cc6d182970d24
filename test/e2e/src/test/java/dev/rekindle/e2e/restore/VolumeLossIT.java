package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.DEADLINE;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.KEYS;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoreTarget.EtcdClusterTarget;
import dev.rekindle.api.restore.RestoreTarget.StatefulSetTarget;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.peer.EtcdCluster;
import dev.rekindle.e2e.peer.EtcdClusterSpec;
import dev.rekindle.e2e.peer.OwnerLayout;
import dev.rekindle.e2e.peer.PeerOperator;
import dev.rekindle.e2e.peer.PeerResources;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdApiException;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The first member of a restored etcd restarts on an empty volume. It must serve neither the snapshot again nor an
 * empty cluster, and its peers keep every key. The next in-place restore repairs it. Runs once per owner, or more often
 * with {@code -Drekindle.losses=20}.
 */
@Cluster
class VolumeLossIT {
    private static final int LOSSES = Integer.getInteger("rekindle.losses", 1);
    private static final Duration WATCHED = Duration.ofSeconds(20);

    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture fixture;

    VolumeLossIT(KubernetesClient client, TestNamespace namespace) {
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

    @Test
    void plainStatefulSetKeepsItsData(@TempDir Path scratch) throws Exception {
        EtcdPods etcd = PlainEtcd.FLAGS.create(client, namespace, scratch, set -> set);

        loseAndRestore(
                etcd,
                "data-" + PlainEtcd.NAME + "-0",
                new RestoreTarget(null, new StatefulSetTarget(PlainEtcd.NAME, "etcd"), null, List.of(), null, null));
    }

    /** Without the guard, the bare-pod operator would bootstrap the member as a new cluster and delete the others. */
    @ParameterizedTest
    @EnumSource
    void operatorClusterKeepsItsData(OwnerLayout layout) throws Exception {
        try (PeerOperator _ = PeerOperator.start(client, namespace, layout)) {
            client.resource(EtcdCluster.of(namespace, "ec", EtcdClusterSpec.of(MEMBERS, "v3.6.16")))
                    .create();

            loseAndRestore(
                    new EtcdPods(client, namespace, "ec", Optional.empty()),
                    "etcd-data-ec-0",
                    new RestoreTarget(
                            new EtcdClusterTarget("ec", TargetMode.EXISTING, null), null, null, List.of(), null, null));
        }
    }

    private void loseAndRestore(EtcdPods etcd, String volume, RestoreTarget target) throws Exception {
        etcd.awaitVoters(MEMBERS);
        etcd.write(KEYS);
        StoredSnapshot snapshot = fixture.snapshot(etcd.name());
        for (int loss = 0; loss < LOSSES; loss++) {
            EtcdRestoreStatus status = fixture.restore(snapshot, target, ExistingData.ARCHIVE);
            assertThat(status.phase()).as("%s", status).isEqualTo(RestorePhase.COMPLETED);
            String later = "after-" + loss;
            etcd.member(1).await("to take a key", api -> api.put(later, "written after the restore"), revision -> true);

            String uid = volumeUid(volume);
            client.persistentVolumeClaims()
                    .inNamespace(namespace)
                    .withName(volume)
                    .delete();
            etcd.losePod(0);
            Await.pollSlowly(
                    "an empty volume in the place of the lost one",
                    DEADLINE,
                    () -> !volumeUid(volume).isEmpty() && !volumeUid(volume).equals(uid));

            watch(etcd, later);
            System.out.println(etcd.name() + ": loss " + (loss + 1) + " of " + LOSSES + " is over");
        }
    }

    /** A member without a quorum returns nothing here. Any response must be correct. */
    private static void watch(EtcdPods etcd, String later) {
        Instant end = Instant.now().plus(WATCHED);
        Await.pollSlowly("the time of watching to be over", WATCHED.multipliedBy(10), () -> {
            for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
                int member = ordinal;
                asked(etcd, ordinal, later)
                        .ifPresent(keys -> assertThat(keys)
                                .as("keys after the restore, asked of member %d", member)
                                .isEqualTo(1));
            }
            return Instant.now().isAfter(end);
        });
        for (int ordinal = 1; ordinal < MEMBERS; ordinal++) {
            etcd.member(ordinal).await("to have every key", api -> api.count("key-", 0), keys -> keys == KEYS);
            etcd.member(ordinal).await("to have the newest key", api -> api.count(later, 0), keys -> keys == 1);
        }
    }

    private static Optional<Long> asked(EtcdPods etcd, int ordinal, String later) {
        try {
            return Optional.of(etcd.member(ordinal).call(api -> api.count(later, 0)));
        } catch (EtcdApiException | KubernetesClientException | IOException e) {
            return Optional.empty();
        }
    }

    private String volumeUid(String name) {
        return Optional.ofNullable(client.persistentVolumeClaims()
                        .inNamespace(namespace)
                        .withName(name)
                        .get())
                .map(claim -> claim.getMetadata().getUid())
                .orElse("");
    }
}
