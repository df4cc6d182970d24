package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.KEYS;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreSource;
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
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The installed controller backs up operator clusters that require TLS or a login, and refuses to restore one into the
 * other.
 */
@Cluster
class OperatorBackupIT {
    private static final String VERSION = "v3.6.16";
    private static final String PASSWORD = "root-of-the-orders";

    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture fixture;
    private InstalledController installed;

    OperatorBackupIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install(@TempDir Path work) {
        PeerResources.install(client);
        fixture = ClusterRestoreFixture.start(client, namespace, work);
        fixture.controller().close();
        installed = InstalledController.start(client, namespace);
        StoredSnapshot.createDestination(client, namespace);
        installed.awaitReady(namespace);
    }

    @AfterEach
    void stop() {
        installed.close();
        fixture.close();
    }

    @Test
    void backsUpWithTlsOrLoginAndRejectsForeignRestore() {
        try (PeerOperator operator = PeerOperator.start(client, namespace, OwnerLayout.BARE_PODS)) {
            create("orders", EtcdClusterSpec.of(MEMBERS, VERSION));
            var orders = new EtcdPods(client, namespace, "orders", Optional.empty());
            orders.awaitVoters(MEMBERS);
            orders.write(KEYS);
            orders.member(0)
                    .await(
                            "to ask for a login",
                            etcd -> {
                                etcd.auth().enable(PASSWORD);
                                return true;
                            },
                            done -> done);
            create("users", EtcdClusterSpec.of(MEMBERS, VERSION).withTls());
            awaitMembers("users", operator);

            EtcdBackupStatus ofUsers = backUp("of-users", "etcdCluster: {name: users}");
            EtcdBackupStatus ofOrders =
                    backUp("of-orders", "etcdCluster: {name: orders}\n    auth: {secret: {name: orders-root}}");

            assertThat(List.of(ofUsers, ofOrders)).allSatisfy(status -> {
                assertThat(status.phase()).as("%s", status).isEqualTo(BackupPhase.COMPLETED);
                assertThat(requireNonNull(status.source()).members()).hasSize(MEMBERS);
            });
            assertThat(requireNonNull(ofOrders.snapshot()).liveKeys()).isEqualTo(KEYS);
            assertThat(ofOrders.toString()).doesNotContain(PASSWORD);
            assertIsRefused("of-orders", "users");
        }
    }

    /** Whatever other obstacles exist besides the foreign cluster, the target is not touched. */
    private void assertIsRefused(String backup, String target) {
        List<String> before = uids(target);

        fixture.createRestore(
                new RestoreSource(new RestoreSource.BackupReference(backup, null), null, null),
                new RestoreTarget(
                        new EtcdClusterTarget(target, TargetMode.EXISTING, null), null, null, List.of(), null, null),
                ExistingData.ARCHIVE);
        EtcdRestoreStatus refused = fixture.awaitEnd();

        assertThat(refused.phase()).as("%s", refused).isEqualTo(RestorePhase.REFUSED);
        assertThat(requireNonNull(refused.preflight()).obstacles())
                .extracting(obstacle -> obstacle.reason())
                .contains(Reason.FOREIGN_CLUSTER.toString());
        assertThat(uids(target)).isEqualTo(before);
        assertThat(client.resources(EtcdCluster.class)
                        .inNamespace(namespace)
                        .withName(target)
                        .get()
                        .getMetadata()
                        .getAnnotations())
                .isNullOrEmpty();
    }

    private List<String> uids(String cluster) {
        return client.pods().inNamespace(namespace).withLabel("app", cluster).list().getItems().stream()
                .map(Pod::getMetadata)
                .map(meta -> meta.getName() + " " + meta.getUid())
                .sorted()
                .toList();
    }

    private EtcdBackupStatus backUp(String name, String source) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("orders-root")
                        .withNamespace(namespace)
                        .endMetadata()
                        .addToStringData("username", "root")
                        .addToStringData("password", PASSWORD)
                        .build())
                .serverSideApply();
        client.load(new ByteArrayInputStream(
                        """
                        apiVersion: rekindle.dev/v1alpha1
                        kind: EtcdBackup
                        metadata: {name: %s, namespace: %s}
                        spec:
                          source:
                            %s
                          destination: {name: "%s"}
                        """.formatted(name, namespace, source, namespace).getBytes(StandardCharsets.UTF_8)))
                .create();
        return installed.awaitEnd(name);
    }

    private void create(String name, EtcdClusterSpec spec) {
        client.resource(EtcdCluster.of(namespace, name, spec)).create();
    }

    private void awaitMembers(String cluster, PeerOperator operator) {
        Await.pollSlowly(
                "the operator to report the members of " + cluster,
                ClusterRestoreFixture.DEADLINE,
                () -> Optional.ofNullable(client.resources(EtcdCluster.class)
                                .inNamespace(namespace)
                                .withName(cluster)
                                .get()
                                .getStatus())
                        .filter(status -> status.memberCount() == MEMBERS && !status.is("Progressing"))
                        .isPresent(),
                () -> "; last seen: " + operator.lastOutcome());
    }
}
