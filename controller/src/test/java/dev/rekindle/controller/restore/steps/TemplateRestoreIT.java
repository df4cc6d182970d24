package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Template injection on an API server without mutating policies behaves like any restore and leaves the template
 * unchanged.
 */
@ApiServer(mutation = ApiServer.Mutation.UNKNOWN)
@Slow
class TemplateRestoreIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** Some controllers only report that the API server does not apply the injection yet. */
    private static final int MAX_CONTROLLERS = 100;

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private String declared;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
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
        fixture.pinnedByTemplate();

        runUntil(
                1000,
                fixture::simulate,
                () -> fixture.pod()
                        .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .isPresent());
        assertThat(fixture.set().getSpec().getTemplate().getSpec().getInitContainers())
                .extracting(Container::getName)
                .containsExactly(InjectedPod.LOCALIZE);
        runToEnd(1000, fixture::simulate);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
        assertThat(fixture.status().members())
                .singleElement()
                .satisfies(member -> assertThat(member.state()).isEqualTo("Proved"));
    }

    @Test
    void touchesNothingBeforeGateTakesEffect() throws InterruptedException {
        fixture.installed().removeGate();
        fixture.pinnedByTemplate();
        String before = fixture.pod().orElseThrow().getMetadata().getUid();
        try {
            runUntil(1000, () -> {}, () -> reason() == Reason.WAITING_FOR_POLICY);

            assertThat(fixture.status().message()).contains("nothing was touched yet", "instead of being rejected");
            assertThat(declared()).isEqualTo(declared);
            assertThat(fixture.pod().orElseThrow().getMetadata().getUid()).isEqualTo(before);
        } finally {
            fixture.installed().applyPolicies();
        }
    }

    @Test
    void rollsBackTheSameWay() throws InterruptedException {
        fixture.pinnedByTemplate();

        runToEnd(1000, fixture::simulateWithBadData);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
    }

    @Test
    void cleansUpIfCancelled() throws InterruptedException {
        fixture.pinnedByTemplate();
        runUntil(
                1000,
                fixture::ownerCreatesPod,
                () -> fixture.pod()
                        .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .isPresent());
        fixture.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.installed().namespace())
                .withName(SingleMemberFixture.RESTORE)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");

        runToEnd(1000, fixture::ownerCreatesPod);
        fixture.simulate();

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
    }

    /** For example an operator that keeps overwriting the object. */
    @Test
    void failsIfInitContainerIsRepeatedlyRemoved() throws InterruptedException {
        fixture.pinnedByTemplate();

        runToEnd(1000, () -> {
            fixture.ownerCreatesPod();
            fixture.installed().admin().resource(without(fixture.set())).update();
        });
        fixture.simulate();

        assertEnded(RestorePhase.FAILED, Reason.POD_SLIPPED_THROUGH);
        assertThat(fixture.status().message()).contains("removed restore-localize from the template");
    }

    @Test
    void resumesAfterKills() throws InterruptedException {
        fixture.pinnedByTemplate();

        runToEndWithKills(Sample.oneIn(5), 8, fixture::simulate);

        assertEnded(RestorePhase.COMPLETED, Reason.COMPLETED);
    }

    @Test
    void rollsBackAfterKills() throws InterruptedException {
        fixture.pinnedByTemplate();

        runToEndWithKills(Sample.oneIn(5, 1), 12, fixture::simulateWithBadData);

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
    private void runToEndWithKills(Sample sample, int fewest, Runnable others) throws InterruptedException {
        int killed = 0;
        while (killed < MAX_CONTROLLERS && !runUntil(writes(sample, killed), others, this::isOver)) {
            killed++;
        }
        assertThat(killed)
                .as("controllers killed, %s: %s", sample, fixture.status())
                .isBetween(fewest / sample.step(), MAX_CONTROLLERS - 1);
    }

    private void runToEnd(int writes, Runnable others) throws InterruptedException {
        runUntil(writes, others, this::isOver);
        assertThat(isOver()).as("%s", fixture.status()).isTrue();
    }

    /** Runs one controller until the condition holds or it is killed. Returns whether the condition holds. */
    private boolean runUntil(int writes, Runnable others, BooleanSupplier condition) throws InterruptedException {
        try (CrashingClient mortal = fixture.installed().mortal(writes);
                var watches = new PodWatches(mortal.client(), (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(mortal.client(), watches);
            Instant end = Instant.now().plus(SOON);
            while (!condition.getAsBoolean() && Instant.now().isBefore(end)) {
                controller.advance(fixture.restore());
                if (condition.getAsBoolean()) {
                    return true;
                }
                others.run();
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

    private void updateBy(String strategy) {
        fixture.installed()
                .admin()
                .resource(new StatefulSetBuilder(fixture.set())
                        .editSpec()
                        .withNewUpdateStrategy()
                        .withType(strategy)
                        .endUpdateStrategy()
                        .endSpec()
                        .build())
                .update();
        fixture.rolls(strategy.equals("RollingUpdate"));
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
        return Boolean.TRUE.equals(fixture.status().terminal());
    }

    private Reason reason() {
        return RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason();
    }

    private String declared() {
        return Serialization.asYaml(fixture.set().getSpec());
    }

    private void assertEnded(RestorePhase phase, Reason reason) {
        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(phase);
        assertThat(reason()).as("%s", fixture.status()).isEqualTo(reason);
        assertThat(fixture.lock()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
        assertThat(fixture.installed()
                        .admin()
                        .resources(RestoreInjection.class)
                        .inNamespace(fixture.installed().namespace())
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(declared()).isEqualTo(declared);
        assertThat(fixture.set().getMetadata().getManagedFields())
                .noneMatch(entry -> entry.getManager().equals("rekindle-restore"));
        assertThat(fixture.pod())
                .hasValueSatisfying(pod -> assertThat(InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .isFalse());
    }
}
