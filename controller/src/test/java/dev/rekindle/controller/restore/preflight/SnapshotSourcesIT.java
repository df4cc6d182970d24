package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which objects are chosen and trusted. */
@ApiServer
class SnapshotSourcesIT {
    private static final PreparedSnapshot SNAPSHOT = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6);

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
    void acceptsObjectWithoutManifestOnlyIfAllowed() throws ProblemException, IOException {
        put("elsewhere/saved.db", Files.readAllBytes(SNAPSHOT.file()));

        assertThat(refusal("elsewhere/saved.db", "")).isEqualTo(Reason.MANIFEST_NOT_FOUND);
        ChosenSnapshot chosen = fixture.sources()
                .choose(object("allowed", "elsewhere/saved.db", ", manifest: Optional"), Optional.empty());

        assertThat(chosen.origin()).isEmpty();
        assertThat(chosen.snapshot().size()).isEqualTo(Files.size(SNAPSHOT.file()));
        assertThat(chosen.warnings()).anyMatch(warning -> warning.contains("no manifest"));
    }

    @ParameterizedTest
    @EnumSource(names = {"MANY_KEYS", "LARGE_VALUES", "DELETES_AND_COMPACTIONS"})
    void readsRevisionOfLargeGzipWithoutManifest(SnapshotShape shape) throws ProblemException, IOException {
        PreparedSnapshot snapshot = shape.of(EtcdVersion.V3_6);
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            Files.copy(snapshot.file(), gzip);
        }
        put("elsewhere/saved.db.gz", packed.toByteArray());

        ChosenSnapshot chosen = fixture.sources()
                .choose(object("packed", "elsewhere/saved.db.gz", ", manifest: Optional"), Optional.empty());

        assertThat(chosen.snapshot().revision()).isEqualTo(snapshot.status().revision());
        assertThat(chosen.snapshot().size()).isEqualTo(Files.size(snapshot.file()));
    }

    @Test
    void warnsAboutOrRejectsBackupOfEarlierNamespace() throws ProblemException {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        String latest = "{latest: {cluster: etcd, destination: {name: " + fixture.namespace() + "}}}";
        assertThat(fixture.sources()
                        .choose(of("warned", latest), Optional.empty())
                        .warnings())
                .anyMatch(warning -> warning.contains("an earlier namespace"));

        fixture.admin()
                .resources(EtcdBackupDestination.class)
                .withName(fixture.namespace())
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"inheritedBackups\": \"Refused\"}}");

        assertThat(refusalOf("refused", latest)).isEqualTo(Reason.DESTINATION_NOT_PERMITTED);
        assertThat(fixture.sources()
                        .choose(object("by-administrator", stored.key(), ""), Optional.empty())
                        .object()
                        .key())
                .isEqualTo(stored.key());
    }

    @Test
    void takesInexactSalvageOnlyByItsKeyAndWarns() throws ProblemException {
        var partial = new Salvaged(Salvaged.Label.PARTIAL, 0, true, List.of());
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "saved", SNAPSHOT, one -> one.withSalvage(partial));

        assertThat(refusalOf("latest", "{latest: {cluster: etcd, destination: {name: " + fixture.namespace() + "}}}"))
                .isEqualTo(Reason.BACKUP_NOT_FOUND);
        assertThat(fixture.sources()
                        .choose(object("named", stored.key(), ""), Optional.empty())
                        .warnings())
                .anyMatch(warning -> warning.contains("salvaged, partial"));
    }

    @Test
    void ignoresMisplacedBackups() {
        StoredObjectReport own = fixture.storeSnapshot("other", "nightly", SNAPSHOT, UnaryOperator.identity());
        for (String key : List.of(own.key(), String.valueOf(own.manifestKey()))) {
            put(fixture.namespace() + "/etcd/" + key, bucket.server().requests().get(bucket.name(), key));
        }
        var shop = new Manifest.Subject(
                Optional.of("theirs"), Optional.of("shop"), Optional.of("u"), Optional.of("etcd"), Optional.empty());
        fixture.storeSnapshot(
                "etcd",
                "theirs",
                SNAPSHOT,
                one -> new Manifest(
                        one.format(),
                        one.object(),
                        one.encoding(),
                        one.snapshot(),
                        one.source(),
                        shop,
                        one.time(),
                        one.tool()));

        assertThat(refusalOf(
                        "misplaced", "{latest: {cluster: etcd, destination: {name: " + fixture.namespace() + "}}}"))
                .isEqualTo(Reason.BACKUP_NOT_FOUND);
    }

    @Test
    void checksASuspectMarkIfSignaturesAreRequired() throws ProblemException {
        signWith(keys -> ", required: true, trustedKeys: [" + Serialization.asJson(keys.publicPem()) + "]");
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        put(stored.key() + ".suspect", new byte[1]);
        String latest = "{latest: {cluster: etcd, destination: {name: " + fixture.namespace() + "}}}";

        assertThat(fixture.sources()
                        .choose(of("marked", latest), Optional.empty())
                        .object()
                        .key())
                .isEqualTo(stored.key());
    }

    @Test
    void verifiesWithTheSigningKeyIfNoneIsTrusted() {
        signWith(_ -> "");
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        String key = String.valueOf(stored.manifestKey());
        String manifest = new String(bucket.server().requests().get(bucket.name(), key), StandardCharsets.UTF_8);
        put(key, manifest.replace("cafe", "beef").getBytes(StandardCharsets.UTF_8));

        assertThat(refusal(stored.key(), "")).isEqualTo(Reason.SIGNATURE_INVALID);
    }

    private void signWith(Function<SigningKeys, String> more) {
        SigningKeys keys = SigningKeys.generate();
        fixture.create("apiVersion: v1\nkind: Secret\nmetadata: {name: signing}\nstringData: {privateKey: "
                + Serialization.asJson(keys.privatePem()) + "}");
        Object spec = Serialization.unmarshal(
                "spec: {signing: {keySecret: {name: signing}" + more.apply(keys) + "}}", Object.class);
        fixture.admin()
                .resources(EtcdBackupDestination.class)
                .withName(fixture.namespace())
                .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(spec));
    }

    @Test
    void rejectsEncryptedObjectWithoutManifest() {
        put("elsewhere/saved.db.enc", new byte[8192]);

        assertThat(refusal("elsewhere/saved.db.enc", ", manifest: Optional")).isEqualTo(Reason.MANIFEST_NOT_FOUND);
    }

    @Test
    void refusesBackupsOfTheControlPlane() {
        var plane = new ControlPlane(
                "kubeadm",
                Optional.empty(),
                "m1",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        StoredObjectReport moved = fixture.storeSnapshot(
                "etcd", "moved", SNAPSHOT, manifest -> manifest.withControlPlane(Optional.of(plane)));

        for (String key : List.of(moved.key(), "control_plane/m1/a.db.enc", "prod/control_plane/m1/a.db.enc")) {
            // Not created, because admission denies such keys too.
            EtcdRestore restore = Serialization.unmarshal("""
                    metadata: {name: back, namespace: %1$s}
                    spec: {source: {object: {destination: {name: %1$s}, key: %2$s}}, target: {statefulSet: {name: etcd}}}
                    """.formatted(fixture.namespace(), key), EtcdRestore.class);
            assertThatExceptionOfType(ProblemException.class)
                    .isThrownBy(() -> fixture.sources().choose(restore, Optional.empty()))
                    .withMessageContaining("is a backup of the control plane");
        }
    }

    @Test
    void rejectsDigestMismatch() {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());

        assertThat(refusal(stored.key(), ", sha256: " + "0".repeat(64))).isEqualTo(Reason.DIGEST_MISMATCH);
    }

    @Test
    void rejectsOverwrittenObject() throws ProblemException, IOException {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        byte[] other = Files.readAllBytes(SNAPSHOT.file());
        other[other.length / 2] ^= 1;
        put(stored.key(), other);

        assertThat(refusal(stored.key(), "")).isEqualTo(Reason.OBJECT_CHANGED);
    }

    @Test
    void issuesNoTicketAfterManifestIsOverwritten() throws ProblemException {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        EtcdRestore restore = object("back", stored.key(), "");
        EtcdRestore pinned =
                fixture.setStatus(restore, PreflightIT.pinned(fixture.sources().choose(restore, Optional.empty())));
        assertThat(fixture.sources().ticket(pinned, Duration.ofMinutes(1)).files())
                .containsKey("url");

        put(String.valueOf(stored.manifestKey()), "{}".getBytes(StandardCharsets.UTF_8));

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> fixture.sources().ticket(pinned, Duration.ofMinutes(1)))
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo(Reason.OBJECT_CHANGED));
    }

    @Test
    void usesOtherNamespaceIfDestinationPermitsBoth() throws ProblemException {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        fixture.backup("nightly", "etcd", stored, PreflightFixture.BACKUP_TIME);
        String here = fixture.namespace();
        List<EtcdRestore> clones = List.of(
                of("by-resource", "{latest: {cluster: etcd, namespace: %s}}".formatted(here)),
                of(
                        "by-store",
                        "{latest: {cluster: etcd, namespace: %s, destination: {name: %s}}}".formatted(here, here)));
        for (EtcdRestore clone : clones) {
            clone.getMetadata().setNamespace("staging");
            assertThat(fixture.sources()
                            .choose(clone, Optional.empty())
                            .object()
                            .key())
                    .isEqualTo(stored.key());
        }
        assertThat(refusalOf("not-its-own", "{latest: {cluster: etcd, namespace: shop}}"))
                .isEqualTo(Reason.BACKUP_NOT_FOUND);

        // From here on the destination permits this namespace alone.
        fixture.enableDiscovery();
        fixture.recordDiscovery(0);
        for (EtcdRestore clone : clones) {
            assertThatExceptionOfType(ProblemException.class)
                    .isThrownBy(() -> fixture.sources().choose(clone, Optional.empty()))
                    .withMessageContaining("namespace staging may not use destination");
        }
        assertThat(refusalOf(
                        "of-a-stranger",
                        "{latest: {cluster: etcd, namespace: shop, destination: {name: %s}}}".formatted(here)))
                .isEqualTo(Reason.DESTINATION_NOT_PERMITTED);
    }

    @Core
    @Test
    void waitsForPendingDiscovery() throws ProblemException {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        String latest = "{latest: {cluster: etcd}}";
        assertThat(refusalOf("none", latest)).isEqualTo(Reason.BACKUP_NOT_FOUND);

        fixture.enableDiscovery();
        assertThat(refusalOf("unseen", latest)).isEqualTo(Reason.RUNNING);
        assertThat(refusalOf("unseen-by-name", "{backup: {name: nightly}}")).isEqualTo(Reason.RUNNING);
        assertThat(refusalOf("by-schedule", "{latest: {schedule: hourly}}"))
                .as("discovered backups have no schedule")
                .isEqualTo(Reason.BACKUP_NOT_FOUND);

        EtcdBackup found = fixture.backup("found", "etcd", stored, PreflightFixture.BACKUP_TIME);
        fixture.markDiscovered(found);
        assertThat(refusalOf("not-the-last", latest))
                .as("a newer one may follow")
                .isEqualTo(Reason.RUNNING);

        fixture.backup("taken-here", "etcd", stored, PreflightFixture.BACKUP_TIME.plusSeconds(1));
        assertThat(refusalOf("of-a-new-etcd", latest))
                .as("the newest may be of an empty etcd, and all that was lost is yet to be found")
                .isEqualTo(Reason.RUNNING);

        fixture.recordDiscovery(1);
        assertThat(refusalOf("of-another-bucket", "{backup: {name: gone}}"))
                .as("discovery ran for an earlier spec")
                .isEqualTo(Reason.RUNNING);
        fixture.recordDiscovery(0, new DiscoveryReport.Note(fixture.namespace() + "/", "there is no such namespace"));
        assertThat(refusalOf("of-a-new-namespace", latest))
                .as("discovery ran before the namespace existed")
                .isEqualTo(Reason.RUNNING);
        fixture.recordDiscovery(0);
        assertThat(fixture.sources()
                        .choose(of("newer", latest), Optional.empty())
                        .object()
                        .key())
                .isEqualTo(stored.key());
        assertThat(refusalOf("gone", "{backup: {name: gone}}")).isEqualTo(Reason.BACKUP_NOT_FOUND);
    }

    @Core
    @Test
    void rejectsLatestIfDiscoveryCouldNotReadNewerBackup() throws ProblemException {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        discovered("older", stored, 0, PreflightFixture.CLUSTER_ID);
        fixture.enableDiscovery();
        fixture.recordDiscovery(
                0,
                new DiscoveryReport.Note(
                        fixture.namespace() + "/etcd/newer-20270101T000000Z.db",
                        DiscoveryLabels.UNREAD_NOTE + "access denied"));

        assertThat(refusalOf("unread", "{latest: {cluster: etcd}}")).isEqualTo(Reason.STORE_DENIED);
        assertThat(fixture.sources()
                        .choose(
                                of("before", "{latest: {cluster: etcd, before: '2026-12-31T00:00:00Z'}}"),
                                Optional.empty())
                        .object()
                        .key())
                .isEqualTo(stored.key());
    }

    @Test
    void rejectsLatestIfDiscoveredClustersAlternate() throws ProblemException {
        StoredObjectReport stored = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        String latest = "{latest: {cluster: etcd}}";
        discovered("a", stored, 1, PreflightFixture.CLUSTER_ID);
        discovered("b", stored, 2, "beef");
        discovered("c", stored, 3, "beef");
        assertThat(fixture.sources()
                        .choose(of("restored-once", latest), Optional.empty())
                        .object()
                        .key())
                .as("ids that follow each other are one etcd's")
                .isEqualTo(stored.key());

        discovered("d", stored, 4, PreflightFixture.CLUSTER_ID);
        assertThat(refusalOf("turns", latest)).isEqualTo(Reason.FOREIGN_CLUSTER);
        assertThat(fixture.sources()
                        .choose(of("by-name", "{backup: {name: d}}"), Optional.empty())
                        .object()
                        .key())
                .isEqualTo(stored.key());
    }

    /** The fixture's only store has the copy. The original destination does not exist. */
    @Core
    @Test
    void suggestsAndUsesCopyIfOriginalStoreIsLost() throws ProblemException {
        StoredObjectReport copy = fixture.storeSnapshot("etcd", "nightly", SNAPSHOT, UnaryOperator.identity());
        EtcdBackup backup = fixture.backup("nightly", "etcd", in("gone", copy), PreflightFixture.BACKUP_TIME);
        fixture.setCopies(
                backup,
                List.of(
                        report(fixture.namespace(), BackupPhase.COMPLETED, copy),
                        report("tape", BackupPhase.RETRYING, null),
                        report("burnt", BackupPhase.FAILED, null)));
        String from = "from: " + fixture.namespace();

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> fixture.sources().choose(of("lost", "{backup: {name: nightly}}"), Optional.empty()))
                .withMessageContaining("there is no EtcdBackupDestination gone")
                .withMessageContaining("a verified copy of EtcdBackup/nightly is in " + fixture.namespace())
                .withMessageContaining("cancel this EtcdRestore if it is waiting, and create another")
                .withMessageContaining("source: {backup: {name: nightly, " + from + "}}")
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo(Reason.DESTINATION_NOT_FOUND));
        assertThat(fixture.sources()
                        .choose(of("by-copy", "{backup: {name: nightly, " + from + "}}"), Optional.empty())
                        .object())
                .satisfies(chosen -> {
                    assertThat(chosen.destination()).isEqualTo(fixture.namespace());
                    assertThat(chosen.key()).isEqualTo(copy.key());
                });
        assertThat(refusalOf("later", "{backup: {name: nightly, from: tape}}")).isEqualTo(Reason.RUNNING);
        assertThat(refusalOf("never", "{backup: {name: nightly, from: burnt}}")).isEqualTo(Reason.BACKUP_NOT_FOUND);
        assertThat(refusalOf("nowhere", "{backup: {name: nightly, from: moon}}"))
                .isEqualTo(Reason.BACKUP_NOT_FOUND);
    }

    private static CopyReport report(String destination, BackupPhase phase, @Nullable StoredObjectReport object) {
        return new CopyReport(destination, phase, 1, PreflightFixture.BACKUP_TIME, null, null, object, null, null);
    }

    private static StoredObjectReport in(String destination, StoredObjectReport stored) {
        return new StoredObjectReport(
                destination,
                stored.key(),
                stored.version(),
                stored.size(),
                stored.sha256(),
                stored.checksum(),
                stored.manifestKey(),
                stored.manifestVersion(),
                stored.encrypted());
    }

    private void discovered(String name, StoredObjectReport object, int minute, String clusterId) {
        EtcdBackup backup =
                fixture.backup(name, "etcd", object, PreflightFixture.BACKUP_TIME.plusSeconds(60L * minute), clusterId);
        fixture.markDiscovered(backup);
    }

    private Reason refusalOf(String name, String source) {
        EtcdRestore restore = of(name, source);
        try {
            fixture.sources().choose(restore, Optional.empty());
        } catch (ProblemException problem) {
            return problem.reason();
        }
        throw new AssertionError(source + " was taken");
    }

    private EtcdRestore of(String name, String source) {
        return fixture.restore(name, "source: " + source + "\ntarget: {statefulSet: {name: etcd}}\n");
    }

    private void put(String key, byte[] content) {
        bucket.server().requests().put(bucket.name(), key, content);
    }

    private Reason refusal(String key, String more) {
        EtcdRestore restore = object("refused-" + Integer.toHexString((key + more).hashCode()), key, more);
        try {
            fixture.sources().choose(restore, Optional.empty());
        } catch (ProblemException problem) {
            return problem.reason();
        }
        throw new AssertionError(key + " was taken");
    }

    private EtcdRestore object(String name, String key, String more) {
        return fixture.restore(name, """
                source: {object: {destination: {name: %s}, key: %s%s}}
                target: {statefulSet: {name: etcd}}
                """.formatted(fixture.namespace(), key, more));
    }
}
