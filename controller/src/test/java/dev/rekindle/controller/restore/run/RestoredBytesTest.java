package dev.rekindle.controller.restore.run;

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
import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.LocalizeRun;
import dev.rekindle.controller.restore.run.MemberProof.ExpectedData;
import dev.rekindle.controller.restore.run.MemberProof.ProofResult;
import dev.rekindle.controller.restore.run.MemberProof.ProofResult.Hash;
import dev.rekindle.controller.restore.run.Proving.RestoredBytes;
import dev.rekindle.testing.ClusterPlan;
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
class RestoredBytesTest {
    private static final PreparedSnapshot SNAPSHOT = SnapshotShape.DELETES_AND_COMPACTIONS.of(EtcdVersion.V3_6);
    private static final ExpectedKeyspace EXPECTED = SNAPSHOT.expected();
    private static final long MILLION = 1_000_000;
    private static final Duration SOON = Duration.ofMinutes(3);

    @TempDir
    private Path work;

    @Test
    void initContainerReportMatchesRealEtcd() throws Exception {
        SnapshotReport told = restoredAndAsked(0);

        assertThat(told.revision()).isEqualTo(EXPECTED.revision());
        assertThat(told.hashKv())
                .isEqualTo("%08x".formatted(EXPECTED.hashes().getLast().hash()));
        assertThat(told.liveKeys()).isEqualTo(EXPECTED.liveKeys());
    }

    @Test
    void revisionBumpChangesWhatEtcdReports() throws Exception {
        SnapshotReport told = restoredAndAsked(MILLION);

        assertThat(told.revision()).as("of the snapshot itself").isEqualTo(EXPECTED.revision());
        assertThat(told.liveKeys()).isEqualTo(EXPECTED.liveKeys());
    }

    /** Returns the init container's report after checking that it verifies, and that changing any value fails. */
    private SnapshotReport restoredAndAsked(long bump) throws Exception {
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
            ExpectedData told = ExpectedData.of(pod).orElseThrow();
            Hash hash = told.hashKv().orElseThrow();
            try (var etcd = EtcdProcess.of(EtcdVersion.V3_6)
                            .plan(localize.member())
                            .cluster(plan)
                            .dataDir(localize.dataDir())
                            .start();
                    EtcdConnection connection = EtcdConnection.open(
                            Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP), ConnectionOptions.DEFAULTS)) {
                assertThat(told.revision())
                        .isEqualTo(EXPECTED.revision() + bump)
                        .isEqualTo(etcd.api().revision());
                assertThat(told.keys()).hasValue(etcd.api().count("", 0));
                assertThat(proof(told).verify(connection))
                        .isInstanceOfSatisfying(
                                ProofResult.Proved.class,
                                proved -> assertThat(proved.hash()).isEqualTo(hash));
                var otherHash = new Hash(hash.value() ^ 1, hash.revision(), hash.compactRevision());
                assertBroken(new ExpectedData(told.revision(), Optional.of(otherHash), told.keys()), connection);
                var otherCount = OptionalLong.of(told.keys().orElseThrow() + 1);
                assertBroken(new ExpectedData(told.revision(), told.hashKv(), otherCount), connection);
                assertBroken(new ExpectedData(told.revision() + 1, Optional.empty(), OptionalLong.empty()), connection);
            }
            return RestoredBytes.of(pod).orElseThrow().complete(unrecorded());
        }
    }

    private static void assertBroken(ExpectedData expected, EtcdConnection connection) throws EtcdException {
        assertThat(proof(expected).verify(connection))
                .isInstanceOfSatisfying(
                        ProofResult.Broken.class,
                        broken -> assertThat(broken.reason()).isEqualTo(Reason.PROOF_FAILED));
    }

    private static MemberProof proof(ExpectedData expected) {
        return new MemberProof(expected, Optional.empty());
    }

    @Test
    void prefersManifestOverPodReport() {
        SnapshotReport recorded =
                new SnapshotReport(1024, "ab", 7, null, "0000000a", null, 3, 3L, 0L, null, null, false, List.of());

        assertThat(new RestoredBytes(9, -1L, "0000000b", 5L, 5L).complete(recorded))
                .isSameAs(recorded);
    }

    @Test
    void isEmptyIfInitContainerHadNothingToDo() {
        assertThat(RestoredBytes.of(ended("{\"event\":\"end\",\"reason\":\"AlreadyDone\"}")))
                .isEmpty();
    }

    @Test
    void recordsComputedValuesWithoutManifest(KubernetesApi api, TestNamespace namespace) throws Exception {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            var scene = new SetScene(InstalledApi.complete(api, namespace), etcd);
            pinned(scene);

            leadToItsEnd(scene, etcd, "");

            assertThat(scene.status().phase()).isEqualTo(RestorePhase.COMPLETED);
            assertThat(scene.status().message())
                    .contains("at revision " + etcd.api().revision() + ";");
            assertThat(requireNonNull(scene.status().snapshot()).hashKv())
                    .isEqualTo(scene.snapshot().hashKv());
        }
    }

    @Test
    void failsWithoutManifestIfEtcdDiffers(KubernetesApi api, TestNamespace namespace) throws Exception {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            var scene = new SetScene(InstalledApi.complete(api, namespace), etcd);
            pinned(scene);

            leadToItsEnd(scene, etcd, "deadbeef");

            assertThat(scene.status().phase()).isEqualTo(RestorePhase.FAILED);
            assertThat(scene.status().conditions().getFirst().reason()).isEqualTo("ProofFailed");
        }
    }

    private static void pinned(SetScene scene) {
        EtcdRestore created = scene.create(SetScene.RESTORE, "30m", false);
        StatusDraft draft = StatusDraft.of(created, Clock.systemUTC());
        draft.status()
                .preflight(new PreflightReport(
                        null, true, List.of(), List.of(), List.of(new PodRole(SetScene.POD, Role.MEMBER)), null));
        draft.pin(
                new StoredObjectReport("d", "saved.db", null, 1024, "unknown", null, null, null, null),
                unrecorded(),
                SetScene.TOKEN);
        draft.status()
                .aftermath(new AftermathReport(null, null, null, null, null, 0L, null, List.of(), null, List.of()));
        draft.say(RestorePhase.RESTORING, Reason.RUNNING, "settled");
        new StatusStore(scene.installed().controller()).write(created, draft);
    }

    /** The init container reports this etcd's hash, or {@code otherHash}. */
    private static void leadToItsEnd(SetScene scene, EtcdProcess etcd, String otherHash) throws InterruptedException {
        KvHash hash = etcd.api().maintenance().hashKv(etcd.api().revision());
        var client = scene.installed().controller();
        try (var watches = new PodWatches(client, (namespace, name) -> {})) {
            Restoration controller = scene.controller(client, watches);
            Instant end = Instant.now().plus(SOON);
            while (controller.advance(scene.restore()).isPresent()
                    && Instant.now().isBefore(end)) {
                scene.ownerMakesPod();
                scene.kubeletRuns(0, """
                        {"event":"end","reason":"Restored","message":"restored","clusterId":"%s","revision":%d,"totalKeys":%d,"liveKeys":%d,"hashKv":"%s","compactRevision":%d}\
                        """.formatted(
                                scene.clusterId(),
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
