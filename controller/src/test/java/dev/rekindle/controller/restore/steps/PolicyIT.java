package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restore on an API server that injects unreliably or not at all. */
@ApiServer
@Slow
class PolicyIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private EtcdProcess etcd;
    private InstalledApi installed;
    private SingleMemberFixture fixture;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        installed = InstalledApi.complete(api, namespace);
        fixture = new SingleMemberFixture(installed, etcd);
        fixture.pinned();
    }

    /** Other classes use the same API server. */
    @AfterEach
    void end() {
        installed.applyPolicies();
        etcd.close();
    }

    @Test
    void touchesNoPodBeforePolicyTakesEffect() throws InterruptedException {
        installed.removePolicies();
        String before = uid(fixture.pod().orElseThrow());
        try (var watches = new PodWatches(installed.controller(), (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(installed.controller(), watches);
            advanceUntil(controller, "to wait for the policy", () -> reason().equals(Reason.WAITING_FOR_POLICY));

            assertThat(uid(fixture.pod().orElseThrow())).isEqualTo(before);
            assertThat(fixture.status().attempts()).isNull();
            assertThat(fixture.status().message()).contains("nothing was touched yet", "restore-localize");

            installed.applyPolicies();
            advanceUntil(controller, "to complete", () -> {
                fixture.simulate();
                return fixture.status().phase() == RestorePhase.COMPLETED;
            });
        }
    }

    @Test
    void deletesUninjectedPodsAndEventuallyFails() throws InterruptedException {
        try (var watches = new PodWatches(installed.controller(), (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(installed.controller(), watches);
            advanceUntil(
                    controller,
                    "to call pods",
                    () -> Integer.valueOf(1).equals(fixture.status().attempts()));
            installed.removePolicies();

            Await.until("a pod to come without the init container, and to be deleted", SOON, () -> {
                fixture.ownerCreatesPod();
                return fixture.pod()
                        .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .isEmpty();
            });
            advanceUntil(controller, "to give up", () -> {
                fixture.ownerCreatesPod();
                return Boolean.TRUE.equals(fixture.status().terminal());
            });

            assertThat(fixture.status().phase()).isEqualTo(RestorePhase.FAILED);
            assertThat(reason()).isEqualTo(Reason.POD_SLIPPED_THROUGH);
            assertThat(fixture.status().attempts()).isGreaterThan(5);
            assertThat(fixture.lock()).isEmpty();
            assertThat(fixture.injection()).isEmpty();
        }
    }

    /** The restore is not reconciled here, so only the watch can delete the pod. */
    @Test
    void deletesUninjectedPodBetweenReconciles() throws InterruptedException {
        try (var watches = new PodWatches(installed.controller(), (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(installed.controller(), watches);
            advanceUntil(
                    controller,
                    "to call pods",
                    () -> Integer.valueOf(1).equals(fixture.status().attempts()));
            controller.advance(fixture.restore());
            installed.removePolicies();
            fixture.pod().ifPresent(pod -> installed.admin().resource(pod).delete());

            Await.until("a pod without the init container", SOON, () -> {
                fixture.ownerCreatesPod();
                return fixture.pod()
                        .map(pod -> !InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .orElse(true);
            });
            Await.until("it to be deleted", SOON, () -> fixture.pod().isEmpty());
        }
    }

    private void advanceUntil(RestoreStateMachine controller, String what, BooleanSupplier condition) {
        Await.until(
                what,
                SOON,
                () -> {
                    try {
                        controller.advance(fixture.restore());
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                    return condition.getAsBoolean();
                },
                () -> "; last seen: " + fixture.status());
    }

    private Reason reason() {
        return RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason();
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }
}
