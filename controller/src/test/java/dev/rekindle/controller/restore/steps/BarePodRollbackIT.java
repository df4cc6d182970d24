package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rollback under an operator that creates only the first pod without a quorum. The user creates the others with a
 * command from the status.
 */
@ApiServer
@Slow
class BarePodRollbackIT {
    private static final Duration SOON = Duration.ofMinutes(1);

    private static EtcdCluster etcd;
    private InstalledApi installed;
    private OwnerFixture fixture;
    private SimulatedRestore restore;

    @BeforeAll
    static void start(@TempDir Path data) {
        etcd = OwnerFixture.members(EtcdVersion.V3_6, data);
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) throws Exception {
        installed = InstalledApi.complete(api, namespace);
        fixture = new OwnerFixture(installed, etcd, SimulatedOwner.BARE_PODS);
        restore = new SimulatedRestore(fixture);
    }

    @AfterEach
    void end() {
        restore.close();
    }

    @Test
    void rollsBackBarePodsWithCommandFromMessage() {
        restore.until("the first to be restored", () -> fixture.volume("ec-0").isRestored());
        // The operator tries to add a member before the restored data is verified.
        fixture.simulate();
        fixture.simulate();

        PastedCommand command = restore.runUntilCommand();

        assertThat(restore.status().phase()).isEqualTo(RestorePhase.ROLLING_BACK);
        assertThat(restore.status().message())
                .contains(
                        "1 of 3 members",
                        "creates no other pod without a quorum",
                        "ec-1 in its original place on claim etcd-data-ec-1, ec-2 in its original place on claim etcd-data-ec-2");
        assertThat(restore.status().members())
                .extracting(RestoredMember::message)
                .containsExactly(
                        "the old data is back in place",
                        "its old data is in its original place on claim etcd-data-ec-1",
                        "its old data is in its original place on claim etcd-data-ec-2");
        assertThat(OwnerFixture.names()).allMatch(pod -> fixture.volume(pod).hasOldData());
        assertThat(fixture.pods()).hasSize(1);

        command.run(installed).orFail();
        restore.runToEnd();

        restore.assertRolledBack(OwnerFixture.names());
    }

    @Core
    @Test
    void admitsJoinersOnlyAfterSeedIsVerified() {
        fixture.restoresValidData();

        restore.until("the first to be restored", () -> fixture.volume("ec-0").isRestored());
        fixture.simulate();

        assertThat(fixture.refused())
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains(
                        "pod ec-1 is reserved by EtcdRestore back",
                        "may start only after the first member is verified");
        assertThat(fixture.volume("ec-1").hasOldData()).isTrue();

        restore.runToEnd();

        assertThat(restore.status().phase()).as("%s", restore.status()).isEqualTo(RestorePhase.COMPLETED);
        assertThat(restore.status().members())
                .extracting(RestoredMember::archive)
                .containsOnly("/data/archive-x")
                .hasSize(OwnerFixture.MEMBERS);
    }

    /** A cancel does not wait for pods that only the user can create. Pods created later still roll back. */
    @Test
    void commandStillWorksAfterRestoreHasEnded() {
        restore.runUntilCommand();
        fixture.volume("ec-1").archive();
        restore.cancel();

        restore.runToEnd();

        assertThat(restore.status().phase()).isEqualTo(RestorePhase.FAILED);
        PastedCommand command = PastedCommand.of(restore.status()).orElseThrow();
        Await.until(
                "the command to be taken",
                SOON,
                () -> command.run(installed).exit() == 0 || fixture.pods().size() == OwnerFixture.MEMBERS);
        Await.until("the pods to run", SOON, () -> {
            fixture.simulate();
            return fixture.pods().stream().allMatch(pod -> pod.getStatus().getPodIP() != null);
        });
        assertThat(OwnerFixture.names()).allMatch(pod -> fixture.volume(pod).hasOldData());
    }

    @Test
    void explainsHowToRecreatePodsWithUnchangedData() {
        fixture.refusesToRestore("ec-0");

        restore.runToEnd();

        assertThat(restore.status().phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(restore.status().message())
                .contains("no pod reported a change", "creates no pod except ec-0 until there is a quorum");
        Await.until("the operator to make its first pod again", SOON, () -> {
            fixture.simulate();
            return fixture.pods().stream().anyMatch(pod -> !InjectedPod.hasToken(pod, OwnerFixture.TOKEN));
        });
        PastedCommand.of(restore.status()).orElseThrow().run(installed).orFail();
        assertThat(fixture.pods())
                .hasSize(OwnerFixture.MEMBERS)
                .noneMatch(pod -> InjectedPod.hasToken(pod, OwnerFixture.TOKEN));
        assertThat(OwnerFixture.names()).allMatch(pod -> fixture.volume(pod).hasOldData());
    }

    /** The source may be a terminating pod of the failed restore. */
    @Test
    void copiesPodWithoutNodeAndRestoreRole() throws Exception {
        Pod plain = fixture.pods().getFirst();
        fixture.pods().forEach(pod -> installed.admin().resource(pod).delete());
        installed.admin().resource(restoringOnANode(plain)).create();
        EtcdRestore read = restore.restore();
        var run = new RestoreContext(
                read, new Targets(installed.admin()).observe(read), RestoreStatusDraft.of(read, Clock.systemUTC()));

        new PastedCommand(RollbackInstructions.command(run, "ec-0", List.of("ec-2")))
                .run(installed)
                .orFail();

        assertThat(fixture.pods()).hasSize(2).last().satisfies(pod -> {
            assertThat(pod.getMetadata().getName()).isEqualTo("ec-2");
            assertThat(pod.getMetadata().getOwnerReferences())
                    .isEqualTo(plain.getMetadata().getOwnerReferences());
            assertThat(pod.getSpec().getHostname()).isEqualTo("ec-2");
            assertThat(pod.getSpec().getNodeName()).isNull();
            assertThat(pod.getSpec().getVolumes())
                    .filteredOn(volume -> volume.getPersistentVolumeClaim() != null)
                    .extracting(volume -> volume.getPersistentVolumeClaim().getClaimName())
                    .containsExactly("etcd-data-ec-2");
            assertThat(InjectedPod.isRollbackPod(pod, OwnerFixture.TOKEN)).isTrue();
        });
    }

    private static Pod restoringOnANode(Pod plain) {
        return new PodBuilder(plain)
                .editMetadata()
                .withResourceVersion(null)
                .endMetadata()
                .editSpec()
                .withNodeName("full")
                .addNewInitContainer()
                .withName(InjectedPod.LOCALIZE)
                .withImage("any")
                .withArgs("--token=" + OwnerFixture.TOKEN, "--role=Seed", "--", "/usr/local/bin/etcd")
                .endInitContainer()
                .endSpec()
                .build();
    }
}
