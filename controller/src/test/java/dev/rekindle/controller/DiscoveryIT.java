package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.DiscoveredReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.api.backup.Verification.Result;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.fault.RequestMatch;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests discovery of stored backups whose resources are lost. */
@ApiServer
class DiscoveryIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final LeapingClock CLOCK = new LeapingClock();
    private static ApiFixture installed;
    private static RunningController controller;
    private static EtcdProcess etcd;

    private ApiFixture site;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace) {
        installed = ApiFixture.of(api, namespace);
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put("name", "rekindle");
        controller = RunningController.start(
                api,
                namespace.name(),
                RunningController.Options.DEFAULT.withConcurrency(1).withClock(CLOCK));
    }

    @AfterAll
    static void uninstall() {
        controller.close();
        installed.close();
        etcd.close();
    }

    @BeforeEach
    void prepare(TestNamespace namespace) {
        site = installed.beside(namespace);
        site.client()
                .namespaces()
                .withName(namespace.name())
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .addToLabels("rekindle.dev/restore", "enabled")
                        .endMetadata()
                        .build());
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Core
    @Test
    void recreatesBackupAndVerifiesOnRequest(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        EtcdBackup lost = lost("nightly", destination);

        assertThat(discovered(destination, 100)).satisfies(report -> {
            assertThat(report.listed()).isEqualTo(1);
            assertThat(report.found()).isEqualTo(1);
            assertThat(report.created()).isEqualTo(1);
            assertThat(report.notes()).isEmpty();
        });

        EtcdBackup again = site.get("nightly");
        assertThat(again.getMetadata().getUid()).isNotEqualTo(lost.getMetadata().getUid());
        assertThat(again.getMetadata().getFinalizers()).isEmpty();
        assertThat(again.getSpec().deletionPolicy()).isEqualTo(DeletionPolicy.RETAIN);
        EtcdBackupStatus status = again.getStatus();
        assertThat(status.phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(status.message()).contains("found in the store").contains("not verified here yet");
        assertThat(status.attempts()).isEmpty();
        assertThat(status.cluster()).isEqualTo("edge");
        assertThat(status.object()).isEqualTo(lost.getStatus().object());
        assertThat(status.snapshot()).isEqualTo(lost.getStatus().snapshot());
        assertThat(status.source()).isEqualTo(lost.getStatus().source());
        assertThat(requireNonNull(status.discovered()).backupUid())
                .isEqualTo(lost.getMetadata().getUid());
        assertThat(ApiFixture.isTrue(status.conditions(), Condition.READY)).isTrue();
        assertThat(results(status))
                .containsEntry(Layer.TRAILER, Result.SKIPPED)
                .containsEntry(Layer.STRUCTURE, Result.SKIPPED)
                .containsEntry(Layer.HASH_KV, Result.SKIPPED)
                .containsEntry(Layer.MEMBERS, Result.SKIPPED)
                .containsEntry(Layer.STORE, Result.PASSED)
                .containsEntry(Layer.MANIFEST, Result.PASSED);

        assertThat(discovered(destination, 99)).satisfies(report -> {
            assertThat(report.found()).isEqualTo(1);
            assertThat(report.created()).isZero();
        });
        assertThat(names()).containsExactly("nightly");

        EtcdBackupStatus proved = verified("nightly", "once");
        assertThat(proved.message()).contains("every byte read from the store and verified");
        assertThat(results(proved))
                .containsEntry(Layer.TRAILER, Result.PASSED)
                .containsEntry(Layer.STRUCTURE, Result.PASSED)
                .containsEntry(Layer.HASH_KV, Result.PASSED)
                .containsEntry(Layer.MEMBERS, Result.SKIPPED);

        patch("nightly", "{\"spec\":{\"deletionPolicy\":\"Delete\"}}");
        Await.pollSlowly(
                "the finalizer",
                PATIENCE,
                () -> !site.get("nightly").getMetadata().getFinalizers().isEmpty());
        site.delete("nightly");
        site.awaitGone("nightly", PATIENCE);
        assertThat(keys(bucket)).isEmpty();
    }

    @Slow
    @Test
    void ignoresWrongMarkIfSignaturesAreRequired(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        SigningKeys keys = SigningKeys.generate();
        site.secret("marks", Map.of("privateKey", keys.privatePem()));
        String destination = site.destination(
                bucket,
                bucket.server().access(),
                "{from: All}",
                "signing: {keySecret: {name: marks}, required: true, trustedKeys: ["
                        + Serialization.asJson(keys.publicPem()) + "]}");
        String key = requireNonNull(lost("nightly", destination).getStatus().object())
                .key();
        bucket.server().requests().put(bucket.name(), "production/" + key + ".suspect", new byte[1]);

        assertThat(discovered(destination, 100).created()).isOne();
        assertThat(site.get("nightly").getStatus().message()).doesNotContain("suspect");
    }

    @Test
    void showsSuspectMarkAndDeletesItWithTheBackup(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        String key = requireNonNull(lost("nightly", destination).getStatus().object())
                .key();
        bucket.server().requests().put(bucket.name(), "production/" + key + ".suspect", new byte[1]);

        assertThat(discovered(destination, 100).notes()).isEmpty();
        assertThat(site.get("nightly").getStatus().message()).startsWith("suspect: ");

        patch("nightly", "{\"spec\":{\"deletionPolicy\":\"Delete\"}}");
        Await.pollSlowly(
                "the finalizer",
                PATIENCE,
                () -> !site.get("nightly").getMetadata().getFinalizers().isEmpty());
        site.delete("nightly");
        site.awaitGone("nightly", PATIENCE);
        assertThat(keys(bucket)).isEmpty();
    }

    @Core
    @Test
    void reportsDeniedManifestAsUnreadAndNotAsChanged(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (FaultServer faults = FaultServer.inFrontOf(bucket.server().access().endpoint())) {
            String destination =
                    site.destination(bucket, bucket.server().access().at(faults.url()), "{from: All}");
            lost("first", destination);
            discovered(destination, 100);
            lost("second", destination);
            faults.script(
                    RequestMatch.method("GET").path(".*[.]manifest[.]json"),
                    Fault.reply(HttpReply.s3Error(403, "AccessDenied")));

            DiscoveryReport report = discovered(destination, 99);
            EtcdBackupStatus status = verified("first", "once");

            assertThat(report.message()).contains("1 could not be read").doesNotContain("foreign");
            assertThat(report.notes().getFirst().message()).startsWith("cannot read it from the store");
            assertThat(status.phase()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(status.message()).contains("could not be verified (StoreDenied)");
        }
    }

    @Test
    void backupOfAnEarlierNamespaceIsNamedAsSuchOrLeftOut(@ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws IOException {
        String destination = site.destination(bucket);
        String manifestKey =
                "production/" + stored(lost("nightly", destination)).manifestKey();
        Manifest real = ManifestJson.read(bucket.server().requests().get(bucket.name(), manifestKey), "real");
        Instant then = Instant.parse("2020-01-01T00:00:00Z");
        copy(
                bucket,
                site.namespace() + "/edge/old",
                real,
                named(real.backup(), "old", "edge"),
                real.source(),
                new Manifest.Times(then, then, 1));

        discovered(destination, 100);
        assertThat(site.get("old").getStatus().message()).contains("an earlier namespace");
        assertThat(site.get("nightly").getStatus().message()).doesNotContain("earlier");

        site.client()
                .resources(EtcdBackupDestination.class)
                .withName(destination)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"inheritedBackups\": \"Refused\"}}");
        site.delete("old");
        assertThat(discovered(destination, 99).notes().toString()).contains("inheritedBackups");
        assertThat(names()).containsExactly("nightly");
    }

    @Test
    void neverTouchesAnotherBackupOfTheName(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        EtcdBackup lost = lost("nightly", destination);
        Await.pollSlowly(
                "another second, since keys tell seconds",
                PATIENCE,
                () -> Instant.now().getEpochSecond() > started(lost) + 1);
        site.backup("nightly", destination, etcd.clientUrl());
        EtcdBackupStatus other = site.awaitEnd("nightly");

        assertThat(discovered(destination, 100).created()).isEqualTo(1);
        assertThat(discovered(destination, 99).created()).isZero();

        assertThat(names()).hasSize(2).allMatch(name -> name.matches("nightly(-[0-9a-f]{8})?"));
        assertThat(site.get("nightly").getStatus()).isEqualTo(other);
        String suffixed = names().stream()
                .filter(name -> !name.equals("nightly"))
                .findFirst()
                .orElseThrow();
        assertThat(site.get(suffixed).getStatus().object())
                .isEqualTo(lost.getStatus().object());

        site.delete(suffixed);
        site.awaitGone(suffixed, PATIENCE);
        assertThat(keys(bucket))
                .as("deleting what was discovered deletes no object")
                .hasSize(4);
        assertThat(discovered(destination, 98).created())
                .as("it comes back, under the same name")
                .isEqualTo(1);
        assertThat(names()).contains(suffixed);
    }

    @Test
    void concurrentAndKilledRunsCreateNoDuplicates(KubernetesApi api, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        EtcdBackup killed = lost("a", destination);
        lost("b", destination);
        lost("c", destination);
        String key = stored(killed).key();
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata:
                  name: a
                  namespace: %1$s
                  labels: {rekindle.dev/discovered: %2$s}
                  annotations: {rekindle.dev/discovered-key: %3$s}
                spec:
                  source: {endpoints: {name: edge, urls: ["%4$s"], discovery: NamedOnly}}
                  destination: {name: %2$s}
                ---
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata:
                  name: of-nothing
                  namespace: %1$s
                  labels: {rekindle.dev/discovered: %2$s}
                  annotations: {rekindle.dev/discovered-key: %1$s/edge/gone.db}
                spec:
                  source: {endpoints: {name: edge, urls: ["%4$s"], discovery: NamedOnly}}
                  destination: {name: %2$s}
                """.formatted(site.namespace(), destination, key, etcd.clientUrl()));
        site.backup("other", destination, etcd.clientUrl());
        site.awaitEnd("other");
        assertThat(site.get("a").getStatus())
                .as("it is nobody's to run, though others that came later were")
                .isNull();

        try (var _ = RunningController.start(api, installed.namespace(), 1)) {
            discovered(destination, 100);
            Await.pollSlowly(
                    "all to be said",
                    PATIENCE,
                    () ->
                            site
                                    .client()
                                    .resources(EtcdBackup.class)
                                    .inNamespace(site.namespace())
                                    .list()
                                    .getItems()
                                    .stream()
                                    .allMatch(one -> one.getStatus() != null));
        }

        assertThat(names()).containsExactlyInAnyOrder("a", "b", "c", "other");
        assertThat(site.get("a").getStatus().object())
                .isEqualTo(killed.getStatus().object());
        assertThat(keys(bucket)).hasSize(8);
    }

    /** Its controller was killed between creation and status, and the other store has a copy of the same object. */
    @Test
    void copyInSecondStoreCreatesNoDuplicate(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String first = site.destination(bucket);
        String second = site.destination(bucket);
        EtcdBackup lost = lost("a", first);
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata:
                  name: a
                  namespace: %s
                  labels: {rekindle.dev/discovered: %s}
                  annotations: {rekindle.dev/discovered-key: %s, rekindle.dev/discovered-writer: %s}
                spec:
                  source: {endpoints: {name: edge, urls: ["%s"], discovery: NamedOnly}}
                  destination: {name: %2$s}
                """.formatted(
                site.namespace(), first, stored(lost).key(), lost.getMetadata().getUid(), etcd.clientUrl()));

        assertThat(discovered(second, 100).created()).isZero();
        assertThat(names()).containsExactly("a");
        assertThat(site.get("a").getStatus())
                .as("what lies in the first store is told by its own look")
                .isNull();

        try (var _ = CLOCK.leap(Duration.ofMinutes(2))) {
            assertThat(discovered(second, 101).created())
                    .as("the second takes it over, as nobody looks through the first")
                    .isEqualTo(1);
        }
        assertThat(names()).containsExactly("a");
        assertThat(stored(site.get("a")).destination()).isEqualTo(second);
    }

    @Test
    void createsNoBackupForASalvage(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws ManifestException {
        String destination = site.destination(bucket);
        String key = "production/" + stored(lost("saved", destination)).manifestKey();
        byte[] manifest =
                ManifestJson.write(ManifestJson.read(bucket.server().requests().get(bucket.name(), key), key)
                        .withSalvage(new Salvaged(Salvaged.Label.PARTIAL, 0, true, List.of())));
        bucket.server().requests().put(bucket.name(), key, manifest);

        assertThat(discovered(destination, 100).notes())
                .singleElement()
                .satisfies(note -> assertThat(note.message()).contains("salvaged, partial", "source.object"));
        assertThat(names()).isEmpty();
    }

    @Test
    void reportsSkippedObjects(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        lost("old", destination);
        EtcdBackup newer = lost("newer", destination);
        String directory = "production/" + site.namespace() + "/edge/";
        put(bucket, directory + "alone-20200101T000000Z.db");
        put(bucket, directory + "odd-20200101T000001Z.db");
        put(bucket, directory + "odd-20200101T000001Z.manifest.json");
        put(bucket, "production/readme.txt");
        put(bucket, "production/there-is-none/edge/x-20260101T000000Z.db");
        byte[] manifest = bucket.server()
                .requests()
                .get(bucket.name(), "production/" + stored(newer).manifestKey());
        bucket.server()
                .requests()
                .put(
                        bucket.name(),
                        "production/" + stored(newer).manifestKey(),
                        new String(manifest, StandardCharsets.UTF_8)
                                .replace("\"uid\"", "\"uid-that-nobody-knows\"")
                                .getBytes(StandardCharsets.UTF_8));

        assertThat(discovered(destination, 100)).satisfies(report -> {
            assertThat(report.listed()).isEqualTo(5);
            assertThat(report.created()).isEqualTo(1);
            assertThat(report.foreign()).isEqualTo(4);
            assertThat(report.elsewhere()).isEqualTo(1);
            assertThat(report.notes().stream()
                            .collect(Collectors.toMap(DiscoveryReport.Note::where, DiscoveryReport.Note::message)))
                    .hasSize(5)
                    .hasEntrySatisfying("readme.txt", why -> assertThat(why).contains("the key does not match"))
                    .hasEntrySatisfying(
                            "there-is-none/", why -> assertThat(why).contains("there is no namespace there-is-none"))
                    .hasEntrySatisfying(
                            site.namespace() + "/edge/alone-20200101T000000Z.db",
                            why -> assertThat(why).contains("without a manifest"))
                    .hasEntrySatisfying(
                            stored(newer).key(), why -> assertThat(why).contains("names no EtcdBackup"));
            assertThat(report.message())
                    .contains("4 foreign")
                    .contains("1 in namespaces that are missing or not permitted");
        });
        assertThat(names()).containsExactly("old");

        site.client()
                .namespaces()
                .withName(site.namespace())
                .edit(one -> new NamespaceBuilder(one)
                        .editMetadata()
                        .removeFromLabels("rekindle.dev/restore")
                        .endMetadata()
                        .build());
        site.delete("old");
        site.awaitGone("old", PATIENCE);
        assertThat(discovered(destination, 99)).satisfies(report -> {
            assertThat(report.elsewhere()).isEqualTo(5);
            assertThat(report.created()).isZero();
            assertThat(report.notes())
                    .anyMatch(note -> note.where().equals(site.namespace() + "/")
                            && note.message().contains("kubectl label namespace"));
        });
    }

    @Core
    @Test
    void skipsInvalidBackupAndContinues(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws Exception {
        String destination = site.destination(bucket);
        EtcdBackup lost = lost("nightly", destination);
        Manifest real = ManifestJson.read(
                bucket.server()
                        .requests()
                        .get(bucket.name(), "production/" + stored(lost).manifestKey()),
                "real");
        Manifest.Subject taken = real.backup();
        String edge = site.namespace() + "/edge/";
        Instant now = Instant.now();
        String noName = copy(bucket, edge + "no-name", real, named(taken, "", "edge"), real.source(), real.time());
        String capital = copy(bucket, edge + "capital", real, named(taken, "A_b", "edge"), real.source(), real.time());
        String other =
                copy(bucket, edge + "other-etcd", real, named(taken, "other-etcd", "core"), real.source(), real.time());
        String future = copy(
                bucket,
                edge + "future",
                real,
                named(taken, "future", "edge"),
                real.source(),
                new Manifest.Times(now, now.plus(Duration.ofDays(3)), 1));
        String uncreated = copy(
                bucket,
                edge + "uncreated",
                real,
                named(taken, "uncreated", "edge"),
                source(real.source(), "no URL", real.source().linearizableRevision()),
                real.time());
        String unsaid = copy(
                bucket,
                edge + "unsaid",
                real,
                named(taken, "unsaid", "edge"),
                source(real.source(), real.source().endpoint(), -1),
                real.time());

        assertThat(discovered(destination, 100)).satisfies(report -> {
            assertThat(report.lastFailureTime()).isNull();
            assertThat(report.created()).isEqualTo(1);
            assertThat(report.foreign()).isEqualTo(6);
            assertThat(report.notes().stream()
                            .collect(Collectors.toMap(DiscoveryReport.Note::where, DiscoveryReport.Note::message)))
                    .hasSize(6)
                    .containsKeys(noName, capital)
                    .hasEntrySatisfying(other, why -> assertThat(why).contains("is not stored under"))
                    .hasEntrySatisfying(future, why -> assertThat(why).contains("already stored at"))
                    .hasEntrySatisfying(uncreated, why -> assertThat(why).contains("rejected its EtcdBackup"))
                    .hasEntrySatisfying(
                            unsaid, why -> assertThat(why).contains("rejected the status of its EtcdBackup"));
        });
        assertThat(names()).as("no mark is left behind").containsExactly("nightly");
    }

    @Test
    void discoversNewestOfEachEtcd(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        EtcdBackup first = lost("z-first", destination);
        Await.pollSlowly(
                "another second, since keys tell seconds",
                PATIENCE,
                () -> Instant.now().getEpochSecond() > started(first) + 1);
        lost("a-second", destination);

        DiscoveryReport report = discovered(destination, 1);

        assertThat(report.listed()).isEqualTo(2);
        assertThat(report.found()).isEqualTo(1);
        assertThat(names()).containsExactly("a-second");
    }

    @Core
    @Test
    void reportsObjectThatDiffersFromManifest(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        EtcdBackup lost = lost("nightly", destination);
        String key = "production/" + stored(lost).key();
        byte[] sound = bucket.server().requests().get(bucket.name(), key);
        byte[] damaged = sound.clone();
        damaged[damaged.length / 2] ^= 1;
        bucket.server().requests().put(bucket.name(), key, damaged);

        assertThat(discovered(destination, 100).created()).isEqualTo(1);
        assertThat(results(site.get("nightly").getStatus())).containsEntry(Layer.STORE, Result.SKIPPED);

        EtcdBackupStatus refuted = verified("nightly", "once");
        assertThat(refuted.phase()).isEqualTo(BackupPhase.FAILED);
        assertThat(refuted.message()).startsWith("do not restore it: ");
        assertThat(ApiFixture.isTrue(refuted.conditions(), Condition.READY)).isFalse();
        assertThat(results(refuted)).containsEntry(Layer.STORE, Result.FAILED);
        assertThat(refuted.conditions())
                .filteredOn(condition -> condition.type().equals(Condition.STALLED))
                .singleElement()
                .satisfies(condition -> assertThat(condition.reason()).isEqualTo("ObjectChanged"));

        bucket.server().requests().put(bucket.name(), key, sound);
        EtcdBackupStatus other = verified("nightly", "twice");
        assertThat(other.message()).contains("has changed since discovery: expected version");
    }

    /** Takes a backup and deletes its resource. */
    private EtcdBackup lost(String name, String destination) {
        site.backup(name, destination, etcd.clientUrl());
        site.awaitEnd(name);
        EtcdBackup backup = requireNonNull(site.get(name));
        site.delete(name);
        site.awaitGone(name, PATIENCE);
        return backup;
    }

    /** Runs discovery with this limit and waits for the report. */
    private DiscoveryReport discovered(String destination, int limit) {
        EtcdBackupDestination asked = site.client()
                .resources(EtcdBackupDestination.class)
                .withName(destination)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"discovery\":{\"interval\":\"168h\",\"limit\":" + limit + "}}}");
        Await.pollSlowly(
                destination + " to be looked through",
                PATIENCE,
                () -> report(destination)
                        .filter(report -> asked.getMetadata().getGeneration().equals(report.observedGeneration()))
                        .isPresent(),
                () -> "; it is " + site.destination(destination).getStatus());
        return report(destination).orElseThrow();
    }

    private Optional<DiscoveryReport> report(String destination) {
        return Optional.ofNullable(site.destination(destination).getStatus()).map(status -> status.discovery());
    }

    private EtcdBackupStatus verified(String name, String request) {
        patch(name, "{\"metadata\":{\"annotations\":{\"rekindle.dev/verify\":\"" + request + "\"}}}");
        return site.await(
                name,
                "verified",
                status -> Optional.ofNullable(status.discovered())
                        .map(DiscoveredReport::verifyAnswered)
                        .equals(Optional.of(request)));
    }

    private void patch(String name, String patch) {
        site.client()
                .resources(EtcdBackup.class)
                .inNamespace(site.namespace())
                .withName(name)
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private List<String> names() {
        return site.client().resources(EtcdBackup.class).inNamespace(site.namespace()).list().getItems().stream()
                .map(one -> one.getMetadata().getName())
                .toList();
    }

    private static long started(EtcdBackup backup) {
        return requireNonNull(backup.getStatus().startTime()).getEpochSecond();
    }

    private static StoredObjectReport stored(EtcdBackup backup) {
        return requireNonNull(backup.getStatus().object());
    }

    private static Map<Layer, Result> results(EtcdBackupStatus status) {
        return status.verification().stream().collect(Collectors.toMap(Verification::layer, Verification::result));
    }

    /** Stores an object and a manifest with these values, and returns the key. */
    private static String copy(
            S3Bucket bucket,
            String base,
            Manifest real,
            Manifest.Subject backup,
            Manifest.Source source,
            Manifest.Times time) {
        String key = base + "-20200101T000000Z";
        Manifest.StoredBytes bytes = real.object();
        var manifest = new Manifest(
                real.format(),
                new Manifest.StoredBytes(key + ".db", bytes.version(), 1, bytes.sha256(), bytes.checksum()),
                real.encoding(),
                real.snapshot(),
                source,
                backup,
                time,
                real.tool());
        put(bucket, "production/" + key + ".db");
        bucket.server()
                .requests()
                .put(bucket.name(), "production/" + key + ".manifest.json", ManifestJson.write(manifest));
        return key + ".db";
    }

    private static Manifest.Subject named(Manifest.Subject real, String name, String cluster) {
        return new Manifest.Subject(
                Optional.of(name),
                real.namespace(),
                Optional.of("uid-of-" + name),
                Optional.of(cluster),
                real.clusterUid());
    }

    private static Manifest.Source source(Manifest.Source real, String endpoint, long revision) {
        return new Manifest.Source(
                real.clusterId(),
                real.memberId(),
                real.memberName(),
                endpoint,
                real.etcdVersion(),
                revision,
                real.comparison(),
                real.members());
    }

    private static void put(S3Bucket bucket, String key) {
        bucket.server().requests().put(bucket.name(), key, new byte[] {1});
    }

    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream()
                .filter(key -> !key.contains("rekindle-probe-"))
                .toList();
    }
}
