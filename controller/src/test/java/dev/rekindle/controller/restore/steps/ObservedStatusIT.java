package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.BackupBeforeReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.restore.state.AftermathReportBuilder;
import dev.rekindle.controller.restore.state.EtcdRestoreStatusBuilder;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entrypoint runs after the init container and can undo its work. The status reports what etcd and its pods show. */
@ApiServer
@Slow
class ObservedStatusIT {
    private static final String ARCHIVE = "/var/lib/etcd/.rekindle-data/archive-" + SingleMemberFixture.TOKEN;
    private static final String RESTORED =
            "{\"reason\":\"Restored\",\"clusterId\":\"1\",\"archived\":\"" + ARCHIVE + "\"}";

    private EtcdProcess etcd;
    private SingleMemberFixture fixture;
    private PodWatches watches;
    private Clock clock = Clock.systemUTC();

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
        watches = new PodWatches(fixture.installed().controller(), (where, name) -> {});
    }

    @AfterEach
    void end() {
        watches.close();
        etcd.close();
    }

    @Core
    @Test
    void failsIfTheArchiveHasVanished() {
        pinned(status -> status.backupBefore(new BackupBeforeReport("Kept", "etcd-before-1", null)));

        EtcdRestoreStatus status =
                rollBack("{\"reason\":\"AlreadyDone\",\"message\":\"this restore did not change this member\"}");

        assertThat(status.phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(status.message())
                .contains(
                        "the old data is gone: " + ARCHIVE,
                        "EtcdBackup/etcd-before-1 has the data from before the restore")
                .doesNotContain("in service again");
        assertThat(status.members().getFirst().data()).isNull();
        assertThat(status.archives()).extracting(ArchiveReport::state).containsExactly("Deleted");
        assertThat(Objects.requireNonNull(status.undo()).possible()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failsIfEtcdServesLessThanTheOldRevision(boolean wasSeenBefore) {
        long old = etcd.api().revision() + 1;
        pinned(status -> status.aftermath(AftermathReportBuilder.builder(Objects.requireNonNull(status.aftermath()))
                .replacedRevision(wasSeenBefore ? Long.valueOf(old) : null)
                .build()));

        EtcdRestoreStatus status =
                rollBack("{\"reason\":\"RolledBack\",\"oldRevision\":" + (wasSeenBefore ? 1 : old) + "}");

        assertThat(status.phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(status.message())
                .contains("etcd serves revision " + (old - 1) + ", but the old data had reached " + old);
        assertThat(status.members().getFirst().data()).isNull();
    }

    @Core
    @Test
    void failsWithoutRollbackIfPodsDoNotBecomeReady() {
        fixture.pinned();
        fixture.neverReady();
        advanceUntil(
                fixture::simulate, status -> String.valueOf(status.message()).contains("not Ready: etcd-0"));
        SimulatedNode.reportFailedProbe(
                fixture.installed().admin(),
                fixture.pod().orElseThrow(),
                "Readiness probe failed: authentication failed");
        assertThat(fixture.status().terminal()).isNull();

        clock = Clock.offset(clock, Duration.ofSeconds(62));
        EtcdRestoreStatus status = advanceUntil(() -> {}, one -> Boolean.TRUE.equals(one.terminal()));

        assertThat(status.phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(status.message()).contains("was not rolled back", "Readiness probe failed: authentication failed");
        assertThat(status.members()).extracting(RestoredMember::data).containsExactly("New");
        assertThat(fixture.lock()).isEmpty();
        assertThat(fixture.injection()).isEmpty();
    }

    @Core
    @Test
    void failsUntouchedIfTheRequiredBackupCannotBeTaken() {
        fixture.pinnedWith("backupBefore: Required");
        String pod = fixture.pod().orElseThrow().getMetadata().getUid();

        EtcdRestoreStatus status = advanceUntil(fixture::simulate, one -> Boolean.TRUE.equals(one.terminal()));

        assertThat(status.phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(status.message()).contains("is required, and was not taken", "was not touched");
        assertThat(fixture.pod().orElseThrow().getMetadata().getUid()).isEqualTo(pod);
    }

    @Core
    @Test
    void keepsArchivesIfEtcdIsNotTheRestoredCluster() throws InterruptedException {
        fixture.pinned();
        EtcdRestoreStatus completed = advanceUntil(fixture::simulate, one -> Boolean.TRUE.equals(one.terminal()));
        assertThat(completed.phase()).isEqualTo(RestorePhase.COMPLETED);
        EtcdRestore restore = fixture.installed()
                .admin()
                .resource(fixture.restore())
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"deleteArchives\": true}}");
        // The fixture has one etcd, so the recorded ID changes instead.
        restore.setStatus(EtcdRestoreStatusBuilder.builder(completed)
                .archives(List.of(new ArchiveReport(SingleMemberFixture.POD, ARCHIVE, null, "Kept", null)))
                .aftermath(AftermathReportBuilder.builder(Objects.requireNonNull(completed.aftermath()))
                        .clusterId("1")
                        .build())
                .build());

        fixture.controller(fixture.installed().controller(), watches).reconcileEnded(restore);

        assertThat(fixture.status().archives()).singleElement().satisfies(archive -> {
            assertThat(archive.state()).isEqualTo("Failed");
            assertThat(archive.message()).contains("not deleted: etcd runs as cluster " + fixture.clusterId());
        });
    }

    private void pinned(Consumer<EtcdRestoreStatusBuilder> change) {
        EtcdRestore restore = fixture.pinned();
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, clock);
        change.accept(draft.status());
        new RestoreStatusStore(fixture.installed().controller()).write(restore, draft);
    }

    private EtcdRestoreStatus rollBack(String result) {
        return advanceUntil(
                () -> {
                    fixture.ownerCreatesPod();
                    fixture.kubeletRuns(
                            0,
                            fixture.pod()
                                            .filter(pod -> InjectedPod.isRollbackPod(pod, SingleMemberFixture.TOKEN))
                                            .isPresent()
                                    ? result
                                    : RESTORED);
                },
                status -> Boolean.TRUE.equals(status.terminal()));
    }

    private EtcdRestoreStatus advanceUntil(Runnable others, Predicate<EtcdRestoreStatus> wanted) {
        Await.until(
                "the restore to get there",
                Duration.ofMinutes(1),
                () -> {
                    others.run();
                    try {
                        fixture.controller(fixture.installed().controller(), watches, clock)
                                .advance(fixture.restore());
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                    return wanted.test(fixture.status());
                },
                () -> "; last seen: " + fixture.status());
        return fixture.status();
    }
}
