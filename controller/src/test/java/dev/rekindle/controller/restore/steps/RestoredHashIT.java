package dev.rekindle.controller.restore.steps;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.Role;
import dev.rekindle.backup.member.MemberScan;
import dev.rekindle.controller.LocalizeRun;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.steps.MemberVerifier.ExpectedData;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.controller.restore.steps.VerifyMembersStep.RestoredHash;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.ExpectedKeyspace;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without a manifest, a restored etcd is compared with what the init container computed from the snapshot. */
@ApiServer
class RestoredHashIT {
    private static final PreparedSnapshot SNAPSHOT = SnapshotShape.DELETES_AND_COMPACTIONS.of(EtcdVersion.V3_6);
    private static final ExpectedKeyspace EXPECTED = SNAPSHOT.expected();
    private static final long MILLION = 1_000_000;
    private static final Duration SOON = Duration.ofMinutes(3);

    @TempDir
    private Path work;

    @Test
    void initContainerReportMatchesRealEtcd() throws Exception {
        SnapshotReport reported = restoreAndVerify(0);

        assertThat(reported.revision()).isEqualTo(EXPECTED.revision());
        assertThat(reported.hashKv())
                .isEqualTo("%08x".formatted(EXPECTED.hashes().getLast().hash()));
        assertThat(reported.liveKeys()).isEqualTo(EXPECTED.liveKeys());
    }

    @Test
    void revisionBumpChangesWhatEtcdReports() throws Exception {
        SnapshotReport reported = restoreAndVerify(MILLION);

        assertThat(reported.revision()).as("of the snapshot itself").isEqualTo(EXPECTED.revision());
        assertThat(reported.liveKeys()).isEqualTo(EXPECTED.liveKeys());
    }

    /** Returns the init container's report after checking that it verifies, and that changing any value fails. */
    private SnapshotReport restoreAndVerify(long bump) throws Exception {
        try (var plan = ClusterPlan.loopback(1)) {
            var localize = new LocalizeRun(work, plan);
            localize.run(Map.of(
                            "url",
                            SNAPSHOT.file().toUri().toString(),
                            "bump-revision",
                            String.valueOf(bump),
                            "cluster-token",
                            "fresh"))
                    .orFail();
            Pod pod = ended(localize.terminationMessage());
            ExpectedData reported = ExpectedData.of(pod).orElseThrow();
            Hash hash = reported.hashKv().orElseThrow();
            try (var etcd = EtcdProcess.of(EtcdVersion.V3_6)
                            .plan(localize.member())
                            .cluster(plan)
                            .dataDir(localize.dataDir())
                            .start();
                    EtcdConnection connection = EtcdConnection.open(
                            Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                assertThat(reported.revision())
                        .isEqualTo(EXPECTED.revision() + bump)
                        .isEqualTo(etcd.api().revision());
                assertThat(reported.keys()).hasValue(etcd.api().count("", 0));
                assertThat(verifier(reported).verify(connection))
                        .isInstanceOfSatisfying(
                                MemberVerification.Passed.class,
                                proved -> assertThat(proved.hash()).hasValue(hash));
                var otherHash = new Hash(hash.value() ^ 1, hash.revision(), hash.compactRevision());
                assertBroken(
                        new ExpectedData(reported.revision(), Optional.of(otherHash), reported.keys()), connection);
                var otherCount = OptionalLong.of(reported.keys().orElseThrow() + 1);
                assertBroken(new ExpectedData(reported.revision(), reported.hashKv(), otherCount), connection);
                assertBroken(
                        new ExpectedData(reported.revision() + 1, Optional.empty(), OptionalLong.empty()), connection);

                etcd.growBeyond(MemberScan.MAX_HASH_KV_BYTES);
                long scans = etcd.hashKvScans();
                assertThat(verifier(reported).verify(connection))
                        .isInstanceOfSatisfying(
                                MemberVerification.Passed.class,
                                proved -> assertThat(proved.hash()).hasValue(hash));
                assertBroken(
                        new ExpectedData(reported.revision(), Optional.of(otherHash), reported.keys()), connection);
                assertThat(etcd.hashKvScans())
                        .as("calls that block a member that clients write to")
                        .isEqualTo(scans);
            }
            return RestoredHash.of(pod).orElseThrow().complete(unrecorded());
        }
    }

    private static void assertBroken(ExpectedData expected, EtcdConnection connection) throws EtcdException {
        assertThat(verifier(expected).verify(connection))
                .isInstanceOfSatisfying(
                        MemberVerification.Failed.class,
                        broken -> assertThat(broken.reason()).isEqualTo(Reason.PROOF_FAILED));
    }

    private static MemberVerifier verifier(ExpectedData expected) {
        return new MemberVerifier(expected, Optional.empty());
    }

    @Test
    void prefersManifestOverPodReport() {
        SnapshotReport recorded =
                new SnapshotReport(1024, "ab", 7, null, "0000000a", null, 3, 3L, 0L, null, null, false, List.of());

        assertThat(new RestoredHash(9, -1L, "0000000b", 5L, 5L).complete(recorded))
                .isSameAs(recorded);
    }

    @Test
    void isEmptyIfInitContainerHadNothingToDo() {
        assertThat(RestoredHash.of(ended("{\"event\":\"end\",\"reason\":\"AlreadyDone\"}")))
                .isEmpty();
    }

    @Test
    void recordsComputedValuesWithoutManifest(KubernetesApi api, TestNamespace namespace) throws Exception {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            var fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
            pinned(fixture);

            runToEnd(fixture, etcd, "");

            assertThat(fixture.status().phase()).isEqualTo(RestorePhase.COMPLETED);
            assertThat(fixture.status().message())
                    .contains("at revision " + etcd.api().revision() + ";");
            assertThat(requireNonNull(fixture.status().snapshot()).hashKv())
                    .isEqualTo(fixture.snapshot().hashKv());
        }
    }

    @Core
    @Test
    void failsWithoutManifestIfEtcdDiffers(KubernetesApi api, TestNamespace namespace) throws Exception {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            var fixture = new SingleMemberFixture(InstalledApi.complete(api, namespace), etcd);
            pinned(fixture);

            runToEnd(fixture, etcd, "deadbeef");

            assertThat(fixture.status().phase()).isEqualTo(RestorePhase.FAILED);
            assertThat(fixture.status().conditions().getFirst().reason()).isEqualTo("ProofFailed");
        }
    }

    private static void pinned(SingleMemberFixture fixture) {
        EtcdRestore created = fixture.create(SingleMemberFixture.RESTORE, "30m", false);
        RestoreStatusDraft draft = RestoreStatusDraft.of(created, Clock.systemUTC());
        draft.status()
                .preflight(new PreflightReport(
                        null,
                        true,
                        List.of(),
                        List.of(),
                        List.of(new PodRole(SingleMemberFixture.POD, Role.MEMBER)),
                        null));
        draft.pin(
                new StoredObjectReport("d", "saved.db", null, 1024, "unknown", null, null, null, null),
                unrecorded(),
                SingleMemberFixture.TOKEN);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, 0L, null, List.of(), null, List.of()));
        draft.transition(RestorePhase.RESTORING, Reason.RUNNING, "settled");
        new RestoreStatusStore(fixture.installed().controller()).write(created, draft);
    }

    /** The init container reports this etcd's hash, or {@code otherHash}. */
    private static void runToEnd(SingleMemberFixture fixture, EtcdProcess etcd, String otherHash)
            throws InterruptedException {
        KvHash hash = etcd.api().maintenance().hashKv(etcd.api().revision());
        var client = fixture.installed().controller();
        try (var watches = new PodWatches(client, (namespace, name) -> {})) {
            RestoreStateMachine controller = fixture.controller(client, watches);
            Instant end = Instant.now().plus(SOON);
            while (controller.advance(fixture.restore()).isPresent()
                    && Instant.now().isBefore(end)) {
                fixture.ownerCreatesPod();
                fixture.kubeletRuns(0, """
                        {"event":"end","reason":"Restored","message":"restored","clusterId":"%s","revision":%d,"totalKeys":%d,"liveKeys":%d,"hashKv":"%s","compactRevision":%d}\
                        """.formatted(
                                fixture.clusterId(),
                                etcd.api().revision(),
                                etcd.api().count("", 0),
                                etcd.api().count("", 0),
                                otherHash.isEmpty() ? "%08x".formatted(hash.hash()) : otherHash,
                                hash.compactRevision()));
            }
        }
    }

    private static SnapshotReport unrecorded() {
        return new SnapshotReport(1024, "unknown", 0, null, null, null, 0, null, null, null, null, null, List.of());
    }

    private static Pod ended(String message) {
        return new PodBuilder()
                .withNewStatus()
                .addNewInitContainerStatus()
                .withName(InjectedPod.LOCALIZE)
                .withNewState()
                .withNewTerminated()
                .withExitCode(0)
                .withMessage(message)
                .endTerminated()
                .endState()
                .endInitContainerStatus()
                .endStatus()
                .build();
    }
}
