package dev.rekindle.controller.restore.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.LiftedProbe;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.run.OrderedScene.Kubelet;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.MortalClient;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OrderedReady pods whose readiness needs a quorum start without the probe and get it back before the restore ends. */
@ApiServer
class OrderedRestoreTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** More than any of these tests needs. */
    private static final int LOOKS = 60;

    /** Some controllers only report that the API server does not apply the injection yet. */
    private static final int MOST_CONTROLLERS = 100;

    private static final List<String> ONE_AFTER_THE_OTHER =
            List.of("etcd-2 plain probed", "etcd-1 plain probed", "etcd-0 plain probed");

    private static EtcdCluster etcd;
    private OrderedScene scene;

    @BeforeAll
    static void start(@TempDir Path data) {
        etcd = EtcdCluster.start(EtcdVersion.V3_6, 3, data);
        etcd.member(0).api().put("key", "value");
        // Each member is queried later, and a follower may lag. A linearizable read waits until it has caught up.
        assertThat(etcd.members()).allMatch(member -> member.api().get("key").isPresent());
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        scene = new OrderedScene(InstalledApi.complete(api, namespace), etcd);
    }

    /** Shows the problem that the other tests solve. */
    @Test
    void deadlocksWithoutHelp() {
        scene.pods().forEach(pod -> scene.installed().admin().resource(pod).delete());

        for (int i = 0; i < LOOKS; i++) {
            scene.othersWork();
        }

        assertThat(scene.made()).containsExactly("etcd-0 plain probed");
    }

    @Test
    void startsWithoutProbeAndRestoresItPodByPod() throws InterruptedException {
        scene.pinned();

        leadUntil(1000, () -> scene.made().size() == 3);

        assertThat(scene.made())
                .containsExactly("etcd-0 injected bare", "etcd-1 injected bare", "etcd-2 injected bare");
        assertThat(scene.orders())
                .singleElement()
                .satisfies(order -> assertThat(order.getSpec().liftedProbes()).containsExactly(LiftedProbe.READINESS));

        leadUntil(1000, () -> scene.status().phase() == RestorePhase.PROVING);
        scene.fewest();

        leadToItsEnd(1000);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
        assertThat(scene.made().subList(3, scene.made().size())).isEqualTo(ONE_AFTER_THE_OTHER);
        assertThat(scene.fewest()).isEqualTo(2);
        assertThat(scene.status().members())
                .hasSize(3)
                .allSatisfy(member -> assertThat(member.state()).isEqualTo("Proved"));
    }

    @Test
    void rollsBackTheSameWay() throws InterruptedException {
        scene.pinned();
        scene.kubelet(Kubelet.RESTORES_UNFIT);

        leadUntil(1000, this::allAreOnTheirWayBack);
        scene.fewest();
        leadToItsEnd(1000);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
        assertThat(lastThree()).isEqualTo(ONE_AFTER_THE_OTHER);
        assertThat(scene.fewest()).isEqualTo(2);
        assertThat(scene.status().message()).contains("in service again, in cluster " + scene.clusterId());
    }

    /** Without a rollback the StatefulSet would deadlock, although its data is unchanged. */
    @Test
    void recreatesOldPodsIfCancelledBeforeAnyChange() throws InterruptedException {
        scene.pinned();
        scene.kubelet(Kubelet.WAITS);
        leadUntil(1000, () -> scene.made().contains("etcd-0 injected bare"));
        cancel();

        leadToItsEnd(1000);

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
        assertThat(lastThree()).isEqualTo(ONE_AFTER_THE_OTHER);
    }

    @Test
    void recreatesOldPodsIfSnapshotIsBad() throws InterruptedException {
        scene.pinned();
        scene.kubelet(Kubelet.REFUSES_SNAPSHOT);

        leadToItsEnd(1000);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.HASH_KV_MISMATCH);
    }

    @Test
    void endsOnCancelIfFirstPodBlocksRollback() throws InterruptedException {
        scene.pinned();
        scene.kubelet(Kubelet.REFUSES_WAY_BACK);
        leadUntil(1000, () -> String.valueOf(scene.status().message()).contains("To bring it back, run: "));
        cancel();

        leadToItsEnd(1000);

        assertThat(scene.status().phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(scene.status().message())
                .contains(
                        "etcd-0 refused: had no member",
                        "0 of 3 members",
                        "a pod only when all earlier pods are ready");
    }

    @Test
    void resumesAfterSampledKills() throws InterruptedException {
        goesOn(Sample.oneIn(5));
    }

    @Tag("soak")
    @Test
    void resumesAfterKillAtEverySecondOrThirdWrite() throws InterruptedException {
        goesOn(Sample.ALL);
    }

    private void goesOn(Sample killed) throws InterruptedException {
        scene.pinned();
        leadUntil(1000, () -> scene.made().size() == 3);

        leadByManyToItsEnd(killed, 8);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
        assertThat(scene.made().subList(3, scene.made().size())).isEqualTo(ONE_AFTER_THE_OTHER);
    }

    @Test
    void rollsBackAfterSampledKills() throws InterruptedException {
        goesBack(Sample.oneIn(5, 1));
    }

    @Tag("soak")
    @Test
    void rollsBackAfterKillAtEverySecondOrThirdWrite() throws InterruptedException {
        goesBack(Sample.ALL);
    }

    private void goesBack(Sample killed) throws InterruptedException {
        scene.pinned();
        scene.kubelet(Kubelet.RESTORES_UNFIT);
        leadUntil(1000, this::allAreOnTheirWayBack);

        leadByManyToItsEnd(killed, 5);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
        assertThat(lastThree()).isEqualTo(ONE_AFTER_THE_OTHER);
    }

    private void cancel() {
        scene.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(scene.installed().namespace())
                .withName(OrderedScene.RESTORE)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
    }

    /**
     * Allows one or two writes, plus those the sample skips. With only one, some controllers would just repeat a
     * deletion.
     */
    private static int writes(Sample sample, int killed) {
        return sample.step() + killed % 2 + (killed == 0 ? sample.first() : 0);
    }

    /**
     * Runs to the end while killing one controller after another.
     *
     * @param fewest the minimum number of kills if each controller has one or two writes
     */
    private void leadByManyToItsEnd(Sample sample, int fewest) throws InterruptedException {
        int killed = 0;
        while (killed < MOST_CONTROLLERS && !leadUntil(writes(sample, killed), this::isOver)) {
            killed++;
        }
        assertThat(killed)
                .as("controllers killed, %s: %s", sample, scene.status())
                .isBetween(fewest / sample.step(), MOST_CONTROLLERS - 1);
    }

    private boolean allAreOnTheirWayBack() {
        return scene.pods().stream()
                        .filter(pod -> InjectedPod.isForWayBack(pod, OrderedScene.TOKEN))
                        .count()
                == 3;
    }

    private List<String> lastThree() {
        return scene.made().subList(scene.made().size() - 3, scene.made().size());
    }

    private boolean isOver() {
        return Boolean.TRUE.equals(scene.status().terminal());
    }

    private void leadToItsEnd(int writes) throws InterruptedException {
        leadUntil(writes, this::isOver);
        assertThat(isOver()).as("%s", scene.status()).isTrue();
    }

    /** Runs one controller until the condition holds or it is killed. Returns whether the condition holds. */
    private boolean leadUntil(int writes, BooleanSupplier condition) throws InterruptedException {
        try (MortalClient mortal = scene.installed().mortal(writes);
                var watches = new PodWatches(mortal.client(), (namespace, name) -> {})) {
            Restoration controller = scene.controller(mortal.client(), watches);
            Instant end = Instant.now().plus(SOON);
            while (!condition.getAsBoolean() && Instant.now().isBefore(end)) {
                controller.advance(scene.restore());
                if (condition.getAsBoolean()) {
                    return true;
                }
                scene.othersWork();
            }
            assertThat(condition.getAsBoolean())
                    .as("after %s: %s", SOON, scene.status())
                    .isTrue();
            return true;
        } catch (RuntimeException e) {
            if (!MortalClient.isKilled(e)) {
                throw e;
            }
            return false;
        }
    }

    /** Also asserts that nothing is left behind and that every pod matches its owner's spec. */
    private void assertEnded(RestorePhase phase, Reason reason) {
        assertThat(scene.status().phase()).as("%s", scene.status()).isEqualTo(phase);
        assertThat(StatusDraft.of(scene.restore(), Clock.systemUTC()).reason()).isEqualTo(reason);
        assertThat(scene.lock()).isEmpty();
        assertThat(scene.orders()).isEmpty();
        assertThat(scene.pods())
                .hasSize(3)
                .allSatisfy(pod ->
                        assertThat(InjectedPod.bears(pod, OrderedScene.TOKEN)).isFalse())
                .allSatisfy(pod -> assertThat(OrderedScene.probed(pod)).isTrue())
                .allSatisfy(pod -> assertThat(OrderedScene.isRunning(pod)).isTrue());
    }
}
