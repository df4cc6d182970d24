package dev.rekindle.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.e2e.PodEtcd;
import dev.rekindle.e2e.restore.HowTo;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.PemPair;
import dev.rekindle.testing.TestCa.Validity;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Backs up a static pod with the overlays for k3s and RKE2. {@link KubeadmIT} covers {@code config/static-pods} itself.
 */
@Cluster
class StaticPodIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String SYSTEM = "kube-system";
    private static final String OWN_NAMESPACE = "rekindle-nodes";
    private static final int KEYS = 500;

    private final KubernetesClient client;
    private final NodeShell node;

    private final Map<String, String> labels;
    private PodEtcd etcd;

    StaticPodIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        String name = client.nodes()
                .withLabel("node-role.kubernetes.io/control-plane")
                .list()
                .getItems()
                .getFirst()
                .getMetadata()
                .getName();
        this.node = new NodeShell(client, namespace.name(), name);
        this.labels = client.nodes().withName(name).require().getMetadata().getLabels();
    }

    @BeforeEach
    void layOut(@TempDir Path directory) throws IOException {
        TestCa authority = TestCa.create("ca");
        Path trusted = authority.write(directory);
        PemPair server = authority.issue(directory, "server", Validity.now());
        PemPair health = authority.issue(directory, "healthcheck-client", Validity.now());
        String pki = RelocatedEtcd.rewrite("/etc/kubernetes/pki/etcd/");
        var script = new StringBuilder("umask 077\nmkdir -p " + pki + "\n");
        for (Path file : List.of(trusted, server.certificate(), server.key(), health.certificate(), health.key())) {
            script.append(written(pki + file.getFileName(), Files.readString(file)));
        }
        for (String pod : List.of("etcd", "kube-apiserver")) {
            script.append(RelocatedEtcd.rewrite(written("/etc/kubernetes/manifests/" + pod + ".yaml", manifest(pod))));
        }
        node.run(script.toString());
        etcd = new PodEtcd(
                client,
                SYSTEM,
                RelocatedEtcd.pods(node.node()).getFirst(),
                RelocatedEtcd.CLIENT_PORT,
                Optional.of(health.trusting(trusted)));
    }

    @AfterEach
    void tidyUp() {
        client.nodes()
                .withName(node.node())
                .edit(one -> one.edit()
                        .editMetadata()
                        .withLabels(labels)
                        .endMetadata()
                        .build());
        client.namespaces().withName(OWN_NAMESPACE).delete();
        node.run(RelocatedEtcd.rewrite(
                "rm -f /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/kube-apiserver.yaml"));
        Await.pollSlowly(
                "the static pods to be gone", TIMEOUT, () -> staticPods().isEmpty());
        Await.pollSlowly(
                OWN_NAMESPACE + " to be gone",
                TIMEOUT,
                () -> client.namespaces().withName(OWN_NAMESPACE).get() == null);
        // ctr leaves its parent cgroup behind, and other cgroups may be below it.
        node.run("rm -rf " + RelocatedEtcd.ROOT
                + "\nrmdir /sys/fs/cgroup/*/k8s.io /sys/fs/cgroup/k8s.io 2>/dev/null || true");
    }

    /** Simulates an etcd-only node with the distribution's label and certificates. */
    @ParameterizedTest
    @ValueSource(strings = {"rke2", "k3s"})
    void distributionOverlayTakesRestorableBackup(String distribution) {
        Map<String, String> before = fill();
        node.run(RelocatedEtcd.rewrite("""
                tls=/var/lib/rancher/%s/server/tls/etcd
                mkdir -p $tls
                cd /etc/kubernetes/pki/etcd
                cp ca.crt $tls/server-ca.crt
                mv healthcheck-client.crt $tls/client.crt
                mv healthcheck-client.key $tls/client.key
                """.formatted(distribution)));
        String commands = HowTo.page("distributions").commands("## RKE2 and k3s");
        HowTo.run("kubectl label node " + node.node() + " node-role.kubernetes.io/control-plane-");
        CommandResult withoutEtcd = install("static-pods-" + distribution, commands);
        assertThat(withoutEtcd.out()).contains("successfully rolled out");
        assertThat(withoutEtcd.exit())
                .as("no node runs an etcd, as with SQLite or MicroK8s")
                .isNotZero();
        HowTo.run("kubectl -n " + OWN_NAMESPACE + " delete daemonset rekindle-keep");
        HowTo.run("kubectl label node " + node.node() + " node-role.kubernetes.io/etcd=true");

        Instant begin = Instant.now();
        install("static-pods-" + distribution, commands).orFail();
        awaitBackup();
        Duration backup = Duration.between(begin, Instant.now());
        loseTheDisk();

        begin = Instant.now();
        // --cluster-reset-restore-path hands the file to etcdutl's code.
        node.run(RelocatedEtcd.rewrite("""
                mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/stopped/
                while ss -Htln 'sport = :2379' | grep -q .; do sleep 1; done
                mv /var/lib/etcd /var/lib/etcd-old
                ctr --namespace k8s.io run --rm --net-host --mount type=bind,src=/var/lib,dst=/host/var/lib,options=rbind:rw \
                  gcr.io/etcd-development/etcd:v3.6.16 reset etcdutl snapshot restore /host`ls /var/lib/rekindle/*.db` --data-dir /host/var/lib/etcd \
                  --name m1 --initial-advertise-peer-urls https://10.0.0.1:2380 --initial-cluster m1=https://10.0.0.1:2380
                mv /etc/kubernetes/stopped/etcd.yaml /etc/kubernetes/manifests/
                """));
        Map<String, String> after = etcd.await("to serve", api -> content(api.list("")), keys -> true);

        assertThat(after).isEqualTo(before);
        System.out.printf(
                "%s: first verified backup %d s, restore %d s%n",
                distribution,
                backup.toSeconds(),
                Duration.between(begin, Instant.now()).toSeconds());
    }

    private Map<String, String> fill() {
        return etcd.await(
                "to take keys",
                api -> {
                    IntStream.range(0, KEYS).forEach(i -> api.put("/registry/pods/" + i, "value-" + i));
                    return content(api.list(""));
                },
                keys -> keys.size() == KEYS);
    }

    /** Installs with the commands of a page, adapted to the test's paths and ports. */
    private static CommandResult install(String directory, String commands) {
        String yaml =
                HowTo.tryRun("kubectl kustomize config/" + directory).orFail().out();
        return HowTo.tryRun("{\n" + commands.replaceFirst("-k \\S+", "-f -") + "\n} <<'END'\n"
                + RelocatedEtcd.rewrite(yaml) + "END");
    }

    private void awaitBackup() {
        Await.pollSlowly(
                "a backup", TIMEOUT, () -> keeperLog().contains("\"BackedUp\""), () -> "; it said: " + keeperLog());
    }

    private String keeperLog() {
        return client.pods().inNamespace(OWN_NAMESPACE).list().getItems().stream()
                .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                .map(pod -> client.pods()
                        .inNamespace(OWN_NAMESPACE)
                        .withName(pod.getMetadata().getName())
                        .getLog())
                .collect(Collectors.joining());
    }

    /** Wipes the disk. etcd then bootstraps an empty cluster, and a client writes to it. */
    private void loseTheDisk() {
        node.run(RelocatedEtcd.rewrite("""
                mkdir -p /etc/kubernetes/stopped
                mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/stopped/
                while ss -Htln 'sport = :2379' | grep -q .; do sleep 1; done
                rm -rf /var/lib/etcd/member
                mv /etc/kubernetes/stopped/etcd.yaml /etc/kubernetes/manifests/
                """));
        etcd.await("to begin an empty cluster", api -> content(api.list("")), Map::isEmpty);
        etcd.await("to take a key", api -> api.put("/registry/namespaces/default", "another"), written -> true);
    }

    private List<Pod> staticPods() {
        return client.pods().inNamespace(SYSTEM).list().getItems().stream()
                .filter(pod -> RelocatedEtcd.pods(node.node())
                        .contains(pod.getMetadata().getName()))
                .toList();
    }

    private static Map<String, String> content(List<EtcdKeyValue> keys) {
        return keys.stream()
                .collect(Collectors.toMap(
                        one -> one.key().toString(), one -> one.value().toString()));
    }

    private static String written(String file, String content) {
        return "cat >" + file + " <<'END'\n" + content + (content.endsWith("\n") ? "" : "\n") + "END\n";
    }

    private static String manifest(String pod) throws IOException {
        try (InputStream yaml = StaticPodIT.class.getResourceAsStream("/nodes/" + pod + ".yaml")) {
            return new String(yaml.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
