package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.UndoReport;
import dev.rekindle.controller.MissingBinding;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An undo of three members at each stage of a restore. Every wait starts a new controller. */
@ApiServer
class UndoStepIT {
    private static EtcdCluster etcd;

    private InstalledApi installed;

    @BeforeAll
    static void start(@TempDir Path data) {
        etcd = OwnerFixture.members(EtcdVersion.V3_6, data);
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @BeforeEach
    void prepare(KubernetesApi api, TestNamespace namespace) {
        installed = InstalledApi.complete(api, namespace);
    }

    @Test
    void onlyCancelsIfNothingWasTouched() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.PLAIN_SET);
        List<String> pods = uids(fixture);
        try (var restore = new SimulatedRestore(fixture)) {
            restore.request("undo");
            restore.runToEnd();

            assertThat(restore.status().phase()).isEqualTo(RestorePhase.CANCELLED);
            assertThat(uids(fixture)).isEqualTo(pods);
        }
    }

    @Test
    void rollsBackRunningRestore() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.OPERATOR_SET);
        try (var restore = new SimulatedRestore(fixture)) {
            restore.until("one member to be restored", () -> data(restore).contains("New"));
            assertThat(data(restore)).containsExactly("New", "Old", "Old");
            assertThat(undo(restore).possible()).isTrue();
            assertThatThrownBy(() -> restore.request("deleteArchives")).hasMessageContaining("has ended");

            restore.request("undo");
            restore.runToEnd();

            restore.assertRolledBack(OwnerFixture.names());
            assertThat(data(restore)).containsOnly("Old");
        }
    }

    /** The refused deletion must not hit what the undo sets aside, and the restore's own deadline is long past. */
    @Test
    void keepsArchivesOfCancelledRestoreAndUndoesItLater() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.PLAIN_SET);
        try (var restore = new SimulatedRestore(fixture)) {
            // The controller has not seen this result when the user cancels.
            restore.until("one member to be restored", fixture.volume("ec-0")::isRestored);
            restore.cancel();
            restore.runToEnd();
            assertThat(restore.status().phase()).isEqualTo(RestorePhase.CANCELLED);
            assertThat(data(restore)).containsExactly("New", "Old", "Old");

            restore.request("deleteArchives");
            restore.until("an answer", () -> restore.status().archiveDeletionTime() != null);
            assertThat(restore.status().archives()).singleElement().satisfies(archive -> {
                assertThat(archive.state()).isEqualTo("Failed");
                assertThat(archive.message()).contains("may be the only good copy");
            });
            assertThat(undo(restore).possible()).isTrue();

            backdate(restore);
            restore.request("undo");
            restore.until("the rollback", () -> restore.status().phase() == RestorePhase.ROLLING_BACK);
            assertThat(restore.status().terminal()).isFalse();
            restore.runToEnd();
            restore.until("one more reconcile", () -> true);

            restore.assertRolledBack(OwnerFixture.names());
            assertThat(restore.status().archives())
                    .containsExactly(new ArchiveReport(
                            "ec-0", "/data/.rekindle/rolled-back-" + OwnerFixture.TOKEN, 7L, "Kept", null));
        }
    }

    @Test
    void refusesIfMemberHadNoDataAndLetsRestoreContinue() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.PLAIN_SET);
        fixture.restoresValidData();
        fixture.volume("ec-0").lose();
        try (var restore = new SimulatedRestore(fixture)) {
            restore.until("one member to be restored", fixture.volume("ec-0")::isRestored);

            assertRefused(restore, "there is no old data of ec-0");

            assertThat(restore.status().phase()).isEqualTo(RestorePhase.RESTORING);
        }
    }

    @Slow
    @Test
    void refusesRequestsWhileTheirPolicyIsMissing() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.PLAIN_SET);
        try (var restore = new SimulatedRestore(fixture);
                var _ = MissingBinding.of(installed.admin(), "undo-access")) {
            restore.until("one member to be restored", fixture.volume("ec-0")::isRestored);
            assertRefused(restore, "undo-access has no binding");

            restore.cancel();
            restore.runToEnd();
            restore.request("deleteArchives");
            restore.until("an answer", () -> restore.status().archiveDeletionTime() != null);
            assertThat(restore.status().archives().getFirst().message()).contains("undo-access has no binding");
        }
    }

    @Test
    void refusesIfMembersWereAdded() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.PLAIN_SET);
        try (var restore = new SimulatedRestore(fixture)) {
            restore.until("one member to be restored", fixture.volume("ec-0")::isRestored);
            restore.cancel();
            restore.runToEnd();
            installed
                    .admin()
                    .apps()
                    .statefulSets()
                    .inNamespace(installed.namespace())
                    .withName(OwnerFixture.NAME)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 5}}");

            assertRefused(restore, "ec-3, ec-4], but the old data is of [ec-0, ec-1, ec-2]");
        }
    }

    @Test
    void refusesIfOperatorWouldNotStartOldCluster() throws Exception {
        var fixture = new OwnerFixture(installed, etcd, SimulatedOwner.BARE_PODS);
        fixture.restoresValidData();
        try (var restore = new SimulatedRestore(fixture)) {
            restore.until("the seed to be verified", () -> restore.status().phase() == RestorePhase.PROVING);

            assertRefused(restore, "creates only the first pod");
        }
    }

    private static void assertRefused(SimulatedRestore restore, String why) {
        restore.request("undo");
        restore.until(
                "an answer",
                () -> undo(restore).refusalTime() != null || undo(restore).requestTime() != null);
        assertThat(undo(restore).possible()).isFalse();
        assertThat(undo(restore).message()).contains("refused", why);
    }

    private void backdate(SimulatedRestore restore) {
        EtcdRestore stored = restore.restore();
        RestoreStatusDraft draft = RestoreStatusDraft.of(stored, Clock.systemUTC());
        draft.status().startTime(Instant.parse("2020-01-01T00:00:00Z"));
        new RestoreStatusStore(installed.controller()).write(stored, draft);
    }

    private static UndoReport undo(SimulatedRestore restore) {
        return Objects.requireNonNull(restore.status().undo());
    }

    private static List<String> data(SimulatedRestore restore) {
        return restore.status().members().stream()
                .map(member -> String.valueOf(member.data()))
                .toList();
    }

    private static List<String> uids(OwnerFixture fixture) {
        return fixture.pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
    }
}
