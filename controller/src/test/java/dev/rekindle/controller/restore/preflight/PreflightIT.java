package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.PreflightReport.Obstacle;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ForeignKind;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the preflight with a real API server, the shipped policies, and real snapshots in a bucket. */
@ApiServer
class PreflightIT {
    private static final PreparedSnapshot SNAPSHOT = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6);
    private static final String SPEC = """
            source: {backup: {name: nightly}}
            target: {statefulSet: {name: etcd}}
            """;

    private PreflightFixture fixture;
    private S3Bucket bucket;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        this.bucket = bucket;
        fixture = PreflightFixture.of(api, namespace, bucket);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void passesWithoutWriting() {
        completeBackup();
        fixture.create(TargetManifests.statefulSet());
        EtcdRestore restore = fixture.restore("back", SPEC);
        EtcdRestore dryRun = fixture.restore("rehearsal", SPEC + "dryRun: true\n");
        fixture.requests();

        PreflightResult result = fixture.runPreflight(restore);
        List<String> requests = fixture.requests();

        assertThat(result).isInstanceOf(PreflightResult.Clear.class);
        PreflightResult.Clear clear = (PreflightResult.Clear) result;
        assertThat(clear.report().roles()).hasSize(3);
        assertThat(clear.report().injection()).isEqualTo(InjectionWay.ADMISSION);
        assertThat(clear.snapshot().snapshot().sha256()).hasSize(64);
        assertThat(clear.snapshot().bump())
                .isEqualTo(1_000_000_000L + 500 - clear.snapshot().snapshot().revision());
        assertThat(requests)
                .isNotEmpty()
                .allMatch(request -> request.startsWith("GET ") || request.contains("dryRun=All"));
        assertThat(fixture.admin()
                        .pods()
                        .inNamespace(fixture.namespace())
                        .list()
                        .getItems())
                .isEmpty();
        // The real restore is ahead in the queue.
        assertThat(waiting(fixture.runPreflight(dryRun)).reason()).isEqualTo(Reason.TARGET_BUSY);
    }

    @Test
    void dryRunFindsSameObstaclesAsRealRestore() {
        EtcdRestore dryRun = fixture.restore("rehearsal", SPEC + "dryRun: true\n");

        PreflightReport dryRunReport = refused(fixture.runPreflight(dryRun));
        PreflightReport real = refused(fixture.runPreflight(fixture.restore("back", SPEC)));

        assertThat(dryRunReport.obstacles()).isEqualTo(real.obstacles());
    }

    @Test
    void requiresNoUserIfPlatformAssignsOne() {
        completeBackup();
        fixture.create(TargetManifests.statefulSet()
                .replace("      containers:", "      securityContext: {runAsNonRoot: true}\n      containers:"));
        EtcdRestore restore = fixture.restore("back", SPEC);
        assertThat(reasons(refused(fixture.runPreflight(restore)))).containsExactly(Reason.NO_USER);

        fixture.admin()
                .namespaces()
                .withName(fixture.namespace())
                .edit(one -> one.edit()
                        .editMetadata()
                        .addToAnnotations("openshift.io/sa.scc.uid-range", "1000680000/10000")
                        .endMetadata()
                        .build());

        assertThat(fixture.runPreflight(restore)).isInstanceOf(PreflightResult.Clear.class);
    }

    @Core
    @Test
    void namesMissingClientAndOwnerThatWouldStartClients() throws Exception {
        completeBackup();
        fixture.create("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: api, ownerReferences: [{apiVersion: kubermatic.k8c.io/v1, kind: Cluster, name: shop, uid: u}]}
                spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: any, image: any}]}}}
                """);

        EtcdRestore restore = fixture.restore(
                "back", SPEC + "clients: [{kind: Deployment, name: api}, {kind: StatefulSet, name: typo}]\n");
        fixture.create(TargetManifests.statefulSet());

        assertThat(refused(fixture.runPreflight(restore)).obstacles())
                .asString()
                .contains("there is no StatefulSet/typo", "set pause: [{\"kind\":\"Cluster\",\"name\":\"shop\"}]");
    }

    @Core
    @Test
    void restoresEtcdMembersInPlaceOnlyWithThePlugin() throws Exception {
        completeBackup();
        HasMetadata cluster = fixture.create(TargetManifests.etcdCluster("etcd"));
        EtcdRestore restore =
                fixture.restore("back", SPEC.replace("statefulSet", "etcdCluster") + "existingData: Archive\n");

        try (var _ = ForeignKind.install(fixture.admin(), "operator.etcd.io/v1alpha1", "EtcdMember")) {
            assertThat(fixture.runPreflight(restore))
                    .as("before its first pod")
                    .isInstanceOfSatisfying(
                            PreflightResult.Clear.class,
                            clear ->
                                    assertThat(clear.target().podOwner().kind()).isEqualTo("EtcdMember"));
            fixture.create("""
                    apiVersion: operator.etcd.io/v1alpha1
                    kind: EtcdMember
                    metadata: {name: etcd-0, ownerReferences: [{apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, name: etcd, uid: %s}]}
                    """.formatted(cluster.getMetadata().getUid()));
            fixture.create(TargetManifests.barePod(cluster, 0)
                    .replace("kind: EtcdCluster, name: etcd", "kind: EtcdMember, name: etcd-0"));
            fixture.requests();

            assertThat(refused(fixture.runPreflight(restore)).obstacles())
                    .singleElement()
                    .asString()
                    .contains("restore with kubectl rekindle restore", "into a new cluster");
        }
        assertThat(fixture.requests())
                .allMatch(request -> request.startsWith("GET ") || request.contains("dryRun=All"));
    }

    @Core
    @Test
    void reportsAllObstaclesAtOnce() {
        StoredObjectReport object = fixture.storeSnapshot(
                "other", "nightly", SnapshotShape.AUTH.of(EtcdVersion.V3_6), UnaryOperator.identity());
        fixture.backup("nightly", "other", object, PreflightFixture.BACKUP_TIME);
        fixture.create(TargetManifests.statefulSet()
                .replace("etcd:v3.6.16", "etcd:v3.4.34")
                .replace("storage: 1Gi", "storage: 1Mi")
                .replace("mountPath: /var/lib/etcd", "mountPath: /var/lib/etcd, readOnly: true")
                .replace("      containers:", "      securityContext: {runAsNonRoot: true}\n      containers:"));
        fixture.create(TargetManifests.claim("data-etcd-0"));
        fixture.label("disabled");

        PreflightReport report = refused(fixture.runPreflight(fixture.restore("back", SPEC)));

        assertThat(report.clear()).isFalse();
        assertThat(reasons(report))
                .contains(
                        Reason.FOREIGN_CLUSTER,
                        Reason.LOGIN_NEEDED,
                        Reason.VERSION_TOO_NEW,
                        Reason.NO_SPACE,
                        Reason.TARGET_NOT_EMPTY,
                        Reason.READ_ONLY_VOLUME,
                        Reason.NO_USER,
                        Reason.NAMESPACE_NOT_ENABLED);
        assertThat(report.obstacles())
                .extracting(Obstacle::message)
                .anyMatch(message -> message.matches(".* is too small .*; request at least \\d+Mi"))
                .anyMatch(message -> message.contains(
                        "kubectl label namespace " + fixture.namespace() + " rekindle.dev/restore=enabled"));
    }

    /** The probe is not an obstacle, but the pods are created twice. */
    @ParameterizedTest
    @CsvSource({"OrderedReady, /health, true", "OrderedReady, /livez, false", "Parallel, /health, false"})
    void warnsThatQuorumProbeIsRemoved(String management, String path, boolean lifted) {
        completeBackup();
        fixture.create(TargetManifests.statefulSet()
                .replace("podManagementPolicy: Parallel", "podManagementPolicy: " + management)
                .replace("/livez", path));

        List<PreflightReport> reports = Stream.of("real", "rehearsal")
                .map(name -> {
                    EtcdRestore restore = fixture.restore(name, SPEC + "dryRun: " + name.equals("rehearsal") + "\n");
                    PreflightResult result = fixture.runPreflight(restore);
                    fixture.admin().resource(restore).delete();
                    assertThat(result).isInstanceOf(PreflightResult.Clear.class);
                    return ((PreflightResult.Clear) result).report();
                })
                .toList();

        assertThat(reports.getFirst().warnings()).isEqualTo(reports.getLast().warnings());
        assertThat(reports.getFirst().warnings().stream()
                        .anyMatch(warning -> warning.contains(
                                "the first is never ready without the others (readinessProbe GET /health)")))
                .isEqualTo(lifted);
    }

    @Test
    void reportsMissingContainer() {
        completeBackup();
        fixture.create(TargetManifests.statefulSet());

        PreflightReport report = refused(fixture.runPreflight(fixture.restore(
                "back",
                "source: {backup: {name: nightly}}\ntarget: {statefulSet: {name: etcd, container: database}}\n")));

        assertThat(report.obstacles()).singleElement().satisfies(one -> {
            assertThat(one.reason()).isEqualTo(Reason.TARGET_UNKNOWN.toString());
            assertThat(one.expected()).isEqualTo("container database");
            assertThat(one.found()).isEqualTo("etcd");
        });
    }

    @Core
    @Test
    void rejectsLeftoverVolumes() {
        StoredObjectReport object = fixture.storeSnapshot("prod", "nightly", SNAPSHOT, UnaryOperator.identity());
        fixture.backup("nightly", "prod", object, PreflightFixture.BACKUP_TIME);
        fixture.create(TargetManifests.claim("etcd-data-prod-1"));

        PreflightReport report = refused(fixture.runPreflight(fixture.restore(
                "back", "source: {backup: {name: nightly}}\ntarget: {etcdCluster: {name: prod, mode: Awaited}}\n")));

        assertThat(report.obstacles()).singleElement().satisfies(one -> {
            assertThat(one.reason()).isEqualTo(Reason.VOLUME_SURVIVES.toString());
            assertThat(one.where()).isEqualTo("PersistentVolumeClaim/etcd-data-prod-1");
        });
    }

    @Core
    @Test
    void waitsForRunningBackupAndEarlierRestore() {
        fixture.create(TargetManifests.statefulSet());
        fixture.create("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: nightly}
                spec: {source: {etcdCluster: {name: etcd}}, destination: {name: %s}}
                """.formatted(fixture.namespace()));
        EtcdRestore first = fixture.restore("a-first", SPEC);
        EtcdRestore second = fixture.restore("b-second", SPEC);

        assertThat(waiting(fixture.runPreflight(first)).reason()).isEqualTo(Reason.RUNNING);
        PreflightResult.Waiting behind = waiting(fixture.runPreflight(second));
        assertThat(behind.reason()).isEqualTo(Reason.TARGET_BUSY);
        assertThat(behind.queuePosition()).hasValue(1);
        assertThat(behind.message()).contains("EtcdRestore/a-first");
    }

    @Test
    void rejectsMissingOrChangedObject() {
        fixture.create(TargetManifests.statefulSet());
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        fixture.backup(
                "gone",
                "etcd",
                at(stored, stored.key().replace("nightly", "never"), stored.sha256()),
                PreflightFixture.BACKUP_TIME);
        fixture.backup("other", "etcd", at(stored, stored.key(), "0".repeat(64)), PreflightFixture.BACKUP_TIME);

        assertThat(reasons(refused(fixture.runPreflight(from("gone"))))).containsExactly(Reason.OBJECT_NOT_FOUND);
        fixture.admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.namespace())
                .delete();
        assertThat(reasons(refused(fixture.runPreflight(from("other"))))).containsExactly(Reason.DIGEST_MISMATCH);
    }

    /** The checks that normally use the manifest use the object's own pages. */
    @Test
    void inspectsObjectWithoutManifest() throws IOException {
        fixture.create(TargetManifests.statefulSet().replace("etcd:v3.6.16", "etcd:v3.4.34"));
        put(
                "saved.db",
                Files.readAllBytes(SnapshotShape.AUTH.of(EtcdVersion.V3_6).file()));
        put("page.db", "<html>404 Not Found</html>\n".repeat(300).getBytes(StandardCharsets.UTF_8));
        put("cut.db", Arrays.copyOf(Files.readAllBytes(SNAPSHOT.file()), 16_384));

        PreflightReport report = refused(fixture.runPreflight(withoutManifest("saved")));
        assertThat(reasons(report)).containsExactly(Reason.VERSION_TOO_NEW, Reason.LOGIN_NEEDED);
        assertThat(report.warnings()).anyMatch(warning -> warning.endsWith("its origin, its time and its key hash"));
        for (String damaged : List.of("page", "cut")) {
            assertThat(refused(fixture.runPreflight(withoutManifest(damaged))).obstacles())
                    .singleElement()
                    .satisfies(one -> assertThat(one.reason()).isEqualTo(Reason.SNAPSHOT_CORRUPT.toString()))
                    .satisfies(one -> assertThat(one.message()).startsWith("object " + damaged + ".db of destination"));
        }
    }

    private void put(String key, byte[] content) {
        bucket.server().requests().put(bucket.name(), key, content);
    }

    private EtcdRestore withoutManifest(String name) {
        fixture.admin()
                .resources(EtcdRestore.class)
                .inNamespace(fixture.namespace())
                .delete();
        return fixture.restore(name, """
                source: {object: {destination: {name: %s}, key: %s.db, manifest: Optional}}
                target: {statefulSet: {name: etcd}}
                foreignCluster: Allow
                """.formatted(fixture.namespace(), name));
    }

    @Test
    void choosesLatestFromResourcesOrCatalogue() throws ProblemException {
        StoredObjectReport older = fixture.storeSnapshot("etcd", "older", SNAPSHOT, UnaryOperator.identity());
        StoredObjectReport newer = fixture.storeSnapshot("etcd", "newer", SNAPSHOT, UnaryOperator.identity());
        fixture.backup("older", "etcd", older, PreflightFixture.BACKUP_TIME.minusSeconds(3600));
        fixture.backup("newer", "etcd", newer, PreflightFixture.BACKUP_TIME);

        assertThat(chosen("latest: {cluster: etcd}").object().key()).isEqualTo(newer.key());
        assertThat(chosen("latest: {cluster: etcd, before: \"2026-11-27T03:00:00Z\"}")
                        .object()
                        .key())
                .isEqualTo(older.key());
        assertThat(chosen("latest: {cluster: etcd, destination: {name: " + fixture.namespace() + "}}")
                        .object()
                        .key())
                .startsWith(fixture.namespace() + "/etcd/");
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> chosen("latest: {cluster: another}"))
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo(Reason.BACKUP_NOT_FOUND));
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> chosen("latest: {schedule: hourly}"))
                .withMessageContaining("no EtcdBackup of EtcdBackupSchedule/hourly");
    }

    @Test
    void ticketReadsObjectWithoutLongLivedCredentials() throws ProblemException, IOException, InterruptedException {
        completeBackup();
        fixture.create(TargetManifests.statefulSet());
        EtcdRestore restore = fixture.restore("back", SPEC + "existingData: Archive\n");
        ChosenSnapshot chosen = fixture.sources().choose(restore, Optional.empty());
        EtcdRestore pinned = fixture.setStatus(restore, pinned(chosen));

        SortedMap<String, String> ticket =
                fixture.sources().ticket(pinned, Duration.ofMinutes(5)).files();

        assertThat(read(ticket)).isEqualTo(Files.readAllBytes(SNAPSHOT.file()));
        assertThat(ticket)
                .containsEntry("sha256", chosen.snapshot().sha256())
                .containsEntry("existing-data", "Archive")
                .containsEntry("cluster-token", "7f3k2m9q-etcd")
                .containsEntry("bump-revision", String.valueOf(chosen.bump()))
                .containsKeys("revision", "hash-kv", "compact-revision", "cluster-id", "size");
        assertThat(String.join("\n", ticket.values()))
                .doesNotContain(bucket.server().secretKey());
    }

    /** Downloads as the init container does, with the signed headers. */
    private static byte[] read(SortedMap<String, String> ticket) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(ticket.getOrDefault("url", "")));
        ticket.forEach((name, value) -> {
            if (name.startsWith("header.")) {
                request.header(name.substring("header.".length()), value);
            }
        });
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                    .body();
        }
    }

    private void completeBackup() {
        StoredObjectReport object = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        fixture.backup("nightly", "etcd", object, PreflightFixture.BACKUP_TIME);
    }

    private EtcdRestore from(String backup) {
        return fixture.restore("from-" + backup, SPEC.replace("nightly", backup));
    }

    private ChosenSnapshot chosen(String source) throws ProblemException {
        EtcdRestore restore = fixture.restore(
                "of-" + Integer.toHexString(source.hashCode()),
                "source: {" + source + "}\ntarget: {statefulSet: {name: etcd}}\n");
        return fixture.sources().choose(restore, Optional.empty());
    }

    static EtcdRestoreStatus pinned(ChosenSnapshot chosen) {
        return new EtcdRestoreStatus(
                1L,
                RestorePhase.RESTORING,
                "settled",
                false,
                List.of(),
                null,
                null,
                null,
                null,
                chosen.object(),
                chosen.snapshot(),
                "7f3k2m9q-etcd",
                1,
                null,
                List.of(),
                null,
                null,
                null,
                new AftermathReport(null, null, null, null, null, chosen.bump(), null, List.of(), null, List.of()));
    }

    private static StoredObjectReport at(StoredObjectReport stored, String key, String sha256) {
        return new StoredObjectReport(
                stored.destination(),
                key,
                stored.version(),
                stored.size(),
                sha256,
                null,
                stored.manifestKey(),
                null,
                false);
    }

    private static PreflightResult.Waiting waiting(PreflightResult result) {
        assertThat(result).isInstanceOf(PreflightResult.Waiting.class);
        return (PreflightResult.Waiting) result;
    }

    private static PreflightReport refused(PreflightResult result) {
        assertThat(result).isInstanceOf(PreflightResult.Refused.class);
        return ((PreflightResult.Refused) result).report();
    }

    private static List<Reason> reasons(PreflightReport report) {
        return report.obstacles().stream()
                .map(Obstacle::reason)
                .flatMap(text -> Arrays.stream(Reason.values())
                        .filter(reason -> reason.toString().equals(text)))
                .distinct()
                .toList();
    }
}
