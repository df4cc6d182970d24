package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.controller.LocalizeRun;
import dev.rekindle.controller.restore.RestoreModule.DownloadTickets;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the preflight queries a real running etcd for its data and version. */
@ApiServer
class RunningEtcdProbeIT {
    private static final PreparedSnapshot SNAPSHOT = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6);
    private static final String UNTAGGED = "registry.example/etcd@sha256:" + "0".repeat(64);
    private static final String SPEC = """
            source: {backup: {name: nightly}}
            target: {statefulSet: {name: etcd}}
            """;

    @TempDir
    private Path work;

    private PreflightFixture fixture;
    private S3Bucket bucket;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket one) {
        bucket = one;
        fixture = PreflightFixture.of(api, namespace, one);
        StoredObjectReport object = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        fixture.backup("nightly", "etcd", object, PreflightFixture.BACKUP_TIME);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void treatsNeverWrittenEtcdAsEmpty() throws Exception {
        try (var plan = ClusterPlan.loopback(1)) {
            var localize = new LocalizeRun(work, plan);
            try (var etcd = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(localize.member())
                    .cluster(plan)
                    .dataDir(localize.dataDir())
                    .start()) {
                running(etcd, UNTAGGED);
                fixture.create(TargetManifests.claim("data-etcd-0"));

                PreflightResult result = fixture.runPreflight(fixture.restore("back", SPEC));

                assertThat(result).isInstanceOf(PreflightResult.Clear.class);
                assertThat(((PreflightResult.Clear) result).report().warnings())
                        .anyMatch(warning -> warning.contains("no key was ever written to it"));
            }
            localize.run(ticket("back")).orFail();
            assertThat(localize.terminationMessage()).contains("\"Restored\"");
        }
    }

    @Test
    void rejectsEtcdWhoseOnlyKeyWasDeleted() {
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            running(etcd, UNTAGGED);
            etcd.api().put("a", "b");
            etcd.api().delete("a");

            Obstacle obstacle = onlyObstacle("back");

            assertThat(obstacle.reason()).isEqualTo(Reason.TARGET_NOT_EMPTY.toString());
            assertThat(obstacle.message()).contains("etcd-0 is at revision 3", "existingData: Archive");
        }
    }

    @Core
    @Test
    void assumesUnresponsiveEtcdHasData() {
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            running(etcd, UNTAGGED);
            etcd.stop();

            assertThat(onlyObstacle("back").message()).contains("etcd-0 could not be checked for data: ");
        }
    }

    @Test
    void rejectsVolumeWithoutRunningPod() {
        fixture.create(single("2379", UNTAGGED));
        fixture.create(TargetManifests.claim("data-etcd-0"));

        assertThat(onlyObstacle("back").message())
                .contains(
                        "PersistentVolumeClaim/data-etcd-0 cannot be checked without a running pod",
                        "start it",
                        "existingData: Archive");
    }

    /** The etcd is ahead of every backup, as after a manual restore. */
    @Test
    void computesLossAndBumpFromRunningEtcd() {
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            running(etcd, UNTAGGED);
            etcd.api().put("a", "b");
            etcd.api().delete("a");
            for (int i = 0; i < 1100; i++) {
                etcd.api().put("of more than a page, " + i, "");
            }
            String clusterId =
                    Long.toHexString(etcd.api().maintenance().status().clusterId());
            StoredObjectReport own =
                    fixture.storeSnapshot("etcd", "own", SNAPSHOT, manifest -> of(manifest, clusterId));

            PreflightResult result =
                    fixture.runPreflight(fixture.restore("back", """
                    source: {object: {destination: {name: %s}, key: %s}}
                    target: {statefulSet: {name: etcd}}
                    existingData: Archive
                    """.formatted(fixture.namespace(), own.key())));

            assertThat(result).isInstanceOfSatisfying(PreflightResult.Clear.class, clear -> {
                assertThat(clear.snapshot().replaced()).hasValue(new EtcdState(clusterId, 1103));
                assertThat(clear.snapshot().lostRevisions()).hasValue(1101);
                assertThat(clear.snapshot().snapshot().revision()
                                + clear.snapshot().bump())
                        .isEqualTo(1_000_001_103);
                assertThat(clear.report().keys())
                        .isEqualTo(
                                new KeyDifference(
                                        1100L,
                                        1L,
                                        0L,
                                        "revisions written after the backup: 1101; keys lost: 1100, recovered: 1, reverted: 0"));
            });
        }
    }

    /** A restore uses the login from the time of the backup, which the running etcd may reject. */
    @Test
    void warnsIfEtcdDoesNotReportRevision() {
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_5).start()) {
            running(etcd, UNTAGGED);
            etcd.api().put("a", "b");
            etcd.api().auth().enable("today");

            PreflightResult result = fixture.runPreflight(fixture.restore("back", SPEC + "existingData: Archive\n"));

            assertThat(result)
                    .isInstanceOfSatisfying(
                            PreflightResult.Clear.class,
                            clear -> assertThat(clear.report().warnings())
                                    .anyMatch(warning -> warning.contains("does not report its revision")));
        }
    }

    /** Returns the manifest with another cluster ID. */
    private static Manifest of(Manifest manifest, String clusterId) {
        Manifest.Source source = manifest.source();
        return new Manifest(
                manifest.format(),
                manifest.object(),
                manifest.encoding(),
                manifest.snapshot(),
                new Manifest.Source(
                        clusterId,
                        source.memberId(),
                        source.memberName(),
                        source.endpoint(),
                        source.etcdVersion(),
                        source.linearizableRevision(),
                        source.comparison(),
                        source.members()),
                manifest.backup(),
                manifest.time(),
                manifest.tool());
    }

    @Core
    @Test
    void readsVersionFromMemberIfImageHasNoTag() {
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_4).start()) {
            running(etcd, UNTAGGED);

            Obstacle obstacle = onlyObstacle("back");

            assertThat(obstacle.reason()).isEqualTo(Reason.VERSION_TOO_NEW.toString());
            assertThat(obstacle.found()).contains("etcd 3.4");
        }
    }

    @Test
    void ticketHasTargetVersionOnlyIfKnown() throws Exception {
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            running(etcd, UNTAGGED);
            EtcdRestore restore = pinned("told", SPEC + "existingData: Archive\n");

            assertThat(tickets().ticket(restore, Duration.ofMinutes(5)).files()).containsEntry("target-version", "3.6");
            etcd.stop();
            assertThat(tickets().ticket(restore, Duration.ofMinutes(5)).files()).doesNotContainKey("target-version");
        }
    }

    /** The preflight rejects it too, but pods do not rely on that. */
    @Test
    void initContainerRejectsTooNewSnapshotWithoutManifest() throws Exception {
        fixture.create(single("2379", "gcr.io/etcd-development/etcd:v3.4.34"));
        bucket.server().requests().put(bucket.name(), "elsewhere/saved.db", Files.readAllBytes(SNAPSHOT.file()));
        EtcdRestore restore = pinned("foreign", """
                source: {object: {destination: {name: %s}, key: elsewhere/saved.db, manifest: Optional}}
                target: {statefulSet: {name: etcd}}
                foreignCluster: Allow
                """.formatted(fixture.namespace()));

        SortedMap<String, String> ticket =
                tickets().ticket(restore, Duration.ofMinutes(5)).files();
        try (var plan = ClusterPlan.loopback(1)) {
            var localize = new LocalizeRun(work, plan);
            CommandResult end = localize.run(ticket);

            assertThat(ticket).containsEntry("target-version", "3.4");
            assertThat(end.exit()).isEqualTo(30);
            assertThat(localize.terminationMessage()).contains("VersionTooNew");
        }
    }

    /** KKP stores snapshots this way. The pod decompresses them. */
    @Test
    void restoresCompressedSnapshotOfAnotherTool() throws Exception {
        fixture.create(single("2379", "gcr.io/etcd-development/etcd:v3.6.16"));
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            Files.copy(SNAPSHOT.file(), gzip);
        }
        bucket.server().requests().put(bucket.name(), "kkp/prod-2026-05-01t02-00-00.db.gz", packed.toByteArray());

        restoreForeignObject("kkp/prod-2026-05-01t02-00-00.db.gz", "");
    }

    /** The file has no digest, so the user must confirm that the member was stopped when it was copied. */
    @Test
    void restoresDbFileIfHashCheckIsSkipped() throws Exception {
        fixture.create(single("2379", "gcr.io/etcd-development/etcd:v3.6.16"));
        bucket.server()
                .requests()
                .put(
                        bucket.name(),
                        "copies/db",
                        Files.readAllBytes(
                                SnapshotShape.BARE_DB.of(EtcdVersion.V3_6).file()));

        assertThat(onlyObstacle("refused", foreignObjectSpec("copies/db", "")).message())
                .contains("hashCheck: Skip");
        restoreForeignObject("copies/db", ", hashCheck: Skip");
    }

    @Test
    void skipsDruidIncrementsOnlyIfAllowed() throws Exception {
        fixture.create(single("2379", "gcr.io/etcd-development/etcd:v3.6.16"));
        String full = "v2/Full-00000000-00000051-1796000000";
        bucket.server().requests().put(bucket.name(), full, Files.readAllBytes(SNAPSHOT.file()));
        bucket.server().requests().put(bucket.name(), "v2/Incr-00000052-00000151-1796000300", new byte[100]);

        assertThat(onlyObstacle("refused", foreignObjectSpec(full, "")).message())
                .contains("100 revisions would be missing", "missingIncrements: Allow");
        restoreForeignObject(full, ", missingIncrements: Allow");
    }

    private String foreignObjectSpec(String key, String more) {
        return """
                source: {object: {destination: {name: %s}, key: %s, manifest: Optional%s}}
                target: {statefulSet: {name: etcd}}
                foreignCluster: Allow
                """.formatted(fixture.namespace(), key, more);
    }

    private void restoreForeignObject(String key, String more) throws Exception {
        SortedMap<String, String> ticket = tickets()
                .ticket(pinned("elsewhere", foreignObjectSpec(key, more)), Duration.ofMinutes(5))
                .files();
        try (var plan = ClusterPlan.loopback(1)) {
            var localize = new LocalizeRun(work, plan);
            localize.run(ticket).orFail();
            assertThat(localize.terminationMessage()).contains("\"Restored\"");
        }
    }

    /** With authentication on and no password, root's certificate must permit every request of the verification. */
    @Test
    void rootCertificateSufficesToVerifyMember() throws Exception {
        TestCertificates certificates = TestCertificates.create(work);
        try (var etcd = EtcdProcess.of(EtcdVersion.V3_6).tls(certificates).start()) {
            etcd.api().put("a", "b");
            etcd.api().auth().addUser("root", "secret");
            etcd.api().auth().addRole("root");
            etcd.api().auth().grantRole("root", "root");
            // etcd's gateway does not accept a user's certificate.
            etcd.etcdctl().run("auth", "enable").orFail();
            running(etcd, UNTAGGED);
            fixture.create("""
                    apiVersion: v1
                    kind: Secret
                    metadata: {name: etcd-tls}
                    data: {ca.crt: %s, tls.crt: %s, tls.key: %s}
                    """.formatted(
                            base64(certificates.ca()),
                            base64(certificates.client().certificate()),
                            base64(certificates.client().key())));
            EtcdRestore restore =
                    fixture.restore("back", SPEC.replace("etcd}}", "etcd}, tls: {secret: {name: etcd-tls}}}"));
            ObservedTarget target = fixture.targets().observe(restore);

            long keys = fixture.members().call(restore, target, target.pods().getFirst(), member -> {
                member.leases().revoke(member.leases().grant(Duration.ofMinutes(1)));
                assertThat(member.maintenance()
                                .hashKv(member.maintenance().status().revision(), Duration.ofMinutes(1))
                                .hash())
                        .isNotZero();
                return member.kv()
                        .range(RangeQuery.prefix(ByteString.EMPTY).countOnly())
                        .count();
            });

            assertThat(keys).isEqualTo(1);
        }
    }

    private static String base64(Path file) throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
    }

    private Obstacle onlyObstacle(String name) {
        return onlyObstacle(name, SPEC);
    }

    private Obstacle onlyObstacle(String name, String spec) {
        PreflightResult result = fixture.runPreflight(fixture.restore(name, spec));
        assertThat(result).isInstanceOf(PreflightResult.Refused.class);
        PreflightReport report = ((PreflightResult.Refused) result).report();
        return report.obstacles().stream()
                .filter(one -> report.obstacles().size() == 1 || one.reason().equals(Reason.VERSION_TOO_NEW.toString()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(report));
    }

    private DownloadTickets tickets() {
        return new DownloadTickets(fixture.sources(), fixture.targets()::observe, fixture.probe());
    }

    private SortedMap<String, String> ticket(String name) throws ProblemException {
        EtcdRestore restore = fixture.admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.namespace())
                .withName(name)
                .get();
        ChosenSnapshot chosen = fixture.sources().choose(restore, Optional.empty());
        return tickets()
                .ticket(fixture.setStatus(restore, PreflightIT.pinned(chosen)), Duration.ofMinutes(5))
                .files();
    }

    private EtcdRestore pinned(String name, String spec) throws ProblemException {
        EtcdRestore restore = fixture.restore(name, spec);
        return fixture.setStatus(restore, PreflightIT.pinned(fixture.sources().choose(restore, Optional.empty())));
    }

    /** Creates a StatefulSet whose only pod is this etcd. */
    private void running(EtcdProcess etcd, String image) {
        URI client = URI.create(etcd.clientUrl());
        StatefulSet set = (StatefulSet) fixture.create(single(String.valueOf(client.getPort()), image)
                .replace("client-urls=http:", "client-urls=" + client.getScheme() + ":"));
        Pod pod = fixture.admin()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("etcd-0")
                        .withNamespace(fixture.namespace())
                        .addNewOwnerReference()
                        .withApiVersion("apps/v1")
                        .withKind("StatefulSet")
                        .withName("etcd")
                        .withUid(set.getMetadata().getUid())
                        .withController(true)
                        .endOwnerReference()
                        .endMetadata()
                        .withSpec(set.getSpec().getTemplate().getSpec())
                        .editSpec()
                        .addNewVolume()
                        .withName("data")
                        .withNewPersistentVolumeClaim("data-etcd-0", false)
                        .endVolume()
                        .endSpec()
                        .build())
                .create();
        fixture.admin()
                .resource(new PodBuilder(pod)
                        .withNewStatus()
                        .withPhase("Running")
                        .withPodIP("127.0.0.1")
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private static String single(String port, String image) {
        return TargetManifests.statefulSet()
                .replace("replicas: 3", "replicas: 1")
                .replace("0.0.0.0:2379", "0.0.0.0:" + port)
                .replace(",etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380", "")
                .replace("gcr.io/etcd-development/etcd:v3.6.16", image);
    }
}
