package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data that a restore replaces is backed up first, with a real store, init container and etcd. */
@ApiServer
@Slow
class BackupBeforeRestoreIT {
    private static final String KEY = "written after the backup";

    @TempDir
    private Path volume;

    private Installation installation;
    private RunningController controller;
    private RestoringStatefulSet set;
    private S3Bucket bucket;

    @BeforeEach
    void backUp(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket store) {
        bucket = store;
        installation = Installation.of(api, namespace);
        controller = RunningController.start(installation.controller(), Installation.SYSTEM);
        set = RestoringStatefulSet.of(installation, volume);
        set.etcd().api().put("key", "value");
        new Workflows(installation).backUp("nightly", "{statefulSet: {name: etcd}}", installation.store(bucket));
        set.etcd().api().put(KEY, "old");
    }

    @AfterEach
    void end() {
        set.close();
        controller.close();
        installation.close();
    }

    @Test
    void isRestoredOnlyByItsNameAndDeletedWithTheArchives() {
        EtcdRestoreStatus first = restore("first", "{backup: {name: nightly}}", "backupBefore: Required");
        String name = Objects.requireNonNull(
                Objects.requireNonNull(first.backupBefore()).name());
        String key = Objects.requireNonNull(installation
                        .find(EtcdBackup.class, name)
                        .orElseThrow()
                        .getStatus()
                        .object())
                .key();
        assertThat(first.message()).contains("EtcdBackup/" + name + " has the data from before the restore");
        assertThat(set.etcd().api().get(KEY)).isEmpty();
        String destination = Objects.requireNonNull(first.object()).destination();
        for (String latest : List.of("cluster: etcd", "cluster: etcd, destination: {name: " + destination + "}")) {
            EtcdRestore dryRun =
                    new Workflows(installation).dryRun("latest-" + latest.length(), spec("{latest: {" + latest + "}}"));
            assertThat(dryRun.getStatus().object()).as("%s", dryRun.getStatus()).isEqualTo(first.object());
        }

        assertThat(restore("second", "{backup: {name: " + name + "}}", "backupBefore: Never")
                        .backupBefore())
                .isNull();
        assertThat(set.etcd().api().get(KEY)).isPresent();

        assertThat(bucket.server().requests().keys(bucket.name())).contains("production/" + key);
        installation
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(installation.namespace())
                .withName("first")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"deleteArchives\": true}}");
        Await.pollSlowly(
                "the backup to be deleted",
                Duration.ofMinutes(1),
                () -> installation.find(EtcdBackup.class, name).isEmpty());
        assertThat(bucket.server().requests().keys(bucket.name()))
                .noneMatch(stored -> stored.contains("before_restore"));
    }

    @Test
    void stopsTheRestoreOnlyIfItIsRequired() {
        // The last backup names the Secret, and the restore does not need it.
        installation.apply("""
        apiVersion: v1
        kind: Secret
        metadata: {name: login, namespace: %s}
        stringData: {username: root, password: any}
        """.formatted(installation.namespace()));
        String destination = installation
                .find(EtcdBackup.class, "nightly")
                .orElseThrow()
                .getSpec()
                .destination()
                .name();
        Await.until(
                "a second to pass",
                Duration.ofSeconds(5),
                () -> Instant.now()
                        .minusSeconds(1)
                        .isAfter(Instant.parse(installation
                                .find(EtcdBackup.class, "nightly")
                                .orElseThrow()
                                .getMetadata()
                                .getCreationTimestamp())));
        new Workflows(installation)
                .backUp("last", "{statefulSet: {name: etcd}, auth: {secret: {name: login}}}", destination);
        installation.delete(Secret.class, "login");

        installation.restore("required", spec("{backup: {name: nightly}}") + "backupBefore: Required\n");
        EtcdRestoreStatus refused = installation
                .await(EtcdRestore.class, "required", "over", Workflows::isTerminal)
                .getStatus();

        assertThat(refused.phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(refused.message())
                .contains("is required, and was not taken", "login does not exist", "was not touched");
        assertThat(set.etcd().api().get(KEY)).isPresent();
        assertThat(Objects.requireNonNull(restore("preferred", "{backup: {name: nightly}}", "backupBefore: Preferred")
                                .preflight())
                        .warnings())
                .anyMatch(warning -> warning.startsWith("the restore went on without a backup"));
    }

    private EtcdRestoreStatus restore(String name, String source, String more) {
        installation.restore(name, spec(source) + more);
        return new Workflows(installation).awaitRestore(name).getStatus();
    }

    private static String spec(String source) {
        return "source: " + source + "\ntarget: {statefulSet: {name: etcd}}\nexistingData: Archive\n";
    }
}
