package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.controller.backup.BackupReconciler;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Access;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests copies with the whole controller, between two different real stores. */
@ApiServer
class CopyControllerIT {
    private static final int MEBIBYTE = 1 << 20;

    /** Twice the limit of concurrent calls to one store. */
    private static final int RECONCILERS = 16;

    private static final int DELETED_AT_ONCE = RECONCILERS + 4;

    private static final Duration SOON = Duration.ofMinutes(1);

    private static ApiFixture installed;
    private static RunningController controller;
    private static EtcdProcess etcd;

    private S3Bucket first;
    private S3Bucket second;
    private ApiFixture site;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace) {
        installed = ApiFixture.of(api, namespace);
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put("name", "rekindle");
        controller = start(api);
    }

    private static RunningController start(KubernetesApi api) {
        return RunningController.start(
                api,
                installed.namespace(),
                RunningController.Options.DEFAULT.withConcurrency(1).withReconcilers(RECONCILERS));
    }

    @AfterAll
    static void uninstall() {
        controller.close();
        installed.close();
        etcd.close();
    }

    @BeforeEach
    void prepare(
            TestNamespace namespace,
            @ObjectStore(value = StoreServer.MINIO, options = BucketOption.VERSIONING) S3Bucket first,
            @ObjectStore(StoreServer.MINIO) S3Bucket second) {
        this.first = first;
        this.second = second;
        site = installed.beside(namespace);
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Core
    @Test
    void theSecondStoreHasTheSameBytesAndAManifestOfItsOwn() {
        String to = site.destination(second);
        backup("nightly", site.destination(first), to);

        EtcdBackupStatus status = awaitCopied("nightly");

        StoredObjectReport original = requireNonNull(status.object());
        CopyReport copy = status.copies().getFirst();
        StoredObjectReport stored = requireNonNull(copy.object());
        assertThat(copy.phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(copy.attempts()).isEqualTo(1);
        assertThat(stored.destination()).isEqualTo(to);
        assertThat(stored.key()).isEqualTo(original.key());
        assertThat(stored.sha256()).isEqualTo(original.sha256());
        assertThat(get(second, stored.key())).isEqualTo(get(first, original.key()));
        JsonNode manifest = Serialization.unmarshal(
                new String(get(second, requireNonNull(stored.manifestKey())), StandardCharsets.UTF_8), JsonNode.class);
        assertThat(manifest.at("/object/version").asText()).isEqualTo(stored.version());
        assertThat(manifest.at("/backup/uid").asText())
                .isEqualTo(site.get("nightly").getMetadata().getUid());
        site.await(
                "nightly",
                "free to go",
                _ -> site.get("nightly").getMetadata().getFinalizers().isEmpty());
    }

    @Test
    void historyGoesWithTheCopy(@TempDir Path directory) throws IOException {
        String from = site.destination(first);
        String to = site.destination(second);
        backup("one", from, to);
        var key = new ObjectKey(
                "production/" + requireNonNull(awaitCopied("one").object()).key());
        try (var store = FileStore.open(directory)) {
            StoredHistory.publish(
                    store, BackupKeys.directoryOf(key), HistoryRecord.undone(Instant.now(), "aa"), Optional.empty());
            ObjectKey record =
                    store.list(ObjectPrefix.ROOT).objects().getFirst().key();
            first.server().requests().put(first.name(), record.value(), Files.readAllBytes(store.path(record)));
        }

        backup("two", from, to);

        awaitCopied("two");
        assertThat(keys(second)).anyMatch(name -> name.endsWith(".record"));
    }

    @Test
    void deniedCopyBlocksNoBackupAndIsRetried() {
        S3Access denied = second.server().access().as(second.server().accessKey(), "wrong-secret-key");
        String to = site.destination(second, denied, "{from: All}");
        backup("nightly", site.destination(first), to);

        EtcdBackupStatus before = awaitCopy("nightly", "refused", copy -> copy.phase() == BackupPhase.RETRYING);

        assertThat(before.phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(ApiFixture.isTrue(before.conditions(), Condition.READY)).isTrue();
        assertThat(copied(before).reason()).isEqualTo("StoreDenied");
        assertThat(copied(before).message()).startsWith("no copy in " + to + " yet: ");
        assertThat(Serialization.asYaml(before)).doesNotContain("wrong-secret-key");
        assertThat(site.get("nightly").getMetadata().getFinalizers()).isNotEmpty();
        site.changeSecret(to, second.server().secretKey());
        assertThat(awaitCopied("nightly").copies().getFirst().attempts()).isGreaterThan(1);
    }

    @Test
    void deleteRemovesTheCopyTooAndWaitsForItsStore() {
        String to = site.destination(second);
        backup("held", site.destination(first), to, "deletionPolicy: Delete");
        awaitCopied("held");
        site.changeSecret(to, "wrong-secret-key");

        site.delete("held");

        EtcdBackupStatus status = site.await("held", "deleting", now -> now.phase() == BackupPhase.DELETING);
        assertThat(status.message()).contains("StoreDenied").contains("set deletionPolicy: Retain");
        assertThat(keys(first)).isEmpty();
        assertThat(keys(second)).hasSize(2);
        site.changeSecret(to, second.server().secretKey());
        site.awaitGone("held", SOON);
        assertThat(keys(second)).isEmpty();
    }

    @Test
    void deleteRemovesACopyThatTheStatusKnowsNothingOf() {
        String to = site.destination(second);
        backup("forgotten", site.destination(first), to, "deletionPolicy: Delete");
        awaitCopied("forgotten");
        // The status after the API server was down when the copy finished, and the store denied all later attempts.
        patchStatus(
                "forgotten",
                Serialization.asJson(Map.of(
                        "copies",
                        List.of(Map.of(
                                "destination", to, "phase", "Failed", "attempts", 2, "reason", "StoreDenied")))));

        site.delete("forgotten");

        site.awaitGone("forgotten", SOON);
        assertThat(keys(first)).isEmpty();
        assertThat(keys(second)).isEmpty();
    }

    @Test
    void unresponsiveCopyStoreBlocksOnlyItsOwnBackups(KubernetesApi api) {
        try (TcpFaultProxy silent =
                TcpFaultProxy.inFrontOf(second.server().endpoint().getPort())) {
            String to = site.destination(second, second.server().access().at(URI.create(silent.url())), "{from: All}");
            String from = site.destination(first);
            backup("copied", from, to, "deletionPolicy: Delete");
            awaitCopied("copied");
            EtcdBackup copied = site.get("copied");
            silent.arm(TcpFault.freeze(TcpFault.Direction.TO_SERVER, 0).withScope(TcpFault.Scope.FROM_THEN_ON));
            controller.close();
            try {
                for (int i = 0; i < DELETED_AT_ONCE; i++) {
                    deleted("deleted-" + i, copied);
                }
            } finally {
                controller = start(api);
            }
            Await.pollSlowly("some to be waited for", SOON, () -> !waited().isEmpty());
            site.backup("next", from, etcd.clientUrl());

            site.await("next", "complete", SOON, now -> now.phase() == BackupPhase.COMPLETED);
            assertThat(waited()).as("what waits for its store").isNotEmpty();
        }
    }

    /**
     * Returns the deleting backups that report a wait. Those that are blocked in a call to the store report nothing.
     */
    private List<EtcdBackup> waited() {
        return site.client().resources(EtcdBackup.class).inNamespace(site.namespace()).list().getItems().stream()
                .filter(backup ->
                        backup.getStatus() != null && backup.getStatus().phase() == BackupPhase.DELETING)
                .toList();
    }

    /** Creates a deleting clone of a backup, before the controller starts. */
    private void deleted(String name, EtcdBackup other) {
        var backup = new EtcdBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(site.namespace())
                .withFinalizers(BackupReconciler.FINALIZER)
                .build());
        backup.setSpec(other.getSpec());
        EtcdBackup created = site.client().resource(backup).create();
        created.setStatus(other.getStatus());
        site.client().resource(created).updateStatus();
        site.delete(name);
    }

    private void patchStatus(String name, String status) {
        site.client()
                .resource(site.get(name))
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Map.of("status", Serialization.unmarshal(status, JsonNode.class))));
    }

    @Core
    @Test
    void deletionEndsACopyThatIsBeingMadeAndLeavesNothingOfIt() {
        try (EtcdProcess large = EtcdProcess.of(EtcdVersion.V3_6).start();
                TcpFaultProxy slow = TcpFaultProxy.inFrontOf(
                                second.server().endpoint().getPort())
                        .throttle(TcpFault.Direction.TO_SERVER, MEBIBYTE / 16)) {
            for (int i = 0; i < 16; i++) {
                large.api().put(Bytes.of("filling-" + i), Bytes.of("x".repeat(MEBIBYTE / 2)));
            }
            S3Access behind = second.server().access().at(URI.create(slow.url()));
            String to = site.destination(second, behind, "{from: All}");
            site.backup("doomed", site.destination(first), large.clientUrl(), "copies: [" + to + "]");
            awaitCopy("doomed", "copied", copy -> copy.phase() == BackupPhase.RUNNING && bytes(copy) > 0);

            site.delete("doomed");

            site.awaitGone("doomed", SOON);
            assertThat(keys(first)).as("retained").hasSize(2);
            assertThat(keys(second)).isEmpty();
        }
    }

    @Test
    void refusesCopyToSameLocation() {
        String from = site.destination(first);
        backup("alone", from, site.destination(first));

        EtcdBackupStatus status = awaitCopy("alone", "refused", copy -> copy.phase() == BackupPhase.FAILED);

        assertThat(copied(status).reason()).isEqualTo("KeyTaken");
        assertThat(copied(status).message()).contains("point to the same location");
        assertThat(keys(first)).hasSize(2);
    }

    @Test
    void doesNotCopyLostObject() {
        S3Access denied = second.server().access().as(second.server().accessKey(), "wrong-secret-key");
        String to = site.destination(second, denied, "{from: All}");
        backup("damaged", site.destination(first), to);
        EtcdBackupStatus before = awaitCopy("damaged", "refused", copy -> copy.phase() == BackupPhase.RETRYING);
        String key = requireNonNull(before.object()).key();
        byte[] bytes = get(first, key);
        bytes[bytes.length / 2] ^= 1;
        first.server().requests().put(first.name(), "production/" + key, bytes);

        site.changeSecret(to, second.server().secretKey());

        EtcdBackupStatus status = awaitCopy("damaged", "given up", copy -> copy.phase() == BackupPhase.FAILED);
        assertThat(copied(status).reason()).isIn("SnapshotCorrupt", "ObjectChanged");
        assertThat(keys(second)).isEmpty();
    }

    @Slow
    @Test
    void adoptsNoUnsignedCopyIfTheDestinationSigns() {
        site.secret("signing-key", Map.of("privateKey", SigningKeys.generate().privatePem()));
        S3Access denied = second.server().access().as(second.server().accessKey(), "wrong-secret-key");
        String to = site.destination(second, denied, "{from: All}", "signing: {keySecret: {name: signing-key}}");
        backup("planted", site.destination(first), to);
        var original = requireNonNull(awaitCopy("planted", "refused", copy -> copy.phase() == BackupPhase.RETRYING)
                .object());
        String manifest = requireNonNull(original.manifestKey());
        for (String key : List.of(original.key(), manifest)) {
            second.server().requests().put(second.name(), "production/" + key, get(first, key));
        }

        site.changeSecret(to, second.server().secretKey());

        var ended = awaitCopy(
                "planted", "over", copy -> copy.phase() == BackupPhase.FAILED || copy.phase() == BackupPhase.COMPLETED);
        assertThat(ended.copies().getFirst().message()).contains("has no signature");
    }

    /** As a copy leaves it that is cut off between its signature and its manifest, while another removes the object. */
    @Core
    @Test
    void ignoresOrphanedSignature() {
        SigningKeys signing = SigningKeys.generate();
        site.secret("signing-key", Map.of("privateKey", signing.privatePem()));
        S3Access denied = second.server().access().as(second.server().accessKey(), "wrong-secret-key");
        String to = site.destination(
                second,
                denied,
                "{from: All}",
                "signing:",
                "  keySecret: {name: signing-key}",
                "  trustedKeys: " + Serialization.asJson(List.of(signing.publicPem())),
                "  required: true");
        backup("signed", site.destination(first), to);
        EtcdBackupStatus before = awaitCopy("signed", "refused", copy -> copy.phase() == BackupPhase.RETRYING);
        String signature = requireNonNull(requireNonNull(before.object()).manifestKey()) + ".sig";
        second.server()
                .requests()
                .put(second.name(), "production/" + signature, "left over".getBytes(StandardCharsets.UTF_8));

        site.changeSecret(to, second.server().secretKey());

        awaitCopied("signed");
        assertThat(new String(get(second, signature), StandardCharsets.UTF_8)).contains(signing.id());
    }

    @Test
    void aDestinationThatEncryptsGetsNothingPlain() {
        String recipients = "encryption: {recipients: "
                + Serialization.asJson(List.of(
                        PrivateKeys.generate().publicKey().json(),
                        PrivateKeys.generate().publicKey().json()))
                + "}";
        String to = site.destination(second, second.server().access(), "{from: All}", recipients);
        backup("plain", site.destination(first), to);

        EtcdBackupStatus status = awaitCopy("plain", "refused", copy -> copy.phase() == BackupPhase.FAILED);

        assertThat(copied(status).reason()).isEqualTo("BadRequest");
        assertThat(copied(status).message()).contains("requires encryption");
        assertThat(keys(second)).isEmpty();
    }

    /** On a busy machine one may take over from the other. The store's create-only write then decides. */
    @Test
    void twoControllersMakeOneCopy(KubernetesApi api) {
        try (var _ = RunningController.start(api, installed.namespace(), 1)) {
            backup("nightly", site.destination(first), site.destination(second), "deletionPolicy: Delete");

            StoredObjectReport stored =
                    requireNonNull(awaitCopied("nightly").copies().getFirst().object());

            assertThat(keys(second))
                    .containsExactlyInAnyOrder("production/" + stored.key(), "production/" + stored.manifestKey());
            site.delete("nightly");
            site.awaitGone("nightly", SOON);
            assertThat(keys(first)).isEmpty();
            assertThat(keys(second)).isEmpty();
        }
    }

    private void backup(String name, String from, String to, String... more) {
        site.backup(
                name,
                from,
                etcd.clientUrl(),
                "copies: [" + to + "]" + (more.length == 0 ? "" : "\n  " + String.join("\n  ", more)));
    }

    private EtcdBackupStatus awaitCopied(String name) {
        return site.await(name, "copied", status -> ApiFixture.isTrue(status.conditions(), Condition.COPIED));
    }

    private EtcdBackupStatus awaitCopy(String name, String what, Predicate<CopyReport> wanted) {
        return site.await(
                name,
                what,
                status -> status.copies().stream().findFirst().filter(wanted).isPresent());
    }

    private static long bytes(CopyReport copy) {
        Long done = copy.progress() == null ? null : copy.progress().bytesDone();
        return done == null ? 0 : done;
    }

    private static Condition copied(EtcdBackupStatus status) {
        return status.conditions().stream()
                .filter(condition -> condition.type().equals(Condition.COPIED))
                .findFirst()
                .orElseThrow();
    }

    private static byte[] get(S3Bucket bucket, String key) {
        return bucket.server().requests().get(bucket.name(), "production/" + key);
    }

    /** Ignores the temporary objects of probes. */
    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream()
                .filter(key -> !key.contains("rekindle-probe-"))
                .toList();
    }
}
