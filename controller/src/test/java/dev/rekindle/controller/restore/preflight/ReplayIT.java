package dev.rekindle.controller.restore.preflight;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.LocalizeRun;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Lzw;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.TestCa.Validity;
import dev.rekindle.testing.gcs.FakeGcs;
import dev.rekindle.testing.gcs.FakeGcs.Access;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores that apply changes to a full backup, up to the ticket, from which the real init container restores a real etcd. */
@ApiServer
class ReplayIT {
    private static final String AT_20_SECONDS = "time: '2026-11-27T03:16:20Z'";

    @TempDir
    Path work;

    private PreflightFixture fixture;
    private ReplayFixture replays;
    private int restores;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        fixture = PreflightFixture.of(api, namespace, bucket);
        fixture.create(TargetManifests.statefulSet());
        replays = new ReplayFixture(fixture, work);
    }

    @AfterEach
    void close() {
        replays.close();
        fixture.close();
    }

    @Test
    void buildsEncodedSnapshotThatNextControllerDeletes() throws Exception {
        fixture.setEncoding(true, true);
        SigningKeys keys = SigningKeys.generate();
        createSecret("signing", Map.of("privateKey", keys.privatePem()));
        patchDestination(Map.of(
                "signing",
                Map.of(
                        "keySecret",
                        Map.of("name", "signing"),
                        "trustedKeys",
                        List.of(keys.publicPem()),
                        "required",
                        true)));
        replays.record();
        replays.startController();

        EtcdRestoreStatus dry = replays.await(
                        restore(point(AT_20_SECONDS), "dryRun: true"), status -> status.completionTime() != null)
                .getStatus();
        assertThat(dry.replay())
                .as(dry.message())
                .extracting("baseRevision", "revision", "highestRevision", "changes")
                .containsExactly(2L, 4L, 5L, null);
        assertThat(dry.snapshot()).isNull();
        assertThat(replays.jobs()).isEmpty();

        EtcdRestore restore = restore(point(AT_20_SECONDS), "");
        assertRestores(restore, 2, 1_000_000_005);
        assertThat(replays.await(restore, _ -> true).getStatus().object())
                .hasFieldOrPropertyWithValue("encrypted", true);
        assertThat(replays.builtKeys())
                .hasSize(3)
                .noneMatch(BackupKeys::isSnapshot)
                .noneMatch(BackupKeys::isManifest)
                .noneMatch(BackupKeys::isSignature);

        replays.close();
        fixture.admin().resource(restore).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
        replays.startController();
        awaitCleanup(restore);
    }

    @Slow
    @Test
    void buildsInGoogleCloudStorage(@TempDir Path files) throws Exception {
        TestCa ca = TestCa.create("ca");
        try (FakeGcs gcs = FakeGcs.startTls(ca.issue(files, "server", Validity.now()), Access.SIGNED_IN)) {
            gcs.withBucket("backups");
            gcs.writeKey(files.resolve("key"), "backup@acme.iam.gserviceaccount.com");
            createSecret(
                    "gcs",
                    Map.of(
                            "serviceAccountJSON",
                            Files.readString(files.resolve("key")),
                            "ca",
                            Files.readString(ca.write(files))));
            fixture.admin()
                    .resources(EtcdBackupDestination.class)
                    .withName(fixture.namespace())
                    .delete();
            fixture.create("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdBackupDestination
                    metadata: {name: %s}
                    spec:
                      namespaces: {from: All}
                      gcs:
                        bucket: backups
                        endpoint: %s
                        privateNetworks: Allowed
                        certificateAuthority: {secret: {name: gcs, key: ca}}
                        credentials: {from: Secret, secret: {name: gcs}}
                    """.formatted(fixture.namespace(), gcs.endpoint()));
            replays.record();
            replays.startController();

            EtcdRestore restore = restore(point(""), "");
            assertRestores(restore, 3, 1_000_000_005);
            delete(restore);
        }
    }

    @Core
    @Test
    void replaysIncrementsOfDruid() throws Exception {
        byte[] packed = Lzw.pack(Files.readAllBytes(ReplayFixture.SNAPSHOT.file()));
        var delta = new ByteArrayOutputStream();
        delta.write("""
                [{"etcdEvent":{"kv":{"key":"azM=","create_revision":3,"mod_revision":3,"version":1}},"time":"2026-11-27T03:16:10Z"}]""".getBytes(StandardCharsets.UTF_8));
        delta.write(MessageDigest.getInstance("SHA-256").digest(delta.toByteArray()));
        String full = "v2/Full-00000000-00000002-1795749360.Z";
        try (OpenDestination open = replays.open()) {
            var store = new Publication(open.store(), Optional.empty());
            store.put(new ObjectKey(full), Metadata.NONE, packed);
            store.put(new ObjectKey("v2/Incr-00000003-00000003-1795749370"), Metadata.NONE, delta.toByteArray());
        }
        replays.startController();
        String source =
                "object: {destination: {name: %s}, key: %s, manifest: Optional, replayIncrements: true, sha256: '%s'}";

        EtcdRestore wrong =
                restore(source.formatted(fixture.namespace(), full, "a".repeat(64)), "foreignCluster: Allow");
        replays.run(replays.awaitJob(wrong));
        assertThat(awaitCleanup(wrong).message()).contains("nothing was touched", "expected SHA-256 aaaa");

        EtcdRestore restore =
                restore(source.formatted(fixture.namespace(), full, Sha256.hexOf(packed)), "foreignCluster: Allow");
        assertRestores(restore, 1, 1_000_000_003);
        delete(restore);
    }

    @Test
    void buildsFromOlderBaseIfNewerIsDamaged() throws Exception {
        StoredObjectReport good = replays.record();
        StoredObjectReport damaged = replays.damagedBase();
        replays.startController();
        EtcdRestore restore = restore(point(""), "");

        assertRestores(restore, 3, 1_000_000_005);

        EtcdRestoreStatus status = replays.await(restore, _ -> true).getStatus();
        assertThat(requireNonNull(status.replay()).base()).isEqualTo(good.key());
        assertThat(requireNonNull(status.preflight()).warnings())
                .anyMatch(one -> one.startsWith(damaged.key() + " is damaged"));
        delete(restore);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failsUntouchedIfRetentionIsFaster(boolean deletesBase) throws Exception {
        StoredObjectReport base = replays.record();
        replays.startController();
        EtcdRestore restore = restore(point(""), "");
        Job job = replays.awaitJob(restore);
        try (OpenDestination open = replays.open()) {
            StoredObject gone = deletesBase
                    ? open.store().head(new ObjectKey(base.key())).orElseThrow()
                    : replays.log(open).list().get(1).object();
            open.store().delete(gone.key(), gone.version());
        }

        replays.run(job);

        EtcdRestoreStatus status = awaitCleanup(restore);
        assertThat(status.phase()).isEqualTo(RestorePhase.FAILED);
        assertThat(status.message()).contains("nothing was touched", "perhaps by retention");
        assertThat(status.token()).isNull();
    }

    @Core
    @Test
    void deletesJobThatFailsOrIsNotWanted() throws Exception {
        replays.record();
        replays.startController();
        EtcdRestore deleted = restore(point(""), "");
        Job late = replays.awaitJob(deleted);
        delete(deleted);
        replays.run(late);

        EtcdRestore failed = restore(point(""), "");
        fixture.admin()
                .resource(replays.awaitJob(failed))
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"startTime": "2026-11-27T03:16:00Z", "conditions": [
                  {"type": "FailureTarget", "status": "True"}, {"type": "Failed", "status": "True", "message": "too many pods failed"}]}}""");
        assertThat(awaitCleanup(failed).message()).contains("nothing was touched", "too many pods failed");
    }

    @Test
    void resolvesRecentTimesAndNamesNearestOnes() throws Exception {
        replays.record();
        assertRefused(
                point("time: '2026-11-27T03:15:00Z'"),
                Reason.BAD_REQUEST,
                "nearest recorded time is 2026-11-27T03:16:00Z");
        String later = point("time: '2026-11-27T03:18:00Z'");
        assertRefused(later, Reason.BAD_REQUEST, "last recorded time, 2026-11-27T03:16:30Z");
        var quiet = Optional.of(new ChosenSnapshot.EtcdState(PreflightFixture.CLUSTER_ID, 5));
        assertThat(fixture.sources().choose(restore(later, ""), quiet).warnings())
                .anyMatch(one -> one.contains("no write since"));

        Instant soon = Instant.now().plusSeconds(25);
        assertRefused(point("time: '" + soon + "'"), Reason.RUNNING, "waiting");
        replays.append(soon.plusSeconds(1));
        assertThat(choose(point("time: '" + soon + "'")).snapshot().revision()).isEqualTo(5);
    }

    @Core
    @Test
    void findsLogOfScheduleAndMentionsItForLatest() throws Exception {
        fixture.backup("base", "etcd", replays.record(), PreflightFixture.BACKUP_TIME);
        assertRefused("pointInTime: {cluster: etcd}", Reason.BACKUP_NOT_FOUND, "pointInTime.destination");
        fixture.create("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: hourly}
                spec: {schedule: 7 * * * *, continuous: {}, template: {source: {statefulSet: {name: etcd}}, destination: {name: %s}}}
                """.formatted(fixture.namespace()));
        assertThat(choose("pointInTime: {cluster: etcd}").snapshot().revision()).isEqualTo(5);
        assertThat(choose("pointInTime: {schedule: hourly, revision: 3}")
                        .snapshot()
                        .revision())
                .isEqualTo(3);

        try (OpenDestination open = replays.open()) {
            LogRetention.plan(LogIndex.read(replays.log(open)), PreflightFixture.BACKUP_TIME, Duration.ofDays(2))
                    .apply(replays.log(open));
        }
        ChosenSnapshot latest = choose("latest: {cluster: etcd}");
        assertThat(latest.snapshot().revision()).isEqualTo(ReplayFixture.BASE_REVISION);
        assertThat(latest.warnings()).anyMatch(one -> one.contains("source.pointInTime"));

        EtcdBackup newer =
                fixture.backup("newer", "etcd", latest.object(), PreflightFixture.BACKUP_TIME.plusSeconds(60));
        fixture.patch(newer, "{\"snapshot\":{\"size\":1,\"sha256\":\"a\",\"totalKeys\":1,\"revision\":5}}");
        assertThat(choose("latest: {cluster: etcd}").warnings()).noneMatch(one -> one.contains("change log"));
    }

    @Core
    @Test
    void keepsGuardsOfLatest() throws Exception {
        replays.record();
        fixture.create(TargetManifests.statefulSet()
                .replace("name: etcd}", "name: other}")
                .replace("\n  name: etcd", "\n  name: other"));
        assertThat(fixture.runPreflight(fixture.restore(
                        "foreign", "source: {" + point("") + "}\ntarget: {statefulSet: {name: other}}")))
                .asString()
                .contains("ForeignCluster");

        fixture.setStatus(
                restore(point(""), ""),
                Serialization.unmarshal(
                        "phase: RolledBack\nterminal: true\naftermath: {clusterId: cafe}", EtcdRestoreStatus.class));
        assertRefused(point(""), Reason.BAD_REQUEST, "revision 5 and timeline 20261127T031600Z");
        assertThat(choose(point("revision: 5, timeline: 20261127T031600Z")).needsBuild())
                .isTrue();

        patchDestination(Map.of("namespaces", Map.of("from", "Names", "names", List.of(fixture.namespace()))));
        assertRefused(point("namespace: shop"), Reason.DESTINATION_NOT_PERMITTED, "namespace shop");
        patchDestination(Map.of(
                "encryption",
                Map.of(
                        "recipients",
                        List.of(
                                PrivateKeys.generate().publicKey().json(),
                                PrivateKeys.generate().publicKey().json()))));
        assertRefused(point(""), Reason.ENCRYPTION_KEY_UNAVAILABLE, "privateKeySecret");
    }

    @Slow
    @Test
    void signsNoSnapshotThatMayBeOfUnsignedChanges() throws Exception {
        replays.record();
        createSecret("signing", Map.of("privateKey", SigningKeys.generate().privatePem()));
        patchDestination(Map.of("signing", Map.of("keySecret", Map.of("name", "signing"))));
        replays.startController();

        assertRestores(restore(point(AT_20_SECONDS), ""), 2, 1_000_000_005);

        assertThat(replays.builtKeys()).hasSize(2);
    }

    @Core
    @Test
    void refusesOnlyTheNewFieldUnderOlderPolicies() throws ProblemException {
        var policy = fixture.admin()
                .admissionRegistration()
                .v1()
                .validatingAdmissionPolicies()
                .withName("restore-access.rekindle.dev");
        var rules = policy.get().getSpec().getValidations();
        try {
            policy.edit(one -> one.edit()
                    .editSpec()
                    .removeMatchingFromValidations(rule -> rule.getExpression().contains("pointInTime"))
                    .endSpec()
                    .build());
            assertRefused(point("namespace: shop"), Reason.POLICY_MISSING, "pointInTime.namespace was not checked");
            AdmissionPolicies.requireAccessChecked(fixture.admin(), "source.object");
        } finally {
            policy.edit(one ->
                    one.edit().editSpec().withValidations(rules).endSpec().build());
        }
        EtcdRestore ofNodes = Serialization.unmarshal(
                Serialization.asJson(restore(point("namespace: shop"), "")).replace("shop", "rekindle-nodes"),
                EtcdRestore.class);
        assertThatThrownBy(() -> fixture.sources().choose(ofNodes, Optional.empty()))
                .hasMessageContaining("control plane");
    }

    private void assertRestores(EtcdRestore restore, long changes, long revision) throws Exception {
        Job job = replays.awaitJob(restore);
        assertThat(replays.await(restore, _ -> true).getStatus().token()).isNull();
        replays.run(job);
        assertThat(work).isEmptyDirectory();
        EtcdRestore started =
                replays.await(restore, status -> status.token() != null || status.completionTime() != null);
        assertThat(started.getStatus().replay())
                .as(started.getStatus().message())
                .hasFieldOrPropertyWithValue("changes", changes);
        assertThat(requireNonNull(started.getStatus().preflight()).warnings())
                .anyMatch(one -> one.contains("users and roles"));

        try (var plan = ClusterPlan.loopback(1)) {
            var localize = new LocalizeRun(work, plan);
            localize.run(fixture.sources()
                            .ticket(started, ReplayFixture.TIMEOUT)
                            .files())
                    .orFail();
            try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(localize.member())
                    .cluster(localize.plan())
                    .dataDir(localize.dataDir())
                    .start()) {
                assertThat(etcd.api().get("k" + (ReplayFixture.BASE_REVISION + changes)))
                        .isPresent();
                assertThat(etcd.api().get("k" + (ReplayFixture.BASE_REVISION + changes + 1)))
                        .isEmpty();
                assertThat(etcd.api().revision()).isEqualTo(revision);
            }
        }
    }

    private EtcdRestoreStatus awaitCleanup(EtcdRestore restore) throws Exception {
        EtcdRestore ended =
                replays.await(restore, status -> requireNonNull(status.replay()).cleanupTime() != null);
        assertNothingLeft();
        return ended.getStatus();
    }

    private void delete(EtcdRestore restore) throws Exception {
        fixture.admin().resource(restore).delete();
        Await.pollSlowly(
                "it to be gone",
                ReplayFixture.TIMEOUT,
                () -> fixture.admin().resource(restore).get() == null);
        assertNothingLeft();
    }

    private void assertNothingLeft() throws Exception {
        assertThat(replays.jobs()).isEmpty();
        assertThat(replays.builtKeys()).isEmpty();
    }

    private void assertRefused(String source, Reason reason, String message) {
        assertThatThrownBy(() -> choose(source))
                .hasMessageContaining(message)
                .hasFieldOrPropertyWithValue("reason", reason);
    }

    private ChosenSnapshot choose(String source) throws ProblemException {
        return fixture.sources().choose(restore(source, ""), Optional.empty());
    }

    private String point(String fields) {
        return "pointInTime: {cluster: etcd, destination: {name: " + fixture.namespace() + "}, " + fields + "}";
    }

    private EtcdRestore restore(String source, String more) {
        return fixture.restore(
                "back-" + ++restores, "source: {" + source + "}\ntarget: {statefulSet: {name: etcd}}\n" + more);
    }

    private void createSecret(String name, Map<String, String> values) {
        fixture.create("apiVersion: v1\nkind: Secret\nmetadata: {name: " + name + "}\nstringData: "
                + Serialization.asJson(values));
    }

    private void patchDestination(Map<String, Object> spec) {
        fixture.admin()
                .resources(EtcdBackupDestination.class)
                .withName(fixture.namespace())
                .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("spec", spec)));
    }
}
