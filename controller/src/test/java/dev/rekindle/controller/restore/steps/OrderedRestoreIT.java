package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.LiftedProbe;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.steps.OrderedReadyFixture.Kubelet;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OrderedReady pods whose readiness needs a quorum start without the probe and get it back before the restore ends. */
@ApiServer
@Slow
class OrderedRestoreIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** More than any of these tests needs. */
    private static final int MAX_RECONCILES = 60;

    /** Some controllers only report that the API server does not apply the injection yet. */
    private static final int MAX_CONTROLLERS = 100;

    private static final List<String> ONE_AFTER_THE_OTHER =
            List.of("etcd-2 plain probed", "etcd-1 plain probed", "etcd-0 plain probed");

    private static EtcdCluster etcd;
    private OrderedReadyFixture fixture;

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
        fixture = new OrderedReadyFixture(InstalledApi.complete(api, namespace), etcd);
    }

    /** Shows the problem that the other tests solve. */
    @Test
    void deadlocksWithoutHelp() {
        fixture.pods().forEach(pod -> fixture.installed().admin().resource(pod).delete());

        for (int i = 0; i < MAX_RECONCILES; i++) {
            fixture.simulate();
        }

        assertThat(fixture.createdPods()).containsExactly("etcd-0 plain probed");
    }

    @Test
    void startsWithoutProbeAndRestoresItPodByPod() throws InterruptedException {
        fixture.pinned();

        runUntil(1000, () -> fixture.createdPods().size() == 3);

        assertThat(fixture.createdPods())
                .containsExactly("etcd-0 injected bare", "etcd-1 injected bare", "etcd-2 injected bare");
        assertThat(fixture.injections())
                .singleElement()
                .satisfies(order -> assertThat(order.getSpec().liftedProbes()).containsExactly(LiftedProbe.READINESS));

        runUntil(1000, () -> fixture.status().phase() == RestorePhase.PROVING);
        fixture.minRunning();

        runToEnd(1000);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
        assertThat(fixture.createdPods().subList(3, fixture.createdPods().size()))
                .isEqualTo(ONE_AFTER_THE_OTHER);
        assertThat(fixture.minRunning()).isEqualTo(2);
        assertThat(fixture.status().members())
                .hasSize(3)
                .allSatisfy(member -> assertThat(member.state()).isEqualTo("Proved"));
    }

    @Test
    void rollsBackTheSameWay() throws InterruptedException {
        fixture.pinned();
        fixture.kubelet(Kubelet.RESTORES_BAD_DATA);

        runUntil(1000, this::allAreRollingBack);
        fixture.minRunning();
        runToEnd(1000);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
        assertThat(lastThree()).isEqualTo(ONE_AFTER_THE_OTHER);
        assertThat(fixture.minRunning()).isEqualTo(2);
        assertThat(fixture.status().message()).contains("in service again, in cluster " + fixture.clusterId());
    }

    /** Without a rollback the StatefulSet would deadlock, although its data is unchanged. */
    @Test
    void recreatesOldPodsIfCancelledBeforeAnyChange() throws InterruptedException {
        fixture.pinned();
        fixture.kubelet(Kubelet.WAITS);
        runUntil(1000, () -> fixture.createdPods().contains("etcd-0 injected bare"));
        cancel();

        runToEnd(1000);

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
        assertThat(lastThree()).isEqualTo(ONE_AFTER_THE_OTHER);
    }

    @Core
    @Test
    void recreatesOldPodsIfSnapshotIsBad() throws InterruptedException {
        fixture.pinned();
        fixture.kubelet(Kubelet.REFUSES_SNAPSHOT);

        runToEnd(1000);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.HASH_KV_MISMATCH);
    }

    @Test
    void endsOnCancelIfFirstPodBlocksRollback() throws InterruptedException {
        fixture.pinned();
        fixture.kubelet(Kubelet.FAILS_ROLLBACK);
        runUntil(1000, () -> String.valueOf(fixture.status().message()).contains("To bring it back, run: "));
        cancel();

        runToEnd(1000);

        assertThat(fixture.status().phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(fixture.status().message())
                .contains(
                        "etcd-0 refused: had no member",
                        "0 of 3 members",
                        "a pod only when all earlier pods are ready");
    }

    @Test
    void resumesAfterKills() throws InterruptedException {
        fixture.pinned();
        runUntil(1000, () -> fixture.createdPods().size() == 3);

        runToEndWithKills(Sample.oneIn(5), 8);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
        assertThat(fixture.createdPods().subList(3, fixture.createdPods().size()))
                .isEqualTo(ONE_AFTER_THE_OTHER);
    }

    @Test
    void rollsBackAfterKills() throws InterruptedException {
        fixture.pinned();
        fixture.kubelet(Kubelet.RESTORES_BAD_DATA);
        runUntil(1000, this::allAreRollingBack);

        runToEndWithKills(Sample.oneIn(5, 1), 5);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
        assertThat(lastThree()).isEqualTo(ONE_AFTER_THE_OTHER);
    }

    private void cancel() {
        fixture.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.installed().namespace())
                .withName(OrderedReadyFixture.RESTORE)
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
    private void runToEndWithKills(Sample sample, int fewest) throws InterruptedException {
        int killed = 0;
        while (killed < MAX_CONTROLLERS && !runUntil(writes(sample, killed), this::isOver)) {
            killed++;
        }
        assertThat(killed)
                .as("controllers killed, %s: %s", sample, fixture.status())
                .isBetween(fewest / sample.step(), MAX_CONTROLLERS - 1);
    }

    private boolean allAreRollingBack() {
        return fixture.pods().stream()
                        .filter(pod -> InjectedPod.isRollbackPod(pod, OrderedReadyFixture.TOKEN))
                        .count()
                == 3;
    }

    private List<String> lastThree() {
        return fixture.createdPods()
                .subList(fixture.createdPods().size() - 3, fixture.createdPods().size());
    }

    private boolean isOver() {
        return Boolean.TRUE.equals(fixture.status().terminal());
    }

    private void runToEnd(int writes) throws InterruptedException {
        runUntil(writes, this::isOver);
        assertThat(isOver()).as("%s", fixture.status()).isTrue();
    }

    /** Runs one controller until the condition holds or it is killed. Returns whether the condition holds. */
    private boolean runUntil(int writes, BooleanSupplier condition) throws InterruptedException {
        try (CrashingClient mortal = fixture.installed().mortal(writes);
                var watches = new PodWatches(mortal.client(), (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(mortal.client(), watches);
            Instant end = Instant.now().plus(SOON);
            while (!condition.getAsBoolean() && Instant.now().isBefore(end)) {
                controller.advance(fixture.restore());
                if (condition.getAsBoolean()) {
                    return true;
                }
                fixture.simulate();
            }
            assertThat(condition.getAsBoolean())
                    .as("after %s: %s", SOON, fixture.status())
                    .isTrue();
            return true;
        } catch (RuntimeException e) {
            if (!CrashingClient.isKilled(e)) {
                throw e;
            }
            return false;
        }
    }

    /** Also asserts that nothing is left behind and that every pod matches its owner's spec. */
    private void assertEnded(RestorePhase phase, Reason reason) {
        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(phase);
        assertThat(RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason())
                .isEqualTo(reason);
        assertThat(fixture.lock()).isEmpty();
        assertThat(fixture.injections()).isEmpty();
        assertThat(fixture.pods())
                .hasSize(3)
                .allSatisfy(pod -> assertThat(InjectedPod.hasToken(pod, OrderedReadyFixture.TOKEN))
                        .isFalse())
                .allSatisfy(pod -> assertThat(OrderedReadyFixture.probed(pod)).isTrue())
                .allSatisfy(
                        pod -> assertThat(OrderedReadyFixture.isRunning(pod)).isTrue());
    }
}
