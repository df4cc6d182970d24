package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.Condition;
import dev.rekindle.api.Progress;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Requests;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole controller against a real API server, a real etcd and a real store. */
@ApiServer
class BackupControllerIT {
    private static final int MEBIBYTE = 1 << 20;

    /** Less than {@link #slow} takes by itself. */
    private static final Duration SOON = Duration.ofSeconds(90);

    private static final LeapingClock CLOCK = new LeapingClock();
    private static ApiFixture installed;
    private static RunningController controller;
    private static EtcdProcess etcd;
    private static EtcdProcess large;

    private ApiFixture site;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace) {
        installed = ApiFixture.of(api, namespace);
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put("name", "rekindle");
        large = EtcdProcess.of(EtcdVersion.V3_6).start();
        for (int i = 0; i < 16; i++) {
            large.api().put(Bytes.of("filling-" + i), Bytes.of("x".repeat(MEBIBYTE / 2)));
        }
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
        large.close();
    }

    @BeforeEach
    void prepare(TestNamespace namespace) {
        site = installed.beside(namespace);
        if (!etcd.isAlive()) {
            etcd.restart();
        }
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void storesBackupAndReportsItsManifest(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws Exception {
        String destination = site.destination(bucket);

        site.backup("nightly", destination, etcd.clientUrl());

        EtcdBackupStatus status = site.awaitEnd("nightly");
        assertThat(status.phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(status.cluster()).isEqualTo("edge");
        assertThat(status.message()).matches("stored .* at revision 2, its one member agrees");
        assertThat(ApiFixture.isTrue(status.conditions(), Condition.READY)).isTrue();
        assertThat(ApiFixture.isTrue(status.conditions(), Condition.STALLED)).isFalse();
        JsonNode manifest = manifest(bucket, status);
        assertThat(stored(status).key()).isEqualTo(manifest.at("/object/key").asText());
        assertThat(stored(status).version())
                .isEqualTo(manifest.at("/object/version").asText());
        assertThat(stored(status).sha256())
                .isEqualTo(manifest.at("/object/sha256").asText());
        assertThat(stored(status).size())
                .isEqualTo(bucket.server()
                        .requests()
                        .get(bucket.name(), "production/" + stored(status).key())
                        .length);
        assertThat(requireNonNull(status.snapshot()).revision()).isEqualTo(2);
        assertThat(requireNonNull(status.snapshot()).hashKv())
                .isEqualTo(manifest.at("/snapshot/hashKv/hash").asText());
        assertThat(requireNonNull(status.source()).clusterId())
                .isEqualTo(manifest.at("/source/clusterId").asText());
        assertThat(manifest.at("/backup/uid").asText())
                .isEqualTo(site.get("nightly").getMetadata().getUid());
        assertThat(manifest.at("/tool/version").asText()).isEqualTo("1.2.3");
        assertThat(status.verification()).extracting(Verification::result).containsOnly(Verification.Result.PASSED);
        assertThat(status.attempts().getLast().reason()).isNull();
        assertThat(requireNonNull(status.timings()).totalMilliseconds()).isPositive();
        Await.pollSlowly(
                "it to be held no longer",
                SOON,
                () -> site.get("nightly").getMetadata().getFinalizers().isEmpty());
        controller.awaitNoKeys();
        controller.awaitReady();
    }

    @Test
    void savesNamedSurvivorWithoutQuorum(@ObjectStore(StoreServer.MINIO) S3Bucket bucket, @TempDir Path directory) {
        String destination = site.destination(bucket);
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 2, directory)) {
            EtcdProcess survivor = cluster.member(0);
            survivor.api().put("last", "write");
            cluster.member(1).kill();

            site.backup("usual", destination, survivor.clientUrl(), "maxAttempts: 1");
            site.backup("survivor", destination, survivor.clientUrl(), "survivor: \"" + survivor.clientUrl() + "\"");

            EtcdBackupStatus refused = site.awaitEnd("usual");
            assertThat(refused.phase()).isEqualTo(BackupPhase.FAILED);
            assertThat(refused.message()).contains("no quorum", "is at revision 2", "spec.survivor");
            EtcdBackupStatus saved = site.awaitEnd("survivor");
            assertThat(saved.phase()).as("%s", saved).isEqualTo(BackupPhase.COMPLETED);
            assertThat(saved.message()).contains("taken without quorum");
            assertThat(requireNonNull(saved.source()).withoutQuorum()).isTrue();
            assertThat(requireNonNull(saved.snapshot()).revision()).isEqualTo(2);
        }
    }

    /** A member's name can exceed the length limits of the status. */
    @Test
    void anEtcdMayHaveAnyName(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String name = "n".repeat(300);
        try (MemberPlan plan = MemberPlan.loopback("long");
                EtcdProcess named = EtcdProcess.of(EtcdVersion.V3_6)
                        .plan(plan)
                        .flags("--name=" + name, "--initial-cluster=" + name + "=" + plan.peerUrl())
                        .start()) {
            named.api().put("name", "rekindle");

            site.backup("named", site.destination(bucket), named.clientUrl());

            EtcdBackupStatus status = site.awaitEnd("named");
            assertThat(status.phase()).as(status.message()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(requireNonNull(status.source()).memberName())
                    .startsWith("nnnnn")
                    .endsWith(" (cut)")
                    .hasSize(253);
        }
    }

    /** Simulates an unforeseen rejection of the status with an admission policy. */
    @Test
    void rejectedFinalStatusFailsOnlyThatBackup(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        try (var _ = RefusedStatus.of(site, "object.status.phase != 'Completed' || object.metadata.name == 'next'")) {
            site.backup("refused", destination, etcd.clientUrl(), "deletionPolicy: Delete");
            site.backup("next", destination, etcd.clientUrl());

            EtcdBackupStatus status = site.awaitEnd("refused");
            assertThat(status.phase()).isEqualTo(BackupPhase.FAILED);
            assertThat(status.message())
                    .startsWith("the API server rejected the final status")
                    .contains(RefusedStatus.MESSAGE);
            assertThat(site.awaitEnd("next").phase()).isEqualTo(BackupPhase.COMPLETED);
        }
        List<String> stored = bucket.server().requests().keys(bucket.name());
        assertThat(stored).as("what it has stored is whole").anyMatch(key -> key.contains("/refused-"));

        site.client().resource(site.get("refused")).delete();

        site.awaitGone("refused", Duration.ofMinutes(1));
        assertThat(bucket.server().requests().keys(bucket.name()))
                .isNotEmpty()
                .noneMatch(key -> key.contains("/refused-"));
    }

    @Test
    void failsAtOnceWithWrongKeys(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination =
                site.destination(bucket, bucket.server().access().as("nobody", "wrong-secret-key"), "{from: All}");

        site.backup("denied", destination, etcd.clientUrl());

        EtcdBackupStatus status = site.awaitEnd("denied");
        assertThat(status.phase()).isEqualTo(BackupPhase.FAILED);
        assertThat(status.attempts())
                .singleElement()
                .satisfies(attempt -> assertThat(attempt.reason()).isEqualTo("StoreDenied"));
        assertThat(ApiFixture.isTrue(status.conditions(), Condition.STALLED)).isTrue();
        assertThat(reason(status)).isEqualTo("StoreDenied");
        assertThat(Serialization.asYaml(site.get("denied"))).doesNotContain("wrong-secret-key");
    }

    @Test
    void failsAtOnceWithoutDestination() {
        site.backup("lost", "nowhere", etcd.clientUrl());

        assertThat(reason(site.awaitEnd("lost"))).isEqualTo("DestinationNotFound");
    }

    @Test
    void failsAtOnceIfDestinationIsNotPermitted(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination =
                site.destination(bucket, bucket.server().access(), "{from: Names, names: [somebody-else]}");

        site.backup("foreign", destination, etcd.clientUrl());

        assertThat(reason(site.awaitEnd("foreign"))).isEqualTo("DestinationNotPermitted");
        assertThat(keys(bucket)).isEmpty();
    }

    @Test
    void retriesUntilAttemptsAreExhausted(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        etcd.stop();

        site.backup("silent", destination, etcd.clientUrl(), "maxAttempts: 2");

        EtcdBackupStatus status = site.awaitEnd("silent");
        assertThat(reason(status)).isEqualTo("AttemptsExhausted");
        assertThat(status.attempts())
                .extracting(attempt -> attempt.reason())
                .containsExactly("SourceUnreachable", "SourceUnreachable");
        assertThat(status.attempts().getLast().startTime())
                .isAfterOrEqualTo(status.attempts().getFirst().endTime());
        assertThat(keys(bucket)).isEmpty();
    }

    @Test
    void anEtcdThatComesBackIsBackedUpByTheNextAttempt(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        etcd.stop();
        site.backup("patient", destination, etcd.clientUrl(), "maxAttempts: 10");
        site.await("patient", "retrying", now -> now.phase() == BackupPhase.RETRYING);

        etcd.restart();

        assertThat(site.awaitEnd("patient").phase()).isEqualTo(BackupPhase.COMPLETED);
    }

    /** An attempt that was taken over may write its manifest after the next attempt has deleted its object. */
    @Test
    void deletesOwnOrphanedManifest(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) throws IOException {
        String destination = site.destination(bucket);
        site.backup("first", destination, etcd.clientUrl());
        String manifest = manifest(bucket, site.awaitEnd("first")).toString();
        etcd.stop();
        for (String name : List.of("ours", "foreign")) {
            site.backup(name, destination, etcd.clientUrl(), "maxAttempts: 10");
            EtcdBackupStatus status = site.await(name, "retrying", now -> now.phase() == BackupPhase.RETRYING);
            String key = requireNonNull(status.attempts().getLast().key());
            String uid = site.get(name.equals("ours") ? "ours" : "first")
                    .getMetadata()
                    .getUid();
            String orphan = manifest.replace(stored(site.awaitEnd("first")).key(), key)
                    .replace(site.get("first").getMetadata().getUid(), uid);
            bucket.server()
                    .requests()
                    .put(
                            bucket.name(),
                            "production/" + key.replace(".db", ".manifest.json"),
                            orphan.getBytes(StandardCharsets.UTF_8));
        }

        etcd.restart();

        assertThat(site.awaitEnd("ours").phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(reason(site.awaitEnd("foreign"))).isEqualTo("KeyTaken");
    }

    @Test
    void queuesBackupsInOrder(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        try (TcpFaultProxy slow = slow()) {
            site.backup("first", destination, "http://127.0.0.1:" + slow.port());
            site.await("first", "running", now -> now.phase() == BackupPhase.RUNNING);
            site.backup("second", destination, etcd.clientUrl());
            site.await("second", "queued", now -> now.queuePosition() != null && now.queuePosition() == 0);
            site.backup("third", destination, etcd.clientUrl());

            EtcdBackupStatus third = site.await("third", "queued", now -> now.queuePosition() != null);

            assertThat(third.queuePosition()).isEqualTo(1);
            assertThat(third.phase()).isEqualTo(BackupPhase.QUEUED);
            assertThat(third.message()).isEqualTo("1 backup is ahead in the queue");
            slow.throttle(TcpFault.Direction.TO_CLIENT, 0);
            assertThat(site.awaitEnd("first").phase()).isEqualTo(BackupPhase.COMPLETED);
            EtcdBackupStatus last = site.awaitEnd("third");
            assertThat(last.phase()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(last.queuePosition()).isNull();
            assertThat(last.startTime())
                    .isAfterOrEqualTo(site.awaitEnd("second").startTime());
        }
    }

    @Core
    @Test
    void reportsProgress(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        try (TcpFaultProxy slow = slow()) {
            site.backup("slow", destination, "http://127.0.0.1:" + slow.port());

            EtcdBackupStatus status = site.await(
                    "slow",
                    "streaming",
                    now -> now.progress() != null && now.progress().percent() != null);

            Progress progress = requireNonNull(status.progress());
            assertThat(progress.step()).isEqualTo("Stream");
            assertThat(progress.bytesTotal()).isGreaterThan(4 * MEBIBYTE);
            assertThat(progress.bytesDone()).isBetween(1L, requireNonNull(progress.bytesTotal()));
            assertThat(status.attempts().getLast().member())
                    .isEqualTo(large.plan().name());
            assertThat(status.attempts().getLast().key()).startsWith(site.namespace() + "/edge/slow-");
        }
    }

    @Test
    void deletionEndsARunAndLeavesNothing(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        try (TcpFaultProxy slow = slow()) {
            site.backup("doomed", destination, "http://127.0.0.1:" + slow.port());
            String key = site.await(
                            "doomed",
                            "streaming",
                            now -> now.progress() != null && now.progress().percent() != null)
                    .attempts()
                    .getLast()
                    .key();

            site.delete("doomed");

            site.awaitGone("doomed", SOON);
            assertThat(keys(bucket)).isEmpty();
            assertThat(bucket.server().requests().uploads(bucket.name(), "production/" + key))
                    .isEmpty();
        }
    }

    @Test
    void failsAfterTimeout(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        try (TcpFaultProxy slow = slow()) {
            site.backup("late", destination, "http://127.0.0.1:" + slow.port(), "timeout: 1m");
            site.await(
                    "late",
                    "streaming",
                    now -> now.progress() != null && now.progress().percent() != null);

            try (var _ = CLOCK.leap(Duration.ofMinutes(1))) {
                assertThat(reason(site.awaitEnd("late"))).isEqualTo("DeadlineExceeded");
            }
            assertThat(keys(bucket)).isEmpty();
        }
    }

    @Test
    void deleteRemovesExactlyItsVersion(
            @ObjectStore(value = StoreServer.MINIO, options = BucketOption.VERSIONING) S3Bucket bucket) {
        String destination = site.destination(bucket);
        site.backup("gone", destination, etcd.clientUrl(), "deletionPolicy: Delete");
        site.backup("kept", destination, etcd.clientUrl());
        EtcdBackupStatus gone = site.awaitEnd("gone");
        EtcdBackupStatus kept = site.awaitEnd("kept");
        Await.pollSlowly(
                "the finalizer",
                SOON,
                () -> !site.get("gone").getMetadata().getFinalizers().isEmpty());

        site.delete("gone");
        site.delete("kept");

        site.awaitGone("gone", SOON);
        site.awaitGone("kept", SOON);
        assertThat(versions(bucket).stream()
                        .filter(version -> !version.deleteMarker())
                        .map(version -> version.key()))
                .containsExactlyInAnyOrder(
                        "production/" + stored(kept).key(),
                        "production/" + stored(kept).manifestKey())
                .doesNotContain("production/" + stored(gone).key());
    }

    @Test
    void deleteKeepsReplacedObject(
            @ObjectStore(value = StoreServer.MINIO, options = BucketOption.VERSIONING) S3Bucket bucket) {
        String destination = site.destination(bucket);
        site.backup("taken", destination, etcd.clientUrl(), "deletionPolicy: Delete");
        EtcdBackupStatus status = site.awaitEnd("taken");
        String object = "production/" + stored(status).key();
        bucket.server().requests().put(bucket.name(), object, "another".getBytes(StandardCharsets.UTF_8));
        int versions = versions(bucket).size();

        site.delete("taken");

        site.awaitGone("taken", SOON);
        assertThat(versions(bucket)).hasSize(versions);
        assertThat(bucket.server().requests().get(bucket.name(), object))
                .isEqualTo("another".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void deleteWaitsForAStoreThatIsDown(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        URI endpoint = bucket.server().access().endpoint();
        try (TcpFaultProxy way = TcpFaultProxy.inFrontOf(endpoint.getPort())) {
            String destination =
                    site.destination(bucket, bucket.server().access().at(URI.create(way.url())), "{from: All}");
            site.backup("held", destination, etcd.clientUrl(), "deletionPolicy: Delete");
            site.awaitEnd("held");
            way.arm(TcpFault.reset(TcpFault.Direction.TO_SERVER, 0).withScope(TcpFault.Scope.FROM_THEN_ON));

            site.delete("held");

            assertThatItWaits("held", "StoreUnavailable");
            assertThat(keys(bucket)).hasSize(2);
            way.disarm();
            // The retry delay is half the time since the deletion.
            site.awaitGone("held", Duration.ofMinutes(4));
            assertThat(keys(bucket)).isEmpty();
        }
    }

    @Test
    void deleteWaitsForAStoreThatRefusesItsKey(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        site.backup("held", destination, etcd.clientUrl(), "deletionPolicy: Delete");
        site.awaitEnd("held");
        site.changeSecret(destination, "wrong");

        site.delete("held");

        assertThatItWaits("held", "StoreDenied");
        assertThat(keys(bucket)).hasSize(2);
        site.changeSecret(destination, bucket.server().access().secretKey());
        site.awaitGone("held", Duration.ofMinutes(4));
        assertThat(keys(bucket)).isEmpty();
    }

    private void assertThatItWaits(String name, String reason) {
        EtcdBackupStatus status = site.await(name, "deleting", now -> now.phase() == BackupPhase.DELETING);
        assertThat(status.message()).contains("(" + reason + ")", "set deletionPolicy: Retain");
    }

    @Core
    @Test
    void aKeyThatIsTakenByAnotherIsNotTouched(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        String destination = site.destination(bucket);
        etcd.stop();
        site.backup("squatted", destination, etcd.clientUrl(), "maxAttempts: 10");
        String key = site.await("squatted", "retrying", now -> now.phase() == BackupPhase.RETRYING)
                .attempts()
                .getFirst()
                .key();
        bucket.server().requests().put(bucket.name(), "production/" + key, "not ours".getBytes(StandardCharsets.UTF_8));

        etcd.restart();

        assertThat(reason(site.awaitEnd("squatted"))).isEqualTo("KeyTaken");
        assertThat(bucket.server().requests().get(bucket.name(), "production/" + key))
                .isEqualTo("not ours".getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a proxy to the large etcd that is slow enough to observe a running backup. */
    private static TcpFaultProxy slow() {
        return TcpFaultProxy.inFrontOf(URI.create(large.clientUrl()).getPort())
                .throttle(TcpFault.Direction.TO_CLIENT, MEBIBYTE / 16);
    }

    private static JsonNode manifest(S3Bucket bucket, EtcdBackupStatus status) throws IOException {
        return Serialization.unmarshal(
                new String(
                        bucket.server()
                                .requests()
                                .get(
                                        bucket.name(),
                                        "production/" + stored(status).manifestKey()),
                        StandardCharsets.UTF_8),
                JsonNode.class);
    }

    /** Ignores the temporary objects of probes. */
    private static List<S3Requests.Version> versions(S3Bucket bucket) {
        return bucket.server().requests().versions(bucket.name()).stream()
                .filter(version -> !version.key().contains("rekindle-probe-"))
                .toList();
    }

    /** Ignores the temporary objects of probes. */
    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream()
                .filter(key -> !key.contains("rekindle-probe-"))
                .toList();
    }

    private static StoredObjectReport stored(EtcdBackupStatus status) {
        return requireNonNull(status.object());
    }

    private static String reason(EtcdBackupStatus status) {
        return Stream.of(Condition.READY)
                .flatMap(type -> status.conditions().stream()
                        .filter(condition -> condition.type().equals(type)))
                .map(Condition::reason)
                .findFirst()
                .orElse("");
    }
}
