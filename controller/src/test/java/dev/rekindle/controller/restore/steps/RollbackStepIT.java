package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.RestoreInjection;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.rollback.RollbackPolicy;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An in-place restore that fails verification is rolled back, unless the spec disables that. */
@ApiServer
@Slow
class RollbackStepIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private PodWatches watches;
    private RestoreStateMachine controller;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
        controller = fixture.controller(fixture.installed().controller(), watches);
    }

    @AfterEach
    void end() {
        watches.close();
        etcd.close();
    }

    @Test
    void servesOldDataAgain() {
        fixture.pinned();

        advanceUntilOver(fixture::simulateWithBadData);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
        assertThat(fixture.status().message())
                .contains(
                        "the restored cluster is 1",
                        "the old data is in service again, in cluster " + fixture.clusterId());
        assertThat(fixture.status().conditions())
                .filteredOn(condition -> condition.status() == ConditionStatus.TRUE)
                .extracting(Condition::type)
                .containsExactly(Condition.STALLED);
        assertThat(fixture.status().members()).singleElement().satisfies(member -> {
            assertThat(member.state()).isEqualTo("RolledBack");
            assertThat(member.message()).contains("/data/rolled-back-x");
            assertThat(member.archive()).isNull();
        });
        assertThat(isRollbackPod()).isTrue();
        // The API server sees the injection's deletion with a delay.
        Await.pollSlowly("a pod that is its owner's alone", SOON, () -> {
            fixture.pod()
                    .ifPresent(pod -> fixture.installed().admin().resource(pod).delete());
            fixture.ownerCreatesPod();
            return fixture.pod()
                    .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                    .isEmpty();
        });
    }

    /** An etcd over its quota rejects writes but still counts as serving. */
    @Test
    void rollsBackEtcdOverQuota() {
        etcd.api().maintenance().raiseNoSpace(etcd.api().maintenance().status().memberId());
        assertThatThrownBy(() -> etcd.api().put("key", "value")).hasMessageContaining("space exceeded");
        fixture.pinned();

        advanceUntilOver(fixture::simulateWithBadData);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
        assertThat(etcd.api().maintenance().alarms()).hasSize(1);
    }

    @Test
    void admitsOnlyRollbackPods() {
        fixture.pinned();
        advanceUntil(
                "a pod to restore",
                fixture::simulateWithBadData,
                () -> fixture.pod()
                        .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .isPresent());
        Pod restored = fixture.pod().orElseThrow();

        advanceUntil("it to turn back", () -> {}, this::isRollingBack);

        assertThat(fixture.ticket()).isEmpty();
        assertThat(fixture.injection()).isEmpty();
        assertThat(rollbackInjection())
                .singleElement()
                .satisfies(order -> assertThat(order.getSpec().roles())
                        .allSatisfy(each -> assertThat(each.role()).hasToString("ROLLBACK")));
        assertThat(fixture.lock()).isPresent();
        advanceUntil(
                "its pod to be recreated",
                fixture::ownerCreatesPod,
                () -> fixture.pod()
                        .filter(pod -> !uid(pod).equals(uid(restored)))
                        .isPresent());
        assertThat(isRollbackPod()).isTrue();
    }

    @Test
    void changesNothingIfRollbackIsDisabled() {
        fixture.pinnedWithoutRollback();

        advanceUntilOver(fixture::simulateWithBadData);

        assertEnded(RestorePhase.FAILED, Reason.PROOF_FAILED);
        assertThat(fixture.status().message()).contains("/data/archive-x", "to roll back");
        assertThat(isRollbackPod()).isFalse();
    }

    @Test
    void continuesIfCancelledMidway() {
        fixture.pinned();
        advanceUntil("it to turn back", fixture::simulateWithBadData, this::isRollingBack);
        fixture.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.installed().namespace())
                .withName(SingleMemberFixture.RESTORE)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");

        advanceUntilOver(fixture::simulateWithBadData);

        assertEnded(RestorePhase.ROLLED_BACK, Reason.PROOF_FAILED);
    }

    @Test
    void reportsMemberWhoseRollbackFails() {
        fixture.pinned();
        advanceUntil("it to turn back", fixture::simulateWithBadData, this::isRollingBack);

        advanceUntilOver(() -> {
            fixture.ownerCreatesPod();
            if (isRollbackPod()) {
                fixture.kubeletRuns(
                        30, "{\"reason\":\"TargetNotEmpty\",\"message\":\"had no member before the restore\"}");
            }
        });

        assertEnded(RestorePhase.FAILED, Reason.PROOF_FAILED);
        assertThat(fixture.status().message())
                .contains("the restored cluster is 1", "etcd-0 refused: had no member before the restore", "no quorum");
        assertThat(fixture.status().members())
                .singleElement()
                .satisfies(member -> assertThat(member.reason()).isEqualTo("TargetNotEmpty"));
    }

    @Test
    void reportsWhatItWaitsFor() {
        fixture.pinned();
        advanceUntil("it to turn back", fixture::simulateWithBadData, this::isRollingBack);

        advanceUntil("it to wait for its pod", fixture::ownerCreatesPod, this::isRollbackPod);
        advance();

        assertThat(fixture.status().phase()).isEqualTo(RestorePhase.ROLLING_BACK);
        assertThat(fixture.status().message())
                .contains("the restored cluster is 1", "Rolling back: etcd-0 is created, waiting to start");
        assertThat(fixture.status().terminal()).isNull();
    }

    @Core
    @Test
    void doesNotRollBackVerifiedMembers() {
        EtcdRestore restore = fixture.pinned();
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, Clock.systemUTC());
        draft.transition(RestorePhase.FAILED, Reason.DEADLINE_EXCEEDED, "it took too long");

        draft.status().members(List.of(member(MemberState.BOOTING)));
        boolean before = RollbackPolicy.isDue(new RestoreContext(restore, fixture.observe(restore), draft));
        draft.status().members(List.of(member(MemberState.PROVED)));
        boolean after = RollbackPolicy.isDue(new RestoreContext(restore, fixture.observe(restore), draft));

        assertThat(before).isTrue();
        assertThat(after).isFalse();
    }

    /** After the deadline, a download that may take hours is not awaited. */
    @Test
    void rollsBackAtOnceWhileInitContainerRuns() {
        EtcdRestore restore = fixture.pinned();
        advanceUntil(
                "a pod to restore",
                fixture::ownerCreatesPod,
                () -> fixture.pod()
                        .filter(pod -> InjectedPod.hasToken(pod, SingleMemberFixture.TOKEN))
                        .isPresent());
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, Clock.systemUTC());
        draft.transition(RestorePhase.FAILED, Reason.DEADLINE_EXCEEDED, "it took too long");

        boolean before = RollbackPolicy.isDue(new RestoreContext(restore, fixture.observe(restore), draft));
        fixture.installed()
                .admin()
                .resource(new PodBuilder(fixture.pod().orElseThrow())
                        .withNewStatus()
                        .addNewInitContainerStatus()
                        .withName(InjectedPod.LOCALIZE)
                        .withImage("any")
                        .withImageID("any")
                        .withReady(false)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewRunning()
                        .endRunning()
                        .endState()
                        .endInitContainerStatus()
                        .endStatus()
                        .build())
                .updateStatus();
        boolean running = RollbackPolicy.isDue(new RestoreContext(restore, fixture.observe(restore), draft));

        assertThat(before).isFalse();
        assertThat(running).isTrue();
    }

    private static RestoredMember member(MemberState state) {
        return new RestoredMember(
                SingleMemberFixture.POD,
                Role.MEMBER,
                state.toString(),
                null,
                null,
                null,
                null,
                null,
                "/data/archive-x");
    }

    private boolean isRollingBack() {
        return fixture.status().phase() == RestorePhase.ROLLING_BACK;
    }

    private boolean isRollbackPod() {
        return fixture.pod()
                .filter(pod -> InjectedPod.isRollbackPod(pod, SingleMemberFixture.TOKEN))
                .isPresent();
    }

    private List<RestoreInjection> rollbackInjection() {
        return fixture.installed()
                .admin()
                .resources(RestoreInjection.class)
                .inNamespace(fixture.installed().namespace())
                .list()
                .getItems();
    }

    private void advanceUntilOver(Runnable others) {
        advanceUntil(
                "it to be over",
                others,
                () -> Boolean.TRUE.equals(fixture.status().terminal()));
    }

    private void advanceUntil(String what, Runnable others, BooleanSupplier condition) {
        Await.until(
                what,
                SOON,
                () -> {
                    if (condition.getAsBoolean()) {
                        return true;
                    }
                    advance();
                    if (condition.getAsBoolean()) {
                        return true;
                    }
                    others.run();
                    return condition.getAsBoolean();
                },
                () -> "; last seen: " + fixture.status());
    }

    private void advance() {
        try {
            controller.advance(fixture.restore());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    private void assertEnded(RestorePhase phase, Reason reason) {
        assertThat(fixture.status().phase()).as("%s", fixture.status()).isEqualTo(phase);
        assertThat(RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason())
                .isEqualTo(reason);
        assertThat(fixture.status().completionTime()).isNotNull();
        assertThat(fixture.lock()).isEmpty();
        assertThat(rollbackInjection()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
    }
}
