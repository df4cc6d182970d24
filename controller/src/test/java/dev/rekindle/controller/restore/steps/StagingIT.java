package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.StagingReport;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.CrashingClient;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The snapshot is staged beside the running etcd if that is possible, and an unused copy is deleted. */
@ApiServer
class StagingIT {
    private static final String STAGE = "Stage --ticket-dir";
    private static final String UNSTAGE = "Unstage --staged-dir";
    private static final String READ = "Trial --ticket-dir";

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private PodWatches watches;
    private Clock clock = Clock.systemUTC();

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        fixture.pinned();
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
    }

    @AfterEach
    void end() {
        watches.close();
        etcd.close();
    }

    @Test
    void needsOnePodThatSeesOnlyItsDirectory() {
        fixture.runsOnNodeWithClaim(false, spec -> {
            spec.getContainers().getFirst().getVolumeMounts().getFirst().setSubPath("prod");
            spec.setSecurityContext(Serialization.unmarshal(
                    "runAsUser: 1\nfsGroup: 2\nseLinuxOptions: {level: 's0:c1'}", PodSecurityContext.class));
        });
        reconcile();

        assertThat(fixture.node().tasks()).containsExactly(STAGE);
        PodSpec pod = fixture.node().trials().getFirst().getSpec();
        assertThat(pod.getSecurityContext().getSupplementalGroups()).containsExactly(2L);
        assertThat(pod.getContainers()
                        .getFirst()
                        .getSecurityContext()
                        .getSeLinuxOptions()
                        .getLevel())
                .isEqualTo("s0:c1");
        assertThat(pod.getContainers().getFirst().getVolumeMounts().getFirst().getSubPath())
                .isEqualTo("prod/.rekindle-staged");
        assertThat(fixture.injection()).isEmpty();

        show(SimulatedNode.PASSED);
        assertThat(fixture.injection()).isPresent();
        assertThat(report().state()).isEqualTo("Staged");

        Await.until("it to complete", Duration.ofMinutes(3), () -> {
            fixture.simulate();
            reconcile();
            return fixture.status().phase() == RestorePhase.COMPLETED;
        });
        assertRemoved();
    }

    @Core
    @Test
    void damagedSnapshotStopsNothing() {
        startStaging();

        show("{terminated: {exitCode: 20, message: '{\"message\":\"a bit is flipped\"}'}}");

        assertThat(fixture.status().phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(fixture.status().message()).contains("a bit is flipped", "was not touched");
        assertThat(fixture.node().trials()).isEmpty();
    }

    @Slow
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{waiting: {reason: ContainerCreating}}",
                "{waiting: {reason: CreateContainerConfigError}}",
                "{terminated: {exitCode: 137}}"
            })
    void fallsBackIfPodHangsOrDies(String state) {
        startStaging();
        clock = Clock.offset(clock, Duration.ofSeconds(61));

        show(state);

        assertThat(report().state()).isEqualTo("Abandoned");
        assertFallsBack();
    }

    /** The policy refuses a directory below {@code member}, as an earlier one refuses every staging pod. */
    @ParameterizedTest
    @ValueSource(strings = {"subPathExpr", "SELinux", "controller-dry-run"})
    void fallsBackIfPodIsNotPossible(String why) {
        fixture.runsOnNodeWithClaim(false, spec -> {
            VolumeMount mount =
                    spec.getContainers().getFirst().getVolumeMounts().getFirst();
            switch (why) {
                case "subPathExpr" -> mount.setSubPathExpr("$(POD)");
                case "SELinux" ->
                    spec.setSecurityContext(
                            Serialization.unmarshal("seLinuxOptions: {type: spc_t}", PodSecurityContext.class));
                default -> mount.setSubPath("member");
            }
        });

        reconcile();

        assertThat(report().message()).contains(why);
        assertFallsBack();
    }

    /** The controller dies after each write from the cancel on. */
    @Core
    @Test
    void removesCopyAfterCancel() {
        startStaging();
        cancel();
        var seen = new ArrayList<String>();

        Await.until("the copy to be removed", Duration.ofMinutes(3), () -> {
            // The last round deletes the pod and then records that.
            try (CrashingClient mortal = fixture.installed().mortal(seen.contains(UNSTAGE) ? 2 : 1)) {
                reconcile(mortal.client(), SingleMemberFixture.RESTORE);
            } catch (RuntimeException e) {
                assertThat(CrashingClient.isKilled(e)).as("%s", e).isTrue();
            }
            seen.addAll(fixture.node().tasks());
            fixture.node().runsTrials();
            return report().state().equals("Removed");
        });

        assertThat(seen).contains(UNSTAGE);
        assertRemoved();
    }

    @Test
    void namesClaimAndDirectoryIfRemovalHangs() {
        startStaging();
        clock = Clock.offset(clock, Duration.ofMinutes(31));
        reconcile();
        reconcile();
        assertThat(fixture.node().tasks()).containsExactly(UNSTAGE);

        clock = Clock.offset(clock, Duration.ofMinutes(3));
        show("{waiting: {reason: ContainerCreating}}");

        assertThat(report().state()).isEqualTo("NotRemoved");
        assertThat(TrialIT.warnings(fixture.status()))
                .singleElement()
                .asString()
                .contains(".rekindle-staged on PersistentVolumeClaim/data-etcd-0");
        assertThat(fixture.node().trials()).isEmpty();
    }

    @Test
    void leavesDirectoryToLaterRestore() {
        startStaging();
        cancel();
        reconcile();
        fixture.pinned("later", "later-etcd", "30m");
        reconcileLater();

        show(SimulatedNode.PASSED);
        assertThat(fixture.node().tasks()).containsExactly(STAGE);
        reconcileLater();
        reconcile();

        assertRemoved();
    }

    @Test
    void laterRestoreWaitsForRemoval() {
        startStaging();
        cancel();
        reconcile();
        reconcile();
        fixture.pinned("later", "later-etcd", "30m");

        reconcileLater();
        assertThat(fixture.node().tasks()).containsExactly(UNSTAGE);
        show(SimulatedNode.PASSED);
        reconcileLater();

        assertThat(fixture.node().tasks()).containsExactly(STAGE);
    }

    private void assertFallsBack() {
        assertThat(fixture.node().tasks()).contains(READ);
        show(SimulatedNode.PASSED);
        assertThat(fixture.injection()).isEmpty();
        show(SimulatedNode.PASSED);
        assertThat(fixture.injection()).isPresent();
        assertThat(TrialIT.warnings(fixture.status())).isEmpty();
    }

    private void assertRemoved() {
        assertThat(report().state()).isEqualTo("Removed");
        assertThat(fixture.node().trials()).isEmpty();
        assertThat(TrialIT.warnings(fixture.status())).isEmpty();
    }

    private void startStaging() {
        fixture.runsOnNodeWithClaim(false);
        reconcile();
        assertThat(fixture.node().tasks()).containsExactly(STAGE);
    }

    private void cancel() {
        fixture.installed()
                .admin()
                .resource(fixture.restore())
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
    }

    private StagingReport report() {
        return fixture.status().staging().getFirst();
    }

    private void show(String state) {
        fixture.node().trialsShow(state);
        reconcile();
    }

    private void reconcileLater() {
        reconcile(fixture.installed().controller(), "later");
    }

    private void reconcile() {
        reconcile(fixture.installed().controller(), SingleMemberFixture.RESTORE);
    }

    /** Uses a freshly started controller each time. */
    private void reconcile(KubernetesClient client, String name) {
        RestoreStateMachine controller = fixture.controller(client, watches, clock);
        EtcdRestore restore = fixture.restore(name);
        try {
            if (RestoreStatusStore.isTerminal(restore)) {
                controller.reconcileEnded(restore);
            } else {
                controller.advance(restore);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
