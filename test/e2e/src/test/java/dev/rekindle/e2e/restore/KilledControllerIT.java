package dev.rekindle.e2e.restore;

import static dev.rekindle.e2e.restore.ClusterRestoreFixture.DEADLINE;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.KEYS;
import static dev.rekindle.e2e.restore.ClusterRestoreFixture.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.RestoreTarget.StatefulSetTarget;
import dev.rekindle.controller.kube.ApiClients;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the controller on a real cluster and checks that the next one completes the restore and cleans up. Kills before
 * every fifth write, or before each with {@code -Drekindle.kills.step=1}.
 */
@Cluster
class KilledControllerIT {
    private static final int STEP = Integer.getInteger("rekindle.kills.step", 5);

    /** More than an in-place restore of three members ever needs. */
    private static final int MAX_WRITES = 60;

    @TempDir
    private Path work;

    private final KubernetesClient client;
    private final String namespace;
    private ClusterRestoreFixture fixture;

    KilledControllerIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install() {
        fixture = ClusterRestoreFixture.start(client, namespace, work);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void nextControllerCompletesInPlaceRestore(@TempDir Path scratch) throws Exception {
        EtcdPods etcd = PlainEtcd.FLAGS.create(client, namespace, scratch, set -> set);
        etcd.awaitVoters(MEMBERS);
        etcd.write(KEYS);
        StoredSnapshot snapshot = fixture.snapshot(PlainEtcd.NAME);
        int kills = 0;

        for (int writes = 0; writes < MAX_WRITES; writes += STEP) {
            CrashingClient mortal = CrashingClient.of(RunningController.account(client), writes);
            fixture.replace(() -> RunningController.start(mortal.client(), namespace, work));
            fixture.createRestore(snapshot, target(), ExistingData.ARCHIVE);
            Await.pollSlowly(
                    "the controller to be killed, or the restore to be over",
                    DEADLINE,
                    () -> mortal.left() < 0 || isOver());
            if (mortal.left() >= 0) {
                break;
            }
            kills++;
            fixture.replace(
                    () -> RunningController.start(ApiClients.of(RunningController.account(client)), namespace, work));

            fixture.assertRestored(etcd, fixture.awaitEnd());
            System.out.println("killed before write " + (writes + 1) + ": complete");
        }

        assertThat(kills).isGreaterThan(10 / STEP);
        assertThat(isOver()).as("one that nobody kills").isTrue();
    }

    private boolean isOver() {
        return fixture.status().map(EtcdRestoreStatus::terminal).orElse(false);
    }

    private static RestoreTarget target() {
        return new RestoreTarget(null, new StatefulSetTarget(PlainEtcd.NAME, "etcd"), null, List.of(), null, null);
    }
}
