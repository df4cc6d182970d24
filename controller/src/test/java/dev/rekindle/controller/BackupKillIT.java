package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.RequestMatch;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Kills the controller during a backup. The next one completes it with one object and one manifest. */
@ApiServer
@Slow
class BackupKillIT {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Set<String> WITHOUT_AN_END = Set.of("Interrupted", "CutOff");
    private static final RequestMatch MANIFEST = RequestMatch.method("PUT").path(".*[.]manifest[.]json");

    /** Short, since the second controller runs alone. */
    private static final Duration TAKE_OVER = Duration.ofSeconds(4);

    /** Reasons that a busy machine can cause. Any other is a defect. */
    private static final Set<String> FOR_WANT_OF_AN_ANSWER = Set.of("SourceUnreachable", "StoreUnavailable");

    private static final int MAY_FAIL = 2;

    /** A normal run samples two of these. */
    static final List<Named<Scenario>> SCENARIOS = List.of(
            Named.of("killed while it streams", (test, bucket, _) -> test.killedWhileItStreams(bucket)),
            Named.of(
                    "frozen while it streams, and thawed when another has done its work",
                    (test, bucket, _) -> test.frozenWhileItStreamsAndThawedWhenAnotherHasDoneItsWork(bucket)),
            Named.of("ended by a signal", (test, bucket, _) -> test.aSignalEndsItInTimeAndTheNextOneGoesOn(bucket)),
            Named.of(
                    "killed when the object is there, and its manifest is not",
                    (test, bucket, _) -> test.killedWhenTheObjectIsThereAndItsManifestIsNot(bucket)),
            Named.of(
                    "killed when the object is there and locked, and its manifest is not",
                    (test, _, locked) -> test.killedWhenTheObjectIsThereAndLockedAndItsManifestIsNot(locked)),
            Named.of(
                    "killed when all is there, and the status does not say so",
                    (test, bucket, _) -> test.killedWhenAllIsThereAndTheStatusDoesNotSaySo(bucket)));

    private final KubernetesApi api;
    private final EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
    private ApiFixture site;

    /** How the first controller ends, and what the second must do. */
    interface Scenario {
        void play(BackupKillIT test, S3Bucket bucket, S3Bucket locked) throws InterruptedException;
    }

    BackupKillIT(KubernetesApi api) {
        this.api = api;
    }

    @BeforeEach
    void install(TestNamespace namespace) {
        site = ApiFixture.of(api, namespace);
        for (int i = 0; i < 12; i++) {
            etcd.api().put(Bytes.of("filling-" + i), Bytes.of("x".repeat(1 << 19)));
        }
    }

    @AfterEach
    void end() {
        site.close();
        etcd.close();
    }

    @ParameterizedTest
    @FieldSource("SCENARIOS")
    void nextControllerCompletesTheBackup(
            Scenario scenario,
            @ObjectStore(StoreServer.MINIO) S3Bucket bucket,
            @ObjectStore(value = StoreServer.MINIO, options = BucketOption.LOCKED_FOR_A_DAY) S3Bucket locked)
            throws InterruptedException {
        scenario.play(this, bucket, locked);
    }

    private void killedWhileItStreams(S3Bucket bucket) throws InterruptedException {
        String destination = site.destination(bucket);
        try (TcpFaultProxy slow = TcpFaultProxy.inFrontOf(
                        URI.create(etcd.clientUrl()).getPort())
                .throttle(TcpFault.Direction.TO_CLIENT, 1 << 16)) {
            try (ControllerProcess first = ControllerProcess.start(api, site.namespace())) {
                site.backup("nightly", destination, "http://127.0.0.1:" + slow.port());
                site.await(
                        "nightly",
                        "streaming",
                        SOON,
                        now -> now.progress() != null
                                && now.progress().percent() != null
                                && now.progress().percent() > 0);
                first.kill();
            }
            slow.throttle(TcpFault.Direction.TO_CLIENT, 0);

            completesOnce(bucket);
        }
    }

    /** The first controller resumes after the second has stored the backup. */
    private void frozenWhileItStreamsAndThawedWhenAnotherHasDoneItsWork(S3Bucket bucket) {
        String destination = site.destination(bucket);
        try (TcpFaultProxy slow = TcpFaultProxy.inFrontOf(
                                URI.create(etcd.clientUrl()).getPort())
                        .throttle(TcpFault.Direction.TO_CLIENT, 1 << 16);
                ControllerProcess first = ControllerProcess.start(api, site.namespace())) {
            site.backup("nightly", destination, "http://127.0.0.1:" + slow.port());
            site.await(
                    "nightly",
                    "streaming",
                    SOON,
                    now -> now.progress() != null
                            && now.progress().percent() != null
                            && now.progress().percent() > 0,
                    first::output);
            first.freeze();
            slow.throttle(TcpFault.Direction.TO_CLIENT, 0);
            completesOnce(bucket);
            EtcdBackupStatus completed = requireNonNull(site.get("nightly").getStatus());
            List<String> before = keys(bucket);

            first.thaw();

            Await.pollSlowly(
                    "the first one to have noticed",
                    SOON,
                    () -> first.output().contains("another controller has taken this attempt over"),
                    first::output);
            assertThat(keys(bucket)).isEqualTo(before);
            assertThat(site.get("nightly").getStatus()).isEqualTo(completed);
        }
    }

    private void killedWhenTheObjectIsThereAndItsManifestIsNot(S3Bucket bucket) throws InterruptedException {
        killedAt(bucket, Fault.stall(), 1);

        completesOnce(bucket);
    }

    /** The leftover object stays until its lock expires, and blocks nothing. */
    private void killedWhenTheObjectIsThereAndLockedAndItsManifestIsNot(S3Bucket bucket) throws InterruptedException {
        killedAt(bucket, Fault.stall(), 1);
        List<String> left = keys(bucket);

        try (var _ = second()) {
            EtcdBackupStatus status = site.await("nightly", "over", SOON, now -> Boolean.TRUE.equals(now.terminal()));

            assertThat(status.phase()).isEqualTo(BackupPhase.COMPLETED);
            assertThat(keys(bucket))
                    .containsExactlyInAnyOrder(
                            left.getFirst(),
                            "production/" + requireNonNull(status.object()).key(),
                            "production/" + requireNonNull(status.object()).manifestKey());
        }
    }

    private void killedWhenAllIsThereAndTheStatusDoesNotSaySo(S3Bucket bucket) throws InterruptedException {
        killedAt(bucket, Fault.stall().afterForwarding(), 2);
        List<String> before = keys(bucket);

        completesOnce(bucket);

        assertThat(keys(bucket)).isEqualTo(before);
    }

    private void aSignalEndsItInTimeAndTheNextOneGoesOn(S3Bucket bucket) throws InterruptedException {
        String destination = site.destination(bucket);
        try (TcpFaultProxy slow = TcpFaultProxy.inFrontOf(
                        URI.create(etcd.clientUrl()).getPort())
                .throttle(TcpFault.Direction.TO_CLIENT, 1 << 15)) {
            try (ControllerProcess first = ControllerProcess.start(api, site.namespace())) {
                site.backup("nightly", destination, "http://127.0.0.1:" + slow.port());
                String key = requireNonNull(site.await(
                                "nightly",
                                "streaming",
                                SOON,
                                now -> now.progress() != null && now.progress().percent() != null)
                        .attempts()
                        .getLast()
                        .key());

                Duration took = first.stop();

                assertThat(took)
                        .as("not the three minutes that the stream alone takes")
                        .isLessThan(Duration.ofMinutes(1));
                assertThat(keys(bucket)).isEmpty();
                assertThat(bucket.server().requests().uploads(bucket.name(), "production/" + key))
                        .isEmpty();
                EtcdBackupStatus status = requireNonNull(site.get("nightly").getStatus());
                assertThat(status.phase()).isEqualTo(BackupPhase.RETRYING);
                assertThat(status.attempts().getLast().reason()).isEqualTo("Interrupted");
            }
            slow.throttle(TcpFault.Direction.TO_CLIENT, 0);

            completesOnce(bucket);
        }
    }

    @Test
    @Tag("soak")
    void killedWhenACopyIsThereAndItsManifestIsNot(
            @ObjectStore(StoreServer.MINIO) S3Bucket bucket, @ObjectStore(StoreServer.MINIO) S3Bucket other)
            throws InterruptedException {
        try (FaultServer faults =
                FaultServer.inFrontOf(other.server().endpoint()).script(MANIFEST, Fault.stall())) {
            String to = site.destination(other, other.server().access().at(faults.url()), "{from: All}");
            String from = site.destination(bucket);
            try (ControllerProcess first = ControllerProcess.start(api, site.namespace())) {
                site.backup("nightly", from, etcd.clientUrl(), "copies: [" + to + "]");
                Await.pollSlowly(
                        "the copy's manifest to be sent", SOON, () -> faults.injectedFaults() > 0, first::output);
                first.kill();
            }
        }
        assertThat(keys(other)).as("the copy without its manifest").hasSize(1);
        site.changeEndpoint(other.server().endpoint());

        try (var _ = second()) {
            EtcdBackupStatus status =
                    site.await("nightly", "copied", SOON, now -> ApiFixture.isTrue(now.conditions(), Condition.COPIED));

            assertThat(status.copies()).singleElement().satisfies(copy -> {
                assertThat(copy.attempts()).isEqualTo(2);
                assertThat(keys(other))
                        .containsExactlyInAnyOrder(
                                "production/" + requireNonNull(copy.object()).key(),
                                "production/" + requireNonNull(copy.object()).manifestKey());
            });
        }
    }

    private void killedAt(S3Bucket bucket, Fault fault, int objects) throws InterruptedException {
        try (FaultServer faults =
                FaultServer.inFrontOf(bucket.server().access().endpoint()).script(MANIFEST, fault)) {
            String destination =
                    site.destination(bucket, bucket.server().access().at(faults.url()), "{from: All}");
            try (ControllerProcess first = ControllerProcess.start(api, site.namespace())) {
                site.backup("nightly", destination, etcd.clientUrl());
                Await.pollSlowly("the manifest to be sent", SOON, () -> faults.injectedFaults() > 0, first::output);
                Await.pollSlowly(
                        "the objects to be there", SOON, () -> keys(bucket).size() == objects);
                first.kill();
            }
        }
        site.changeEndpoint(bucket.server().access().endpoint());
    }

    private void completesOnce(S3Bucket bucket) {
        try (var _ = second()) {
            EtcdBackupStatus status = site.await("nightly", "over", SOON, now -> Boolean.TRUE.equals(now.terminal()));

            assertThat(status.phase()).isEqualTo(BackupPhase.COMPLETED);
            assertThatOneWasCutOff(status.attempts());
            assertThat(keys(bucket))
                    .containsExactlyInAnyOrder(
                            "production/" + requireNonNull(status.object()).key(),
                            "production/" + requireNonNull(status.object()).manifestKey());
        }
    }

    /** Asserts that the first attempt was cut off and the last one succeeded. */
    private static void assertThatOneWasCutOff(List<BackupAttempt> attempts) {
        assertThat(attempts.getLast().reason()).isNull();
        List<String> failed = attempts.stream()
                .limit(attempts.size() - 1)
                .map(attempt -> String.valueOf(attempt.reason()))
                .toList();
        assertThat(failed).filteredOn(WITHOUT_AN_END::contains).hasSize(1);
        assertThat(failed)
                .filteredOn(reason -> !WITHOUT_AN_END.contains(reason))
                .isSubsetOf(FOR_WANT_OF_AN_ANSWER)
                .hasSizeLessThanOrEqualTo(MAY_FAIL);
    }

    /** In this process, as nobody kills it. */
    private RunningController second() {
        return RunningController.start(
                api, site.namespace(), RunningController.Options.DEFAULT.withTakeOver(TAKE_OVER));
    }

    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream()
                .filter(key -> !key.contains("rekindle-probe-"))
                .toList();
    }
}
