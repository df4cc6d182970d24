package dev.rekindle.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.RestrictedNamespace;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the shipped images in a cluster: the CLI backs up an etcd under writes, the etcd is deleted with its volumes,
 * and the init container restores a new one. All pods meet the {@code restricted} Pod Security level.
 */
@Cluster
@Tag("images")
class RestoreInPodsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final int SOME = 200;
    private static final int MEMBERS = 3;

    private final KubernetesClient client;
    private final String namespace;
    private final Apps apps;

    RestoreInPodsIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
        this.apps = new Apps(client, namespace.name());
    }

    @BeforeEach
    void allowOnlyWhatIsRestricted() {
        RestrictedNamespace.enforce(client, namespace);
    }

    @Test
    void restoresEveryKeyAcknowledgedBeforeBackup(@TempDir Path scratch) throws JsonProcessingException {
        BackupStore store = BackupStore.start(client, namespace);
        EtcdPods etcd = PlainEtcd.RESTRICTED.create(client, namespace, scratch, set -> set);
        etcd.awaitVoters(MEMBERS);
        Writer writer = Writer.start(apps);
        writer.awaitMore(SOME);
        Backup backup = backUp(store);
        long revision = backup.revision();
        KvHash before = etcd.agreedHash(revision, MEMBERS);
        writer.awaitMore(SOME);
        PlainEtcd.remove(client, namespace);
        String log = writer.stop();

        store.issueTicket(backup, "ticket");
        PlainEtcd.RESTRICTED.create(client, namespace, scratch, new RestoreInit("restore-1", "ticket")::in);
        etcd.awaitVoters(MEMBERS);

        assertThat(etcd.agreedHash(revision, MEMBERS)).isEqualTo(before);
        assertThat(backup.hash()).isEqualTo(before.hash());
        JsonNode found = json(Writer.check(apps, log, revision));
        assertThat(found.path("expected").asInt()).isGreaterThanOrEqualTo(SOME);
        assertThat(found.path("acknowledged").asInt())
                .isGreaterThanOrEqualTo(found.path("expected").asInt() + SOME);
        assertThat(found.path("found")).isEqualTo(found.path("expected"));
        assertThat(found.path("tooNew").asInt()).isZero();
        for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
            assertThat(json(restore(ordinal).orElseThrow().getMessage())
                            .path("reason")
                            .asText())
                    .isEqualTo("Restored");
        }
    }

    @Test
    void doesNotStartEtcdFromDamagedObject(@TempDir Path scratch) throws JsonProcessingException {
        BackupStore store = BackupStore.start(client, namespace);
        EtcdPods etcd = PlainEtcd.RESTRICTED.create(client, namespace, scratch, set -> set);
        etcd.awaitVoters(MEMBERS);
        etcd.write(SOME);
        Backup damaged = store.damage(backUp(store), "value-7");
        PlainEtcd.remove(client, namespace);

        store.issueTicket(damaged, "ticket");
        PlainEtcd.RESTRICTED.create(client, namespace, scratch, new RestoreInit("restore-1", "ticket")::in);

        for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
            ContainerStateTerminated end = awaitRestore(ordinal);
            assertThat(end.getExitCode()).isEqualTo(20);
            assertThat(json(end.getMessage()).path("reason").asText()).isEqualTo("SnapshotCorrupt");
            assertThat(json(end.getMessage()).path("message").asText()).contains("SHA-256 after the last page");
            assertThat(etcdContainer(ordinal).getStarted()).isFalse();
            assertThat(etcdContainer(ordinal).getState().getWaiting().getReason())
                    .isEqualTo("PodInitializing");
        }
    }

    private Backup backUp(BackupStore store) {
        apps.create("backup", Map.of());
        apps.awaitSuccess("backup");
        return store.only();
    }

    /** Waits for the init container's first exit, with any code. */
    private ContainerStateTerminated awaitRestore(int ordinal) {
        var end = new AtomicReference<Optional<ContainerStateTerminated>>(Optional.empty());
        Await.pollSlowly("the first end of " + RestoreInit.NAME + " in etcd-" + ordinal, DEADLINE, () -> {
            end.set(restore(ordinal));
            return end.get().isPresent();
        });
        return end.get().orElseThrow();
    }

    private Optional<ContainerStateTerminated> restore(int ordinal) {
        return pod(ordinal).stream()
                .flatMap(pod -> pod.getStatus().getInitContainerStatuses().stream())
                .filter(container -> RestoreInit.NAME.equals(container.getName()))
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .map(ContainerState::getTerminated)
                .flatMap(Stream::ofNullable)
                .findFirst();
    }

    private ContainerStatus etcdContainer(int ordinal) {
        return pod(ordinal).orElseThrow().getStatus().getContainerStatuses().getFirst();
    }

    private Optional<Pod> pod(int ordinal) {
        return Optional.ofNullable(client.pods()
                .inNamespace(namespace)
                .withName(PlainEtcd.NAME + "-" + ordinal)
                .get());
    }

    private static JsonNode json(String line) throws JsonProcessingException {
        return new ObjectMapper().readTree(line);
    }
}
