package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An in-place restore does not stop a running etcd before a trial pod has read the snapshot on the member's node. */
@ApiServer
class TrialIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private PodWatches watches;
    private String old;

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd).runsOnNode();
        fixture.pinned();
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
        old = fixture.pod().orElseThrow().getMetadata().getUid();
    }

    @AfterEach
    void end() {
        watches.close();
        etcd.close();
    }

    @Test
    void runsTrialOnMemberNodeBeforeDeletingOldPod() throws InterruptedException {
        advance(Duration.ZERO);

        assertThat(fixture.node().trials()).singleElement().satisfies(TrialIT::assertThatItRunsWhereTheMemberDoes);
        assertThat(fixture.ticket()).isPresent();
        assertThat(fixture.injection()).isEmpty();
        assertThatNothingWasTouched();

        advanceUntil("it to complete", () -> {
            fixture.simulate();
            return fixture.status().phase() == RestorePhase.COMPLETED;
        });
        assertThat(fixture.node().trials()).isEmpty();
        assertThat(fixture.pod().orElseThrow().getMetadata().getUid()).isNotEqualTo(old);
    }

    private static void assertThatItRunsWhereTheMemberDoes(Pod pod) {
        assertThat(pod.getSpec()
                        .getAffinity()
                        .getNodeAffinity()
                        .getRequiredDuringSchedulingIgnoredDuringExecution()
                        .getNodeSelectorTerms())
                .singleElement()
                .satisfies(term -> assertThat(term.getMatchFields())
                        .singleElement()
                        .satisfies(field -> assertThat(field.getValues()).containsExactly(SimulatedNode.NAME)));
        assertThat(pod.getMetadata().getLabels()).containsOnlyKeys("app.kubernetes.io/name");
    }

    @Test
    void failsWithoutTouchingClusterIfImagePullFails() throws InterruptedException {
        advance(Duration.ZERO);
        fixture.node().trialsShow("{waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image: 401'}}");
        advance(Duration.ofSeconds(50));
        assertThat(fixture.status().terminal()).isNull();

        advance(Duration.ofSeconds(61));

        assertThatItEnded(RestorePhase.FAILED, Reason.IMAGE_PULL_FAILED);
        assertThat(fixture.status().message())
                .contains("on node node-1, where etcd-0 runs", "401", "edit serviceaccount default", "was not touched");
    }

    @Test
    void failsAtOnceWithProgramMessage() throws InterruptedException {
        advance(Duration.ZERO);
        fixture.node()
                .trialsShow(
                        "{terminated: {exitCode: 10, reason: Error, message: '{\"reason\":\"DownloadFailed\",\"message\":\"no route\"}'}}");

        advance(Duration.ofSeconds(1));

        assertThatItEnded(RestorePhase.FAILED, Reason.DOWNLOAD_FAILED);
        assertThat(fixture.status().message()).contains("no route", "label app.kubernetes.io/name=rekindle-trial");
    }

    @Test
    void failsIfTrialIsUnschedulable() throws InterruptedException {
        advance(Duration.ofSeconds(110));
        assertThat(fixture.status().terminal()).isNull();

        advance(Duration.ofSeconds(121));

        assertThatItEnded(RestorePhase.FAILED, Reason.POD_UNSCHEDULABLE);
    }

    @Test
    void waitsForASlowPull() throws InterruptedException {
        advance(Duration.ZERO);
        fixture.node().trialsShow("{waiting: {reason: ContainerCreating}}");

        advance(Duration.ofMinutes(20));

        assertThat(fixture.status().terminal()).isNull();
        assertThat(fixture.status().message()).contains("nothing was touched yet", "its image is being pulled");
        assertThatNothingWasTouched();
    }

    @Test
    void endsTrialOnCancel() throws InterruptedException {
        advance(Duration.ZERO);
        fixture.installed()
                .admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.installed().namespace())
                .withName(SingleMemberFixture.RESTORE)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");

        advance(Duration.ofSeconds(1));

        assertThatItEnded(RestorePhase.CANCELLED, Reason.CANCELLED);
    }

    @Test
    void endsAtTheDeadline() throws InterruptedException {
        advance(Duration.ZERO);
        fixture.node().trialsShow("{running: {}}");

        advance(Duration.ofMinutes(31));

        assertThatItEnded(RestorePhase.FAILED, Reason.DEADLINE_EXCEEDED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "phase: Running",
                "phase: Pending\npodIP: 127.0.0.1",
                "phase: Running\npodIP: 127.0.0.1\nconditions: [{type: Ready, status: 'False'}, {type: ContainersReady, status: 'True'}]"
            })
    void skipsTrialIfNoMemberRuns(String status) throws InterruptedException {
        fixture.node().writeStatus(fixture.pod().orElseThrow(), status);

        advance(Duration.ZERO);

        assertThat(fixture.injection()).isPresent();
        assertThat(fixture.node().trials()).isEmpty();
        assertThat(warnings(fixture.status())).isEmpty();
    }

    @Test
    void warnsIfNoImagesAreConfigured() throws InterruptedException {
        fixture.images(Optional.empty());

        advance(Duration.ZERO);

        assertThat(fixture.injection()).isPresent();
        assertThat(warnings(fixture.status()))
                .singleElement()
                .asString()
                .contains("without a successful trial", "REKINDLE_LOCALIZE_IMAGE");
    }

    /** The policy of an older release does this, as does one with other images than the Deployment's. */
    @Test
    void warnsIfOwnPolicyRejectsPod() throws InterruptedException {
        fixture.images(Optional.of(new LocalizeImages("other/localize:1", "other/localize:1-root")));

        advance(Duration.ZERO);

        assertThat(fixture.injection()).isPresent();
        assertThat(warnings(fixture.status())).singleElement().asString().contains("config/policy", "other/localize:1");
    }

    @Core
    @Test
    void failsIfThirdPartyRejectsPod() throws InterruptedException {
        fixture.installed()
                .admin()
                .resource("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: full, namespace: %s}
                spec: {hard: {pods: "1"}}
                """.formatted(fixture.installed().namespace()))
                .create();
        fixture.installed()
                .admin()
                .resource("""
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: full, namespace: %s}
                spec: {hard: {pods: "1"}}
                status: {hard: {pods: "1"}, used: {pods: "1"}}
                """.formatted(fixture.installed().namespace()))
                .updateStatus();

        advanceUntil("it to be over", () -> Boolean.TRUE.equals(fixture.status().terminal()));

        assertThatItEnded(RestorePhase.FAILED, Reason.WAITING_FOR_PODS);
        assertThat(fixture.status().message()).contains("exceeded quota: full");
    }

    /** An older release started the restore. */
    @Test
    void skipsTrialIfInjectionExists() throws ProblemException, InterruptedException {
        EtcdRestore restore = fixture.restore();
        var run = new RestoreContext(
                restore, fixture.observe(restore), RestoreStatusDraft.of(restore, Clock.systemUTC()));
        new RestoreInjections(fixture.installed().controller()).ensure(restore, RestoreInjections.forAllPods(run));

        advanceUntil(
                "the old pod to go",
                () -> fixture.pod().orElseThrow().getMetadata().getDeletionTimestamp() != null);

        assertThat(fixture.node().trials()).isEmpty();
    }

    /** Lock, ticket, trial pod, its deletion, injection, and the status writes in between. */
    @Slow
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void resumesAfterControllerIsKilled(int writes) throws InterruptedException {
        try (CrashingClient mortal = fixture.installed().mortal(writes);
                var itsWatches = new PodWatches(mortal.client(), (namespace, name) -> {})) {
            RestoreStateMachine first = fixture.controller(mortal.client(), itsWatches);
            Await.until("the first controller to be killed", SOON, () -> {
                try {
                    first.advance(fixture.restore());
                    assertNoInjectionDuringTrial();
                    fixture.simulate();
                    return false;
                } catch (RuntimeException e) {
                    if (CrashingClient.isKilled(e)) {
                        return true;
                    }
                    throw e;
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            });
        }

        advanceUntil("it to complete", () -> {
            assertNoInjectionDuringTrial();
            fixture.simulate();
            return fixture.status().phase() == RestorePhase.COMPLETED;
        });
        assertThat(fixture.node().trials()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
    }

    static List<String> warnings(EtcdRestoreStatus status) {
        return Objects.requireNonNull(status.preflight()).warnings();
    }

    /** Reconciles once, with the clock advanced by {@code later}. */
    private void advance(Duration later) throws InterruptedException {
        fixture.controller(fixture.installed().controller(), watches, Clock.offset(Clock.systemUTC(), later))
                .advance(fixture.restore());
    }

    private void advanceUntil(String what, BooleanSupplier condition) {
        Await.until(
                what,
                SOON,
                () -> {
                    try {
                        advance(Duration.ZERO);
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                    return condition.getAsBoolean();
                },
                () -> "; last seen: " + fixture.status());
    }

    /** Otherwise a member's pod that happened to be recreated would be restored. */
    private void assertNoInjectionDuringTrial() {
        assertThat(fixture.injection().isPresent() && !fixture.node().trials().isEmpty())
                .isFalse();
    }

    private void assertThatNothingWasTouched() {
        assertThat(fixture.pod()).hasValueSatisfying(pod -> {
            assertThat(pod.getMetadata().getUid()).isEqualTo(old);
            assertThat(pod.getMetadata().getDeletionTimestamp()).isNull();
        });
    }

    private void assertThatItEnded(RestorePhase phase, Reason reason) {
        assertThat(fixture.status().terminal()).as("%s", fixture.status()).isTrue();
        assertThat(fixture.status().phase()).isEqualTo(phase);
        assertThat(RestoreStatusDraft.of(fixture.restore(), Clock.systemUTC()).reason())
                .isEqualTo(reason);
        assertThatNothingWasTouched();
        assertThat(fixture.node().trials()).isEmpty();
        assertThat(fixture.injection()).isEmpty();
        assertThat(fixture.ticket()).isEmpty();
        assertThat(fixture.lock()).isEmpty();
    }
}
