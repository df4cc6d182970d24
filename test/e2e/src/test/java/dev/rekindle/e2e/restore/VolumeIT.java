package dev.rekindle.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.ManifestNeed;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoreTarget.StatefulSetTarget;
import dev.rekindle.api.restore.Role;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies the YAML and the sample of docs/how-to/volumes.md. Backs up in a Job, deletes etcd with its volumes, and
 * restores in a namespace that does not mount the claim.
 */
@Cluster
class VolumeIT {
    private static final String SYSTEM = "rekindle-system";
    private static final Path PAGE = Path.of("..", "..", "docs", "how-to", "volumes.md");
    private static final Path SAMPLE = Path.of("..", "..", "config", "samples", "destination-node.yaml");
    private static final int MEMBERS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture scene;
    private InstalledController installed;

    VolumeIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install(@TempDir Path work) {
        scene = ClusterRestoreFixture.start(client, namespace, work);
        // Only pods can reach Service addresses, so the controller must run as a pod.
        scene.controller().close();
        installed = InstalledController.start(client, namespace);
    }

    @AfterEach
    void stop() {
        installed.close();
        scene.close();
    }

    @Test
    void backsUpToClaimAndRestores(@TempDir Path scratch) throws Exception {
        roundTrip("volume", yamlOfThePage(), PlainEtcd.FLAGS, scratch);
    }

    /**
     * Creates the directory as an administrator would. This etcd requires TLS, and the controller finds the
     * certificates through its pods.
     */
    @Test
    void backsUpToNodeDirectoryAndRestores(@TempDir Path scratch) throws Exception {
        String node = client.nodes().list().getItems().getFirst().getMetadata().getName();
        String directory = "/var/lib/etcd-backups";
        makeDirectory(directory);

        roundTrip("node", Files.readString(SAMPLE).replace("NODE", node), PlainEtcd.TLS, scratch);
    }

    private void roundTrip(String destination, String yaml, PlainEtcd layout, Path scratch) throws Exception {
        Instant begin = Instant.now();
        apply(yaml);
        installed.awaitReady(destination);
        printElapsed("served", begin);
        EtcdPods etcd = layout.start(client, namespace, scratch);
        etcd.write(ClusterRestoreFixture.KEYS);

        StoredObjectReport stored = backUp("nightly", destination);
        PlainEtcd.remove(client, namespace);
        layout.createAgain(client, namespace, set -> {
            set.getSpec().setReplicas(0);
            return set;
        });
        scene.createRestore(
                new RestoreSource(
                        null,
                        null,
                        new RestoreSource.ObjectReference(
                                new DestinationReference(destination),
                                stored.key(),
                                null,
                                null,
                                ManifestNeed.REQUIRED)),
                new RestoreTarget(
                        null,
                        new StatefulSetTarget(PlainEtcd.NAME, "etcd"),
                        null,
                        IntStream.range(0, MEMBERS)
                                .mapToObj(ordinal -> new PodRole(PlainEtcd.NAME + "-" + ordinal, Role.MEMBER))
                                .toList(),
                        null,
                        null),
                ExistingData.REFUSE);
        scene.awaitWaitingForPods();
        client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(PlainEtcd.NAME)
                .scale(MEMBERS);
        EtcdRestoreStatus status = scene.awaitEnd();

        scene.assertRestored(etcd, status);
        assertThat(pods(namespace))
                .filteredOn(pod -> pod.getMetadata().getName().startsWith(PlainEtcd.NAME + "-"))
                .allSatisfy(pod -> assertThat(pod.getSpec().getVolumes())
                        .as("only its own claim is mounted")
                        .noneMatch(volume -> volume.getPersistentVolumeClaim() != null
                                && !volume.getPersistentVolumeClaim()
                                        .getClaimName()
                                        .startsWith("data-")));
        for (HasMetadata one : load(yaml)) {
            client.resource(one).delete();
        }
        Await.pollSlowly(
                "the pod that served the volume to go with its destination",
                PATIENCE,
                () -> pods(SYSTEM).stream()
                        .noneMatch(pod -> pod.getMetadata().getName().startsWith("volume-" + destination + "-")));
    }

    private StoredObjectReport backUp(String name, String destination) {
        Instant begin = Instant.now();
        apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s, namespace: %s}
                spec:
                  source: {statefulSet: {name: etcd}}
                  destination: {name: %s}
                  execution: Job
                """.formatted(name, namespace, destination));
        EtcdBackupStatus status = installed.awaitEnd(name);
        printElapsed("backed up by a Job", begin);
        assertThat(status.phase()).as("%s", status).isEqualTo(BackupPhase.COMPLETED);
        return Objects.requireNonNull(status.object());
    }

    private void makeDirectory(String directory) {
        apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: make-directory, namespace: %s}
                spec:
                  restartPolicy: Never
                  containers:
                  - name: make
                    image: gcr.io/etcd-development/etcd:v3.6.16
                    command: [/usr/local/bin/etcd, --version]
                    volumeMounts: [{name: made, mountPath: /made}]
                  volumes: [{name: made, hostPath: {path: %s, type: DirectoryOrCreate}}]
                """.formatted(namespace, directory));
        Await.pollSlowly(
                "the directory to be made",
                PATIENCE,
                () -> "Succeeded"
                        .equals(client.pods()
                                .inNamespace(namespace)
                                .withName("make-directory")
                                .get()
                                .getStatus()
                                .getPhase()));
    }

    private List<Pod> pods(String where) {
        return client.pods().inNamespace(where).list().getItems();
    }

    private void apply(String yaml) {
        load(yaml).forEach(one -> client.resource(one).serverSideApply());
    }

    private List<HasMetadata> load(String yaml) {
        return client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .items();
    }

    private static String yamlOfThePage() throws IOException {
        String rest = Files.readString(PAGE).split(Pattern.quote("```yaml"), 2)[1];
        return rest.substring(0, rest.indexOf("```"));
    }

    private static void printElapsed(String what, Instant begin) {
        System.out.println(
                what + " after " + Duration.between(begin, Instant.now()).toMillis() + " ms");
    }
}
