package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.KEYS;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoreTarget.StatefulSetTarget;
import dev.rekindle.api.restore.Role;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores into each common kind of StatefulSet without an operator. */
@Cluster
class PlainRestoreIT {
    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture fixture;

    PlainRestoreIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install(@TempDir Path work) {
        fixture = ClusterRestoreFixture.start(client, namespace, work);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @ParameterizedTest
    @EnumSource
    void restoresInPlace(PlainEtcd layout, @TempDir Path scratch) throws Exception {
        EtcdPods etcd = layout.start(client, namespace, scratch);
        etcd.write(KEYS);
        StoredSnapshot snapshot = fixture.snapshot(PlainEtcd.NAME);
        etcd.member(0).call(api -> api.put("key-lost", "written after the backup"));
        StatefulSet before = set();

        EtcdRestoreStatus status = fixture.restore(snapshot, target(List.of()), ExistingData.ARCHIVE);

        fixture.assertRestored(etcd, status);
        assertPodsAreReadyAsTheirOwnerDeclares(layout);
        assertThat(status.members())
                .hasSize(MEMBERS)
                .allSatisfy(member -> assertThat(member.archive()).contains("archive-" + status.token()));
        assertThat(set().getSpec()).isEqualTo(before.getSpec());
        assertThat(set().getMetadata().getAnnotations())
                .isEqualTo(before.getMetadata().getAnnotations());
        assertThat(fixture.guards()).isEmpty();
    }

    /**
     * First in place, then into a new StatefulSet. This is the only controller restore on a real cluster that runs for
     * every change.
     */
    @Tag("images")
    @Tag("smoke")
    @Test
    void restoresABackupThatWasTakenAfterARestore(@TempDir Path scratch) throws Exception {
        EtcdPods etcd = PlainEtcd.FLAGS.start(client, namespace, scratch);
        etcd.write(KEYS);
        fixture.assertRestored(
                etcd, fixture.restore(fixture.snapshot(PlainEtcd.NAME), target(List.of()), ExistingData.ARCHIVE));
        ClusterRestoreFixture.SecondSnapshot second = fixture.secondSnapshot(PlainEtcd.NAME, etcd);
        PlainEtcd.remove(client, namespace);
        PlainEtcd.FLAGS.createAgain(client, namespace, set -> set);
        etcd.awaitVoters(MEMBERS);

        EtcdRestoreStatus status = fixture.restore(second.stored(), target(List.of()), ExistingData.ARCHIVE);

        fixture.assertRestored(etcd, status);
        second.assertHeldBy(etcd);
    }

    /** The StatefulSet has no replicas until the restore is ready for them. */
    @ParameterizedTest
    @EnumSource
    void restoresAfterVolumeLoss(PlainEtcd layout, @TempDir Path scratch) throws Exception {
        EtcdPods etcd = layout.start(client, namespace, scratch);
        etcd.write(KEYS);
        StoredSnapshot snapshot = fixture.snapshot(PlainEtcd.NAME);
        StatefulSet declared = layout.statefulSet(client);
        PlainEtcd.remove(client, namespace);
        layout.createAgain(client, namespace, set -> scaled(set, 0));

        fixture.createRestore(
                snapshot,
                target(IntStream.range(0, MEMBERS)
                        .mapToObj(ordinal -> new PodRole(PlainEtcd.NAME + "-" + ordinal, Role.MEMBER))
                        .toList()),
                ExistingData.REFUSE);
        fixture.awaitWaitingForPods();
        client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(PlainEtcd.NAME)
                .scale(MEMBERS);
        EtcdRestoreStatus status = fixture.awaitEnd();

        fixture.assertRestored(etcd, status);
        assertPodsAreReadyAsTheirOwnerDeclares(layout);
        assertThat(set().getSpec().getTemplate().getSpec().getInitContainers())
                .isEqualTo(declared.getSpec().getTemplate().getSpec().getInitContainers());
    }

    /** Pods that started without their probe were recreated, so they have no init container of the restore either. */
    private void assertPodsAreReadyAsTheirOwnerDeclares(PlainEtcd layout) {
        Probe declared = set().getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getReadinessProbe();
        for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
            Pod pod = client.pods()
                    .inNamespace(namespace)
                    .withName(PlainEtcd.NAME + "-" + ordinal)
                    .get();
            assertThat(pod.getSpec().getContainers().getFirst().getReadinessProbe())
                    .isEqualTo(declared);
            assertThat(pod.getSpec().getInitContainers().stream()
                            .anyMatch(one -> one.getName().equals("restore-localize")))
                    .isEqualTo(layout != PlainEtcd.QUORUM_PROBE);
        }
    }

    private static StatefulSet scaled(StatefulSet set, int replicas) {
        return new StatefulSetBuilder(set)
                .editSpec()
                .withReplicas(replicas)
                .endSpec()
                .build();
    }

    private static RestoreTarget target(List<PodRole> roles) {
        return new RestoreTarget(null, new StatefulSetTarget(PlainEtcd.NAME, "etcd"), null, roles, null, null);
    }

    private StatefulSet set() {
        return client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(PlainEtcd.NAME)
                .get();
    }
}
