package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each restore in place leaves the old data on the volume. When that is full, the next one ends before it touches the etcd that runs. */
@ApiServer
@Slow
class FullVolumeIT {
    /** An etcd of 50 MB and the one that is restored beside it fit; each reserves 64 to 128 MB for its write-ahead log. */
    private static final long VOLUME = 350_000_000;

    private static final int VALUES = 50;

    @TempDir
    private Path work;

    private Installation installation;
    private RunningController controller;
    private RestoringStatefulSet set;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) throws IOException {
        installation = Installation.of(api, namespace);
        controller = RunningController.start(installation.controller(), Installation.SYSTEM);
        set = RestoringStatefulSet.of(installation, work, VOLUME);
    }

    @AfterEach
    void end() {
        set.close();
        controller.close();
        installation.close();
    }

    @Test
    void theNextRestoreIsRefusedWhileEtcdRunsAndSucceedsOnceOldDataIsDeleted(
            @ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws IOException {
        for (int i = 0; i < VALUES; i++) {
            set.etcd().api().put("large-" + i, "x".repeat(1_000_000));
        }
        set.etcd().api().put("key", "as backed up");
        new Workflows(installation)
                .backUp(
                        "backup",
                        "{statefulSet: {name: " + RestoringStatefulSet.NAME + "}}",
                        installation.store(bucket));
        assertThat(restore("first").phase()).isEqualTo(RestorePhase.COMPLETED);
        List<String> archives = archives();
        set.etcd().api().put("key", "written since");
        String pod = uid();

        EtcdRestoreStatus refused = restore("second");

        assertThat(refused.phase()).as("%s", refused).isEqualTo(RestorePhase.FAILED);
        assertThat(refused.conditions().getFirst().reason()).isEqualTo("NoSpace");
        assertThat(refused.message())
                .contains("PersistentVolumeClaim/data-etcd-0 has too little space", "are free", "was not touched");
        assertThat(uid()).isEqualTo(pod);
        assertThat(value()).isEqualTo(Bytes.of("written since"));
        assertThat(archives()).isEqualTo(archives);

        // A person does what the message says.
        assertThat(refused.message())
                .contains(" -- rm -r /proc/1/root/var/lib/etcd/data/.rekindle/" + archives.getFirst() + ")");
        delete(set.dataDir().resolve(".rekindle").resolve(archives.getFirst()));

        assertThat(restore("third").phase()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(value()).isEqualTo(Bytes.of("as backed up"));
    }

    private EtcdRestoreStatus restore(String name) {
        installation.restore(name, """
                source: {backup: {name: backup}}
                target: {statefulSet: {name: %s}}
                existingData: Archive
                timeout: 3m
                """.formatted(RestoringStatefulSet.NAME));
        return requireNonNull(installation
                .await(EtcdRestore.class, name, "over", Workflows::isTerminal)
                .getStatus());
    }

    private Bytes value() {
        return set.etcd().api().get("key").orElseThrow().value();
    }

    private String uid() {
        return installation
                .find(Pod.class, RestoringStatefulSet.NAME + "-0")
                .orElseThrow()
                .getMetadata()
                .getUid();
    }

    private List<String> archives() throws IOException {
        try (Stream<Path> kept = Files.list(set.dataDir().resolve(".rekindle"))) {
            return kept.map(path -> String.valueOf(path.getFileName())).sorted().toList();
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted((one, other) -> other.compareTo(one)).toList()) {
                Files.delete(path);
            }
        }
    }
}
