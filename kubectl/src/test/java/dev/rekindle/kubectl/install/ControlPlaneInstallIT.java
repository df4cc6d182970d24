package dev.rekindle.kubectl.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Core;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A kubeadm cluster without workers and without a default StorageClass. */
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
@Slow
class ControlPlaneInstallIT extends InstallFixture {
    private static final ObjectId KEEP = ObjectId.NODE_DAEMON_SET;
    private static final ObjectId SCHEDULE = ObjectId.NODE_SCHEDULE;
    private static final String ARGUMENTS = "/spec/template/spec/containers/0/args";

    private final KubernetesApi server;

    ControlPlaneInstallIT(KubernetesApi server, TestNamespace namespace) {
        super(server, namespace);
        this.server = server;
    }

    @BeforeEach
    void createControlPlane() {
        createNode("m1", "amd64");
        create(ObjectKind.core("ServiceAccount"), "{name: default, namespace: kube-system}", "");
        create(
                ObjectKind.POD,
                "{name: etcd-m1, namespace: kube-system, labels: {component: etcd}}",
                "spec: {containers: [{name: etcd, image: etcd}]}");
    }

    @Core
    @Test
    void protectsWithoutStorageClassAndUninstalls() {
        assertThat(install("--protect").orFail().err())
                .contains("of kubeadm: on m1", "mounts / read-only", "only the control plane is backed up");
        assertThat(api.all(ObjectKind.POLICY)).isEmpty();
        assertThat(get(ObjectId.CONTROLLER).text("/spec/template/spec/tolerations/2/key"))
                .endsWith("/control-plane");

        markControllerReady();
        ObjectId pod = create(
                ObjectKind.POD,
                "{name: keep-m1, namespace: rekindle-nodes}",
                "spec: " + get(KEEP).json().at("/spec/template/spec"));
        setStatus(
                pod,
                "{containerStatuses: [{name: agent, ready: true}, {name: keep, lastState: {terminated: {exitCode: 40}}}]}");
        assertFails(
                plugin.run("install", "--protect", "--timeout=0"),
                10,
                "exited with code 40",
                "-n rekindle-nodes logs --previous keep-m1 -c keep");
        setStatus(
                KEEP,
                "{observedGeneration: 1, desiredNumberScheduled: 1, updatedNumberScheduled: 1, numberAvailable: 1}");
        reportReady(Instant.now().minus(Duration.ofHours(1)));
        assertThat(NodeRollout.check(api)).isPresent();
        reportReady(Instant.now());
        assertThat(plugin.run("install", "--protect").orFail().out())
                .contains("verified backup on m1.", "loses the cluster")
                .doesNotContain("EtcdBackupPolicy");

        ObjectId backup = create(
                ObjectKind.BACKUP,
                "{name: now, namespace: rekindle-nodes, finalizers: [rekindle.dev/backup]}",
                "spec: {source: {controlPlane: {}}, destination: {name: node}, deletionPolicy: Delete}");
        assertFails(plugin.run("uninstall", "--timeout=0"), 10, pod + " to stop");
        assertThat(List.of(get(backup), get(SCHEDULE)))
                .as("while an agent runs")
                .noneMatch(ApiObject::isDeleted);
        api.delete(pod);
        plugin.run("uninstall").orFail();
        assertThat(List.of(backup, SCHEDULE, KEEP)).noneMatch(api::exists);
        assertThat(get(ObjectId.NODE_NAMESPACE).isDeleted()).isTrue();
    }

    @Tag("soak")
    @Test
    void upgradeAddsNodeAccessOnlyIfAskedAndKeepsEdits() {
        create(new ObjectKind("storage.k8s.io/v1", "StorageClass"), "{name: fast}", "provisioner: example.com/none");
        install("--protect", "--storage-class=fast", "--no-control-plane").orFail();
        assertThat(install("--protect").orFail().err()).contains("install --control-plane");
        assertThat(api.get(KEEP)).isEmpty();

        createNode("m2", "arm64");
        assertThat(install("--control-plane", "--pull-secret=pull").orFail().err())
                .contains("do not run on m2", "-n rekindle-nodes create secret");
        assertThat(get(SCHEDULE).text("/spec/template/source/controlPlane/nodeSelector/kubernetes.io~1arch"))
                .isEqualTo("amd64");
        edit(SCHEDULE, json -> json.withObject("/spec").put("schedule", "@daily"));
        edit(KEEP, json -> json.withArray(ARGUMENTS).add("--include=/etc/hosts"));

        install("--registry=r.example").orFail();
        assertThat(get(SCHEDULE).text("/spec/schedule")).isEqualTo("@daily");
        assertThat(get(KEEP).json().path("spec").toString())
                .contains("r.example/rekindle/cli", "r.example/rekindle/controller", "--include=/etc/hosts", "pull");
    }

    @Tag("soak")
    @Test
    void adoptsStaticPodsWithTheirRetention() {
        plugin.kubectl("apply", "-k", "../config/static-pods");
        edit(
                KEEP,
                json -> json.withArray(ARGUMENTS)
                        .add("--keep-monthly=12")
                        .add("--max-total-size=5GiB")
                        .add("--zone=Europe/Berlin")
                        .add("--recipient=/keys/a"));
        assertFails(install("--control-plane"), 30, "would lose your --recipient");
        install().orFail();
        assertThat(plugin.run("uninstall").orFail().out()).contains(KEEP.toString());
        assertThat(get(ObjectId.NODE_NAMESPACE).isDeleted()).isFalse();
        finishDeletion(get(ObjectId.SYSTEM_NAMESPACE));

        api.edit(
                get(KEEP),
                live -> live.withoutItems(ARGUMENTS, flag -> flag.asText().startsWith("--recipient")));
        assertThat(install("--control-plane").orFail().err()).contains("takes over");
        assertThat(get(SCHEDULE).json().path("spec").toString().replace("\"", ""))
                .contains("keepLast:24", "keepMonthly:12", "maxTotalSize:5Gi", "minAge:24h", "Europe/Berlin");
        assertThat(get(KEEP).json().path("spec").toString())
                .contains("node-agent")
                .doesNotContain("/pki", "--keep");
    }

    @Tag("soak")
    @Test
    void kustomizeUpgradesStaticPodsInPlace() {
        install().orFail();
        plugin.kubectl("apply", "-k", "../config/static-pods-k3s");

        plugin.kubectl("apply", "--server-side", "-k", "../config/control-plane-k3s");

        assertThat(get(KEEP).json().path("spec").toString())
                .contains("node-agent")
                .doesNotContain("/pki", "/rancher", "io/control-plane");
    }

    @Test
    void includesEveryNodeIfTheImagesHaveBothArchitectures() throws IOException {
        createNode("m2", "arm64");
        Path file = ReleaseFiles.locate().home().resolve("share/manifests/control-plane.yaml");
        String original = Files.readString(file);
        try {
            Files.writeString(file, original.replaceAll(" *kubernetes.io/arch: .*\n", ""));
            assertThat(install("--control-plane", "--dry-run").orFail().err())
                    .contains("on m1, m2")
                    .doesNotContain("do not run");
        } finally {
            Files.writeString(file, original);
        }
    }

    private void createNode(String name, String architecture) {
        create(
                ObjectKind.NODE,
                "{name: " + name + ", labels: {node-role.kubernetes.io/control-plane: '', kubernetes.io/arch: "
                        + architecture + "}}",
                "spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}");
    }

    private void reportReady(Instant time) {
        setStatus(
                server.server().client(server.serviceAccount("rekindle-nodes", "rekindle-node")),
                SCHEDULE,
                """
                {observedGeneration: 1, nodes: [{name: m1, reportTime: '%1$s', lastSuccess: {backup: first, scheduledTime: '%1$s'}}],
                  conditions: [{type: Ready, status: 'True', reason: Scheduled, message: ok, lastTransitionTime: '%1$s'}]}
                """.formatted(time.truncatedTo(ChronoUnit.SECONDS)));
    }
}
