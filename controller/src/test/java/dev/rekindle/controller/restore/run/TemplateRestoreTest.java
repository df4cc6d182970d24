package dev.rekindle.controller.restore.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.MortalClient;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Template injection on an API server without mutating policies behaves like any restore and leaves the template
 * unchanged.
 */
@ApiServer(mutation = ApiServer.Mutation.UNKNOWN)
class TemplateRestoreTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** Some controllers only report that the API server does not apply the injection yet. */
    private static final int MOST_CONTROLLERS = 100;

    private EtcdProcess etcd;
    private SetScene scene;
    private String declared;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        scene = new SetScene(InstalledApi.complete(api, namespace), etcd);
        declared = declared();
    }

    @AfterEach
    void end() {
        etcd.close();
    }

    /** With {@code OnDelete}, the restore has to recreate the pods itself. */
    @ParameterizedTest
    @ValueSource(strings = {"RollingUpdate", "OnDelete"})
    void completesAndRecreatesPodsFromOriginalTemplate(String strategy) throws InterruptedException {
        updateBy(strategy);
        scene.pinnedByTemplate();

        leadUntil(
                1000,
                scene::othersWork,
                () -> scene.pod()
                        .filter(pod -> InjectedPod.bears(pod, SetScene.TOKEN))
                        .isPresent());
        assertThat(scene.set().getSpec().getTemplate().getSpec().getInitContainers())
                .extracting(Container::getName)
                .containsExactly(InjectedPod.LOCALIZE);
        leadToItsEnd(1000, scene::othersWork);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
        assertThat(scene.status().members())
                .singleElement()
                .satisfies(member -> assertThat(member.state()).isEqualTo("Proved"));
    }

    @Test
    void touchesNothingBeforeGateTakesEffect() throws InterruptedException {
        scene.installed().removeGate();
        scene.pinnedByTemplate();
        String before = scene.pod().orElseThrow().getMetadata().getUid();
        try {
            leadUntil(1000, () -> {}, () -> reason() == Reason.WAITING_FOR_POLICY);

            assertThat(scene.status().message()).contains("nothing was touched yet", "instead of being rejected");
            assertThat(declared()).isEqualTo(declared);
            assertThat(scene.pod().orElseThrow().getMetadata().getUid()).isEqualTo(before);
        } finally {
            scene.installed().applyPolicies();
        }
    }

    @Test
    void rollsBackTheSameWay() throws InterruptedException {
        scene.pinnedByTemplate();

        leadToItsEnd(1000, scene::othersWorkOnUnfitData);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
    }

    @Test
    void cleansUpIfCancelled() throws InterruptedException {
        scene.pinnedByTemplate();
        leadUntil(
                1000,
                scene::ownerMakesPod,
                () -> scene.pod()
                        .filter(pod -> InjectedPod.bears(pod, SetScene.TOKEN))
                        .isPresent());
        scene.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(scene.installed().namespace())
                .withName(SetScene.RESTORE)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");

        leadToItsEnd(1000, scene::ownerMakesPod);
        scene.othersWork();

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
    }

    /** For example an operator that keeps overwriting the object. */
    @Test
    void failsIfInitContainerIsRepeatedlyRemoved() throws InterruptedException {
        scene.pinnedByTemplate();

        leadToItsEnd(1000, () -> {
            scene.ownerMakesPod();
            scene.installed().admin().resource(without(scene.set())).update();
        });
        scene.othersWork();

        assertEnded(RestorePhase.FAILED, Reason.POD_SLIPPED_THROUGH);
        assertThat(scene.status().message()).contains("removed restore-localize from the template");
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
        scene.pinnedByTemplate();

        leadByManyToItsEnd(killed, 8, scene::othersWork);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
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
        scene.pinnedByTemplate();

        leadByManyToItsEnd(killed, 12, scene::othersWorkOnUnfitData);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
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
    private void leadByManyToItsEnd(Sample sample, int fewest, Runnable others) throws InterruptedException {
        int killed = 0;
        while (killed < MOST_CONTROLLERS && !leadUntil(writes(sample, killed), others, this::isOver)) {
            killed++;
        }
        assertThat(killed)
                .as("controllers killed, %s: %s", sample, scene.status())
                .isBetween(fewest / sample.step(), MOST_CONTROLLERS - 1);
    }

    private void leadToItsEnd(int writes, Runnable others) throws InterruptedException {
        leadUntil(writes, others, this::isOver);
        assertThat(isOver()).as("%s", scene.status()).isTrue();
    }

    /** Runs one controller until the condition holds or it is killed. Returns whether the condition holds. */
    private boolean leadUntil(int writes, Runnable others, BooleanSupplier condition) throws InterruptedException {
        try (MortalClient mortal = scene.installed().mortal(writes);
                var watches = new PodWatches(mortal.client(), (namespace, name) -> {})) {
            Restoration controller = scene.controller(mortal.client(), watches);
            Instant end = Instant.now().plus(SOON);
            while (!condition.getAsBoolean() && Instant.now().isBefore(end)) {
                controller.advance(scene.restore());
                if (condition.getAsBoolean()) {
                    return true;
                }
                others.run();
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

    private void updateBy(String strategy) {
        scene.installed()
                .admin()
                .resource(new StatefulSetBuilder(scene.set())
                        .editSpec()
                        .withNewUpdateStrategy()
                        .withType(strategy)
                        .endUpdateStrategy()
                        .endSpec()
                        .build())
                .update();
        scene.rolls(strategy.equals("RollingUpdate"));
        declared = declared();
    }

    private static StatefulSet without(StatefulSet set) {
        return new StatefulSetBuilder(set)
                .editSpec()
                .editTemplate()
                .editSpec()
                .withInitContainers()
                .withVolumes()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private boolean isOver() {
        return Boolean.TRUE.equals(scene.status().terminal());
    }

    private Reason reason() {
        return StatusDraft.of(scene.restore(), Clock.systemUTC()).reason();
    }

    private String declared() {
        return Serialization.asYaml(scene.set().getSpec());
    }

    private void assertEnded(RestorePhase phase, Reason reason) {
        assertThat(scene.status().phase()).as("%s", scene.status()).isEqualTo(phase);
        assertThat(reason()).as("%s", scene.status()).isEqualTo(reason);
        assertThat(scene.lock()).isEmpty();
        assertThat(scene.ticket()).isEmpty();
        assertThat(scene.installed()
                        .admin()
                        .resources(RestoreInjection.class)
                        .inNamespace(scene.installed().namespace())
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(declared()).isEqualTo(declared);
        assertThat(scene.set().getMetadata().getManagedFields())
                .noneMatch(entry -> entry.getManager().equals("rekindle-restore"));
        assertThat(scene.pod())
                .hasValueSatisfying(pod ->
                        assertThat(InjectedPod.bears(pod, SetScene.TOKEN)).isFalse());
    }
}
