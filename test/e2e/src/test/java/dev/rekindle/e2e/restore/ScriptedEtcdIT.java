package dev.rekindle.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores etcds that a script starts. The scripts are our own, and behave as those of common charts do. */
@Cluster
class ScriptedEtcdIT {
    private static final int MEMBERS = ClusterRestoreFixture.MEMBERS;
    private static final String LOST = "written after the backup";

    private final KubernetesClient client;
    private final String namespace;
    private final EtcdPods etcd;
    private ClusterRestoreFixture fixture;

    ScriptedEtcdIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
        this.etcd = new EtcdPods(client, namespace.name(), "etcd", Optional.empty());
    }

    @BeforeEach
    void install(@TempDir Path work) {
        fixture = ClusterRestoreFixture.start(client, namespace, work);
        fixture.replace(() -> RunningController.startWithImages(client, namespace, work));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void restoresBehindAShellAndRefusesAWrongDirectory() throws Exception {
        StoredSnapshot snapshot = start("shell");

        EtcdRestoreStatus wrong = fixture.restore(
                snapshot, target(new StatedSettings("/data/elsewhere", null, null)), ExistingData.ARCHIVE);
        assertThat(wrong.message()).contains("has no data in /data/elsewhere", "was not touched");

        fixture.assertRestored(etcd, fixture.restore(snapshot, target(null), ExistingData.ARCHIVE));
        assertThat(keysWrittenLater()).isZero();
    }

    @Test
    void survivesARestartAndUndoesAsTheImagesUser() throws Exception {
        fixture.assertRestored(etcd, fixture.restore(start("entrypoint"), target(null), ExistingData.ARCHIVE));
        etcd.losePod(1);
        etcd.awaitVoters(MEMBERS);

        fixture.request("undo");

        Await.pollSlowly(
                "the undo to be answered",
                ClusterRestoreFixture.DEADLINE,
                () -> fixture.status()
                        .map(EtcdRestoreStatus::undo)
                        .filter(undo -> undo.requestTime() != null || undo.refusalTime() != null)
                        .isPresent());
        EtcdRestoreStatus undone = fixture.awaitEnd();
        assertThat(undone.phase()).as("%s", undone).isEqualTo(RestorePhase.ROLLED_BACK);
        assertThat(undone.members()).extracting(RestoredMember::data).containsOnly("Old");
        assertThat(keysWrittenLater()).isEqualTo(1);
    }

    /** No profile knows that this script will clear the data directory. */
    @Test
    void keepsTheArchiveAndFailsIfTheScriptClearsTheDataDirectory() throws Exception {
        StoredSnapshot snapshot = start("entrypoint");
        for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
            try (ExecWatch shell = client.pods()
                    .inNamespace(namespace)
                    .withName("etcd-" + ordinal)
                    .redirectingOutput()
                    .exec("/bin/sh", "-c", ": >/bitnami/etcd/clear-once")) {
                assertThat(shell.exitCode().get(1, TimeUnit.MINUTES)).isZero();
            }
        }

        EtcdRestoreStatus status = fixture.restore(snapshot, target(null), ExistingData.ARCHIVE);

        assertThat(status.phase()).as("%s", status).isEqualTo(RestorePhase.FAILED);
        assertThat(status.message())
                .contains("is not the old data, which is still in /bitnami/etcd/.rekindle-data/archive-"
                        + status.token());
        assertThat(status.members()).extracting(RestoredMember::data).doesNotContain("Old");
    }

    private StoredSnapshot start(String name) throws IOException, ProblemException {
        for (String file : List.of("/plain/service.yaml", "/scripted/" + name + ".yaml")) {
            try (InputStream yaml = ScriptedEtcdIT.class.getResourceAsStream(file)) {
                client.load(yaml).inNamespace(namespace).create();
            }
        }
        etcd.awaitVoters(MEMBERS);
        etcd.write(ClusterRestoreFixture.KEYS);
        StoredSnapshot snapshot = fixture.snapshot("etcd");
        etcd.member(0).call(api -> api.put(LOST, "any"));
        return snapshot;
    }

    private long keysWrittenLater() {
        return etcd.member(0).await("to count keys", api -> api.count(LOST, 0), count -> true);
    }

    private static RestoreTarget target(@Nullable StatedSettings settings) {
        return new RestoreTarget(
                null, new RestoreTarget.StatefulSetTarget("etcd", "etcd"), null, List.of(), null, null, settings);
    }
}
