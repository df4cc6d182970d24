package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.DEADLINE;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoreTarget.EtcdClusterTarget;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.controller.etcd.PodMemberResolver;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.peer.EtcdCluster;
import dev.rekindle.e2e.peer.EtcdClusterSpec;
import dev.rekindle.e2e.peer.OwnerLayout;
import dev.rekindle.e2e.peer.PeerOperator;
import dev.rekindle.e2e.peer.PeerResources;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores in place and into new clusters when an operator owns the pods. */
@Cluster
class OperatorRestoreIT {
    private static final String VERSION = "v3.6.16";
    private static final String CLUSTER = "ec";

    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture fixture;

    OperatorRestoreIT(KubernetesClient client, TestNamespace namespace) {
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
    void restoresInPlace(OwnerLayout layout) throws Exception {
        try (PeerOperator _ = PeerOperator.start(client, namespace, layout)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            StoredSnapshot snapshot = fixture.snapshot(CLUSTER);
            etcd.member(0).call(api -> api.put("key-lost", "written after the backup"));

            EtcdRestoreStatus status = fixture.restore(
                    snapshot,
                    operators(new EtcdClusterTarget(CLUSTER, TargetMode.EXISTING, null)),
                    ExistingData.ARCHIVE);

            fixture.assertRestored(etcd, status);
            assertGuarded();
        }
    }

    @ParameterizedTest
    @EnumSource
    void restoresIntoNewCluster(OwnerLayout layout) throws Exception {
        try (PeerOperator _ = PeerOperator.start(client, namespace, layout)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            StoredSnapshot snapshot = fixture.snapshot(CLUSTER);
            lose();

            EtcdRestoreStatus status =
                    fixture.restore(snapshot, ClusterRestoreFixture.newCluster(CLUSTER, VERSION), ExistingData.REFUSE);

            fixture.assertRestored(etcd, status);
            assertGuarded();
        }
    }

    /** Bare pods are restored in place both times. A StatefulSet's second restore creates a new cluster. */
    @ParameterizedTest
    @EnumSource
    void restoresABackupThatWasTakenAfterARestore(OwnerLayout layout) throws Exception {
        RestoreTarget inPlace = operators(new EtcdClusterTarget(CLUSTER, TargetMode.EXISTING, null));
        try (PeerOperator _ = PeerOperator.start(client, namespace, layout)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            fixture.assertRestored(etcd, fixture.restore(fixture.snapshot(CLUSTER), inPlace, ExistingData.ARCHIVE));
            ClusterRestoreFixture.SecondSnapshot second = fixture.secondSnapshot(CLUSTER, etcd);
            etcd.member(0).call(api -> api.put("key-lost", "written after the backup"));

            EtcdRestoreStatus status;
            if (layout == OwnerLayout.BARE_PODS) {
                status = fixture.restore(second.stored(), inPlace, ExistingData.ARCHIVE);
            } else {
                lose();
                status = fixture.restore(
                        second.stored(), ClusterRestoreFixture.newCluster(CLUSTER, VERSION), ExistingData.REFUSE);
            }

            fixture.assertRestored(etcd, status);
            second.assertHeldBy(etcd);
            assertGuarded();
        }
    }

    /** The seed restores, and the joiners archive the data on their volumes. */
    @Test
    void restoresIntoNewClusterOnOldVolumes() throws Exception {
        try (PeerOperator _ = PeerOperator.start(client, namespace, OwnerLayout.STATEFUL_SET)) {
            EtcdPods etcd = fixture.cluster(CLUSTER, MEMBERS, VERSION);
            StoredSnapshot snapshot = fixture.snapshot(CLUSTER);
            etcd.member(0).call(api -> api.put("key-lost", "written after the backup"));
            losePods();

            EtcdRestoreStatus status =
                    fixture.restore(snapshot, ClusterRestoreFixture.newCluster(CLUSTER, VERSION), ExistingData.ARCHIVE);

            fixture.assertRestored(etcd, status);
            assertThat(status.members())
                    .hasSize(MEMBERS)
                    .allSatisfy(member -> assertThat(member.archive()).contains("archive-" + status.token()));
            assertGuarded();
        }
    }

    /** The client certificate and the server name are both taken from the pods. */
    @Test
    void verifiesMembersOverTls() throws Exception {
        try (PeerOperator operator = PeerOperator.start(client, namespace, OwnerLayout.BARE_PODS)) {
            client.resource(EtcdCluster.of(
                            namespace,
                            CLUSTER,
                            EtcdClusterSpec.of(MEMBERS, VERSION).withTls()))
                    .create();
            awaitMembers(operator);
            ask(0, etcd -> etcd.kv().put(ByteString.copyFromUtf8("key-0"), ByteString.copyFromUtf8("value")));
            StoredSnapshot snapshot = fixture.snapshot(CLUSTER);
            ask(0, etcd -> etcd.kv().put(ByteString.copyFromUtf8("key-lost"), ByteString.copyFromUtf8("value")));

            EtcdRestoreStatus status = fixture.restore(
                    snapshot,
                    operators(new EtcdClusterTarget(CLUSTER, TargetMode.EXISTING, null)),
                    ExistingData.ARCHIVE);

            assertThat(status.phase()).as("%s", status).isEqualTo(RestorePhase.COMPLETED);
            for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
                long keys = ask(
                        ordinal,
                        etcd -> etcd.kv()
                                .range(RangeQuery.prefix(ByteString.copyFromUtf8("key-"))
                                        .countOnly())
                                .count());
                assertThat(keys).isEqualTo(1);
            }
        }
    }

    private <T> T ask(int ordinal, MemberConnector.MemberCall<T> question) throws EtcdException, ProblemException {
        var pod = client.pods()
                .inNamespace(namespace)
                .withName(CLUSTER + "-" + ordinal)
                .get();
        try (PrivateFiles files = fixture.controller().files()) {
            PodMemberResolver.MemberAccess way = fixture.controller().access(pod, files);
            try (EtcdConnection etcd = EtcdConnection.open(way.endpoint(), way.options())) {
                return question.call(etcd);
            }
        }
    }

    private void awaitMembers(PeerOperator operator) {
        Await.pollSlowly(
                "the operator to report its members",
                DEADLINE,
                () -> Optional.ofNullable(client.resources(EtcdCluster.class)
                                .inNamespace(namespace)
                                .withName(CLUSTER)
                                .get()
                                .getStatus())
                        .filter(status -> status.memberCount() == MEMBERS && !status.is("Progressing"))
                        .isPresent(),
                () -> "; last seen: " + operator.lastOutcome());
    }

    /** Deletes the cluster and its volumes. */
    private void lose() {
        losePods();
        var volumes = client.persistentVolumeClaims().inNamespace(namespace);
        volumes.delete();
        Await.pollSlowly(
                "the volumes to be gone",
                DEADLINE,
                () -> volumes.list().getItems().isEmpty());
    }

    private void losePods() {
        client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .withName(CLUSTER)
                .delete();
        client.apps().statefulSets().inNamespace(namespace).withName(CLUSTER).delete();
        var pods = client.pods().inNamespace(namespace).withLabel("app", CLUSTER);
        Await.pollSlowly("the pods to be gone", DEADLINE, () -> {
            pods.withGracePeriod(1).delete();
            return pods.list().getItems().isEmpty();
        });
    }

    private static RestoreTarget operators(EtcdClusterTarget target) {
        return new RestoreTarget(target, null, null, List.of(), null, null);
    }

    private void assertGuarded() {
        assertThat(fixture.guards())
                .singleElement()
                .satisfies(guard -> assertThat(guard.getSpec().initialCluster())
                        .contains(CLUSTER + "-0=http://", CLUSTER + "-1=http://", CLUSTER + "-2=http://"));
    }
}
