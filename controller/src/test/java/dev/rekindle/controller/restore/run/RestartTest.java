package dev.rekindle.controller.restore.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.MortalClient;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** If a controller is killed before any one of its writes, the next one can finish the restore. */
@ApiServer
class RestartTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** Status, lock, ticket, injection and pod. */
    private static final int WRITES = 11;

    /** Adds a second injection and pod, and the deletion of the first ones. */
    private static final int WRITES_THERE_AND_BACK = 15;

    private static EtcdProcess etcd;

    @BeforeAll
    static void start() {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    /** Ensures that a controller with fewer allowed writes is really killed. */
    @Test
    void restoreNeedsExpectedWrites(KubernetesApi api, TestNamespace namespace) throws InterruptedException {
        SetScene scene = pinned(api, namespace);

        assertThat(leadToItsEnd(scene, 1000, scene::othersWork)).hasValue(WRITES);

        assertCompleted(scene);
    }

    @Test
    void rollbackNeedsExpectedWrites(KubernetesApi api, TestNamespace namespace) throws InterruptedException {
        SetScene scene = pinned(api, namespace);

        assertThat(leadToItsEnd(scene, 1000, scene::othersWorkOnUnfitData)).hasValue(WRITES_THERE_AND_BACK);

        assertRolledBack(scene);
    }

    static List<Integer> writes() {
        return IntStream.range(0, WRITES).boxed().toList();
    }

    static List<Integer> someWrites() {
        return Sample.oneIn(5).of(writes());
    }

    static List<Integer> writesThereAndBack() {
        return IntStream.range(0, WRITES_THERE_AND_BACK).boxed().toList();
    }

    static List<Integer> someWritesThereAndBack() {
        return Sample.oneIn(5, 1).of(writesThereAndBack());
    }

    @ParameterizedTest
    @MethodSource("someWrites")
    void completesAfterSampledKills(int writes, KubernetesApi api, TestNamespace namespace)
            throws InterruptedException {
        SetScene scene = pinned(api, namespace);

        leadByTwoToItsEnd(scene, writes, scene::othersWork);

        assertCompleted(scene);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("writes")
    void completesAfterKillAtEachWrite(int writes, KubernetesApi api, TestNamespace namespace)
            throws InterruptedException {
        completesAfterSampledKills(writes, api, namespace);
    }

    @ParameterizedTest
    @MethodSource("someWritesThereAndBack")
    void rollsBackAfterSampledKills(int writes, KubernetesApi api, TestNamespace namespace)
            throws InterruptedException {
        SetScene scene = pinned(api, namespace);

        leadByTwoToItsEnd(scene, writes, scene::othersWorkOnUnfitData);

        assertRolledBack(scene);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("writesThereAndBack")
    void rollsBackAfterKillAtEachWrite(int writes, KubernetesApi api, TestNamespace namespace)
            throws InterruptedException {
        rollsBackAfterSampledKills(writes, api, namespace);
    }

    private static SetScene pinned(KubernetesApi api, TestNamespace namespace) {
        var scene = new SetScene(InstalledApi.complete(api, namespace), etcd);
        scene.pinned();
        return scene;
    }

    private static void leadByTwoToItsEnd(SetScene scene, int writes, Runnable others) throws InterruptedException {
        assertThat(leadToItsEnd(scene, writes, others))
                .as("writes of a controller that is to be killed after %d", writes)
                .isEmpty();
        assertThat(leadToItsEnd(scene, 1000, others)).isPresent();
    }

    /**
     * Runs one controller to the end and returns its number of writes, or empty if it was killed. Writes that only
     * report waiting for the API server depend on timing and are not counted.
     */
    private static OptionalInt leadToItsEnd(SetScene scene, int writes, Runnable others) throws InterruptedException {
        try (MortalClient mortal = scene.installed().mortal(writes);
                var watches = new PodWatches(mortal.client(), (namespace, name) -> {})) {
            Restoration controller = scene.controller(mortal.client(), watches);
            int waits = 0;
            String told = "";
            Instant end = Instant.now().plus(SOON);
            while (Instant.now().isBefore(end)) {
                try {
                    if (controller.advance(scene.restore()).isEmpty()) {
                        return OptionalInt.of(writes - mortal.left() - waits);
                    }
                } catch (RuntimeException e) {
                    if (MortalClient.isKilled(e)) {
                        return OptionalInt.empty();
                    }
                    throw e;
                }
                String now = String.valueOf(scene.status().message());
                if (now.contains("the API server reports") && !now.equals(told)) {
                    waits++;
                }
                told = now;
                others.run();
            }
            throw new AssertionError("not over after " + SOON + ": " + scene.status());
        }
    }

    private static void assertRolledBack(SetScene scene) {
        assertThat(scene.status().phase()).as("%s", scene.status()).isEqualTo(RestorePhase.ROLLED_BACK);
        assertThat(scene.status().terminal()).isTrue();
        assertThat(scene.status().message()).contains("the restored cluster is 1", "in service again");
        assertThat(scene.status().members())
                .singleElement()
                .satisfies(member -> assertThat(member.state()).isEqualTo("RolledBack"));
        assertThat(scene.lock()).isEmpty();
        assertThat(scene.installed()
                        .admin()
                        .resources(RestoreInjection.class)
                        .inNamespace(scene.installed().namespace())
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(scene.ticket()).isEmpty();
        assertThat(scene.pod())
                .hasValueSatisfying(pod -> assertThat(InjectedPod.isForWayBack(pod, SetScene.TOKEN))
                        .isTrue());
    }

    private static void assertCompleted(SetScene scene) {
        assertThat(scene.status().phase()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(scene.status().terminal()).isTrue();
        assertThat(scene.status().members()).singleElement().satisfies(member -> {
            assertThat(member.state()).isEqualTo("Proved");
            assertThat(member.archive()).isEqualTo("/var/lib/etcd/.rekindle/archive-x");
        });
        assertThat(scene.lock()).isEmpty();
        assertThat(scene.order()).isEmpty();
        assertThat(scene.ticket()).isEmpty();
        assertThat(scene.pod())
                .hasValueSatisfying(pod ->
                        assertThat(InjectedPod.bears(pod, SetScene.TOKEN)).isTrue());
    }
}
