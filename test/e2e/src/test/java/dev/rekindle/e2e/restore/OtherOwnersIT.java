package dev.rekindle.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.BackupBeforeReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.StopReport;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.PodEtcd;
import dev.rekindle.e2e.peer.CozystackOperator;
import dev.rekindle.e2e.peer.EtcdCluster;
import dev.rekindle.e2e.peer.EtcdClusterSpec;
import dev.rekindle.e2e.peer.MemberOperator;
import dev.rekindle.e2e.peer.MemberOperator.Repair;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.e2e.pods.BackupStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores with the plugin and the installed controller, into etcds whose pods no StatefulSet creates, and under a hosted control plane. */
@Cluster
class OtherOwnersIT {
    private static final String LOST = "written after the backup";
    private static final String SLOW_START = "mutatingadmissionpolicy,mutatingadmissionpolicybinding slow-start";

    /** Longer than three pods of 30 s, after which etcd-operator deletes the volume. */
    private static final int SLOW_SECONDS = 110;

    private final KubernetesClient client;
    private final String namespace;
    private final Plugin plugin;
    private InstalledController controller;

    OtherOwnersIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
        this.plugin = new Plugin(namespace.name());
    }

    @BeforeEach
    void install() {
        BackupStore.start(client, namespace);
        controller = InstalledController.start(client, namespace);
        controller.addDestinationOffsite();
        plugin.run("enable " + namespace).orFail();
    }

    @AfterEach
    void uninstall() {
        HowTo.tryRun("kubectl -n " + namespace + " delete ebs,er,eb --all --timeout=1m");
        HowTo.tryRun(
                "kubectl delete --ignore-not-found " + SLOW_START
                        + "; kubectl delete -k config/clients --ignore-not-found; kubectl delete etcdbackupdestination offsite; kubectl -n rekindle-system delete secret offsite");
        controller.close();
    }

    @Test
    void restoresDeploymentAndUndoes() {
        kubectl("apply -f test/e2e/src/test/resources/owners/deployment.yaml");
        backUp("deployment/etcd", deploymentPod());

        plugin.run("restore before --into deployment/etcd --replace --name back")
                .orFail();

        assertRestored(List.of(deploymentPod()));
        assertThat(status("back").backupBefore())
                .extracting(BackupBeforeReport::state)
                .isEqualTo("Kept");
        assertThat(plugin.run("status").out()).contains("deployment/etcd");
        undo("back");
        assertThat(count(deploymentPod(), LOST)).isOne();
    }

    @Test
    void restoresCozystackClusterAndClearsMemberIds() {
        try (var operator = new CozystackOperator(client, namespace)) {
            List<PodEtcd> members =
                    CozystackOperator.MEMBERS.stream().map(this::pod).toList();
            backUp("cozystack/tenant", members.getFirst());

            plugin.run("restore before --into cozystack/tenant --replace").orFail();

            assertRestored(members);
            assertThat(operator.recordedIds()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void restoresEtcdMembersInPlaceAndUndoes(Repair repair) {
        try (var operator = new MemberOperator(client, namespace, repair)) {
            List<PodEtcd> members = backedUpEtcdMembers();

            plugin.run("restore before --into etcdcluster/ec --replace --name back --wait=false")
                    .orFail();
            Await.pollSlowly(
                    "the restore to ask for the plugin",
                    ClusterRestoreFixture.DEADLINE,
                    () -> message("back").contains("kubectl rekindle wait restore/back"));
            assertThat(count(members.getFirst(), LOST))
                    .as("nobody would create the pods")
                    .isOne();
            plugin.run("wait restore/back --create-pods").orFail();

            assertRestored(members);
            assertThat(status("back").stopped()).extracting(StopReport::state).containsExactly("Resumed");
            undo("back");
            assertThat(members).allMatch(member -> count(member, LOST) == 1);
            assertThat(kubectl("get etcdcluster.operator.etcd.io ec -o jsonpath={.spec.paused}"))
                    .isBlank();
            assertThat(operator.deletions()).isEmpty();
        }
    }

    @Test
    void slowRestoreLosesNoVolumeAndOperatorRepairsAfterwards() {
        try (var operator = new MemberOperator(client, namespace, Repair.AS_DESIGNED)) {
            List<PodEtcd> members = backedUpEtcdMembers();
            startSlowly();

            plugin.run("restore before --into etcdcluster/ec --replace").orFail();

            assertRestored(members);
            assertThat(operator.deletions()).isEmpty();

            Instant lost = Instant.now();
            kubectl("delete pvc/etcd-data-ec-0 pod/ec-0 --wait=false");
            Await.pollSlowly(
                    "the member to be replaced",
                    ClusterRestoreFixture.DEADLINE,
                    () -> operator.deletions().contains("etcd-data-ec-0"));
            assertRestored(members);
            System.out.println("a lost volume was replaced in "
                    + Duration.between(lost, Instant.now()).toSeconds() + " s");
        }
    }

    @Test
    void restoresSlowlyIntoNewEtcdMembers() {
        kubectl("apply -f test/e2e/src/test/resources/owners/deployment.yaml");
        backUp("deployment/etcd", deploymentPod());
        try (var operator = new MemberOperator(client, namespace, Repair.AS_DESIGNED)) {
            startSlowly();

            kubectl("""
                    apply -f - <<END
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdRestore
                    metadata: {name: new}
                    spec:
                      source: {backup: {name: before}}
                      foreignCluster: Allow
                      target: {etcdCluster: {name: ec, mode: Created, template: {spec: {size: 3, version: v3.6.16, storageSpec: {volumeSizeRequest: 64Mi}}}}}
                    END
                    """);
            plugin.run("wait restore/new").orFail();

            assertRestored(etcdMembers());
            assertThat(operator.deletions()).isEmpty();
        }
    }

    @Test
    void restoresHostedControlPlaneWithItsClients(@TempDir Path scratch) throws GeneralSecurityException {
        PlainEtcd.FLAGS.create(client, namespace, scratch, set -> set).awaitVoters(ClusterRestoreFixture.MEMBERS);
        startControlPlane();
        hosted(apiServers().getFirst(), "create namespace kept");
        plugin.run("backup statefulset/etcd --name before --wait").orFail();
        hosted(apiServers().getFirst(), "create namespace later");
        Await.pollSlowly(
                "both API servers to cache it",
                ClusterRestoreFixture.DEADLINE,
                () -> apiServers().stream()
                        .allMatch(pod -> cachedNamespaces(pod).contains("later")));
        String restore =
                "restore before --into statefulset/etcd --replace --stop deployment/kube-apiserver,deployment/kube-controller-manager";
        assertThat(plugin.run(restore).out()).contains("kubectl apply --server-side -k config/clients");
        HowTo.run("kubectl apply --server-side -k config/clients");

        plugin.run(restore + " --name back --wait=false").orFail();
        Await.pollSlowly(
                "the API servers to be gone",
                ClusterRestoreFixture.DEADLINE,
                () -> apiServers().isEmpty());
        controller.kill();
        plugin.run("wait restore/back").orFail();

        kubectl("rollout status deployment/kube-apiserver --timeout=5m");
        assertThat(apiServers())
                .hasSize(2)
                .allSatisfy(pod ->
                        assertThat(cachedNamespaces(pod)).contains("kept").doesNotContain("later"));
        hosted(apiServers().getFirst(), "create namespace afterwards");
        hosted(apiServers().getLast(), "-n afterwards wait --for=create serviceaccount/default --timeout=3m");
    }

    private void startControlPlane() throws GeneralSecurityException {
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        String label = "PRIVATE KEY-----\n";
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("control-plane")
                        .withNamespace(namespace)
                        .endMetadata()
                        .addToStringData(
                                "sa.key",
                                "-----BEGIN " + label + Base64.getMimeEncoder().encodeToString(key) + "\n-----END "
                                        + label)
                        .build())
                .create();
        kubectl("apply -f test/e2e/src/test/resources/owners/control-plane.yaml");
        kubectl("rollout status deployment/kube-apiserver --timeout=5m");
    }

    private List<String> apiServers() {
        return podNames("kube-apiserver");
    }

    /** Resource version 0 reads the API server's own cache. */
    private String cachedNamespaces(String apiServer) {
        return hosted(apiServer, "get --raw '/api/v1/namespaces?resourceVersion=0'");
    }

    private String hosted(String apiServer, String arguments) {
        return kubectl("exec " + apiServer
                + " -- /usr/local/bin/kubectl --kubeconfig=/config/kubeconfig --server=https://127.0.0.1:6443 "
                + arguments);
    }

    private List<PodEtcd> backedUpEtcdMembers() {
        client.resource(EtcdCluster.of(namespace, "ec", EtcdClusterSpec.of(ClusterRestoreFixture.MEMBERS, "v3.6.16")))
                .create();
        new EtcdPods(client, namespace, "ec", Optional.empty()).awaitVoters(ClusterRestoreFixture.MEMBERS);
        backUp("etcdcluster/ec", pod("ec-0"));
        return etcdMembers();
    }

    private List<PodEtcd> etcdMembers() {
        return Stream.of("ec-0", "ec-1", "ec-2").map(this::pod).toList();
    }

    private void startSlowly() {
        HowTo.run("sed 's/NAMESPACE/" + namespace + "/;s/SECONDS/" + SLOW_SECONDS
                + "/' test/e2e/src/test/resources/owners/slow-start.yaml | kubectl apply -f -");
    }

    private void backUp(String etcd, PodEtcd member) {
        member.await(
                "to take keys",
                api -> IntStream.range(0, ClusterRestoreFixture.KEYS)
                        .mapToObj(i -> api.put("key-" + i, "value"))
                        .toList(),
                _ -> true);
        plugin.run("backup " + etcd + " --name before --wait").orFail();
        member.await("to take another key", api -> api.put(LOST, "any"), _ -> true);
    }

    private void assertRestored(List<PodEtcd> members) {
        for (PodEtcd member : members) {
            member.await(
                    "to vote with the others",
                    api -> api.members().listByQuorum(),
                    all -> all.size() == members.size());
            assertThat(count(member, "key-")).isEqualTo(ClusterRestoreFixture.KEYS);
            assertThat(count(member, LOST)).isZero();
        }
    }

    private void undo(String restore) {
        kubectl("patch etcdrestore " + restore + " --type=merge -p '{\"spec\": {\"undo\": true}}'");
        assertThat(plugin.run("wait restore/" + restore + " --create-pods").out())
                .contains("the old data is in service again");
    }

    private static long count(PodEtcd member, String prefix) {
        return member.await("to count keys", api -> api.count(prefix, 0), _ -> true);
    }

    private PodEtcd deploymentPod() {
        kubectl("rollout status deployment/etcd --timeout=3m");
        Await.pollSlowly(
                "one pod to be left",
                ClusterRestoreFixture.DEADLINE,
                () -> podNames("etcd").size() == 1);
        return pod(podNames("etcd").getFirst());
    }

    private List<String> podNames(String app) {
        return client.pods().inNamespace(namespace).withLabel("app", app).list().getItems().stream()
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    private PodEtcd pod(String name) {
        return new PodEtcd(client, namespace, name, 2379, Optional.empty());
    }

    private EtcdRestoreStatus status(String restore) {
        return client.resources(EtcdRestore.class)
                .inNamespace(namespace)
                .withName(restore)
                .require()
                .getStatus();
    }

    private String message(String restore) {
        return kubectl("get etcdrestore " + restore + " -o jsonpath={.status.message}");
    }

    private String kubectl(String arguments) {
        return HowTo.tryRun("kubectl -n " + namespace + " " + arguments)
                .orFail()
                .out();
    }
}
