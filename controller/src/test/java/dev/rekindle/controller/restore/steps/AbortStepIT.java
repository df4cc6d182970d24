package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An aborted restore cleans up and reports the state of its target. */
@ApiServer
class AbortStepIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private PodWatches watches;
    private RestoreStateMachine controller;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        fixture.pinned();
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
        controller = fixture.controller(fixture.installed().controller(), watches);
    }

    @AfterEach
    void end() {
        watches.close();
        etcd.close();
    }

    @Test
    void touchesNothingIfCancelledBeforeLocking() {
        String before = fixture.pod().orElseThrow().getMetadata().getUid();
        cancel();

        advanceUntilOver();

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
        assertThat(fixture.status().message()).contains("was not touched");
        assertThat(fixture.pod().orElseThrow().getMetadata().getUid()).isEqualTo(before);
    }

    @Test
    void recreatesOldPodsIfCancelledBeforeAnyMemberIsRestored() {
        advanceUntil("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return isInjected();
        });
        cancel();

        advanceUntilOver();

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
        assertThat(fixture.status().message()).contains("no pod reported a change", "old data comes back");
        fixture.ownerCreatesPod();
        assertThat(isInjected()).isFalse();
    }

    @Test
    void keepsRestoredMembersAndNamesArchivesOnCancel() {
        advanceUntil("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return isInjected();
        });
        String restored = fixture.pod().orElseThrow().getMetadata().getUid();
        etcd.stop();
        fixture.kubeletRuns(0, "{\"reason\":\"Restored\",\"message\":\"done\",\"archived\":\"/data/archive-x\"}");
        advanceUntil(
                "it to boot",
                () -> fixture.status().members().stream().anyMatch(member -> "Booting".equals(member.state())));
        cancel();

        advanceUntilOver();

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
        assertThat(fixture.status().message()).contains("etcd-0 of 1 members", "/data/archive-x");
        assertThat(fixture.pod().orElseThrow().getMetadata().getUid()).isEqualTo(restored);
    }

    @Test
    void failsAtOnceOnBadSnapshotAndRecreatesOldPods() {
        advanceUntil("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return isInjected();
        });
        fixture.kubeletRuns(
                20,
                "{\"reason\":\"HashKvMismatch\",\"message\":\"the keys differ\",\"expected\":\"1\",\"found\":\"2\"}");

        advanceUntilOver();

        assertEnded(RestorePhase.FAILED, Reason.HASH_KV_MISMATCH);
        assertThat(fixture.status().message())
                .contains("etcd-0: the keys differ; expected 1; found 2", "no pod reported a change");
        assertThat(fixture.status().members())
                .singleElement()
                .satisfies(member -> assertThat(member.reason()).isEqualTo("HashKvMismatch"));
        fixture.ownerCreatesPod();
        assertThat(isInjected()).isFalse();
    }

    @Test
    void namesEachDigestOnce() {
        advanceUntil("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return isInjected();
        });

        fixture.kubeletRuns(20, """
                {"reason":"DigestMismatch","message":"SHA-256 expected aa11, found bb22; it is damaged","expected":"aa11","found":"bb22"}""");
        advanceUntilOver();

        assertThat(fixture.status().message()).containsOnlyOnce("aa11").containsOnlyOnce("bb22");
    }

    @Test
    void continuesAfterRetryableFailure() {
        advanceUntil("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return isInjected();
        });
        fixture.kubeletRuns(10, "{\"reason\":\"NoSpace\",\"message\":\"the volume is too small\"}");

        advanceUntil("the reason to be told", () -> reason() == Reason.NO_SPACE);

        assertThat(fixture.status().terminal()).isNull();
        assertThat(fixture.status().members())
                .singleElement()
                .satisfies(member -> assertThat(member.reason()).isEqualTo("NoSpace"));
        advanceUntil("it to complete", () -> {
            fixture.simulate();
            return fixture.status().phase() == RestorePhase.COMPLETED;
        });
    }

    @Test
    void rejectsMemberOfAnotherCluster() {
        advanceUntil("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return isInjected();
        });
        fixture.kubeletRuns(0, "{\"reason\":\"Restored\",\"message\":\"done\",\"clusterId\":\"1\"}");

        advanceUntilOver();

        assertEnded(RestorePhase.FAILED, Reason.PROOF_FAILED);
        assertThat(fixture.status().message()).contains("is a member of cluster " + fixture.clusterId());
    }

    @Test
    void cleansUpIfDeletedMidway() {
        fixture.installed().admin().resource(fixture.restore()).edit(restore -> {
            restore.getMetadata().getFinalizers().add("rekindle.dev/restore");
            return restore;
        });
        advanceUntil("its pod to be injected", () -> {
            fixture.ownerCreatesPod();
            return isInjected();
        });
        fixture.installed().admin().resource(fixture.restore()).delete();

        advanceUntilOver();

        assertEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
        fixture.ownerCreatesPod();
        assertThat(isInjected()).isFalse();
    }

    private void cancel() {
        fixture.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.installed().namespace())
                .withName(SingleMemberFixture.RESTORE)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
    }

    private void advanceUntilOver() {
        advanceUntil("it to be over", () -> Boolean.TRUE.equals(fixture.status().terminal()));
    }

    private void advanceUntil(String what, BooleanSupplier condition) {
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

    private boolean isInjected() {
        return fixture.pod()
                .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                .isPresent();
    }

    private Reason reason() {
        return RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason();
    }

    private void assertEnded(RestorePhase phase, Reason reason) {
        assertThat(fixture.status().phase()).isEqualTo(phase);
        assertThat(reason()).isEqualTo(reason);
        assertThat(fixture.status().completionTime()).isNotNull();
        assertThat(fixture.lock()).isEmpty();
        assertThat(fixture.injection()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
    }
}
