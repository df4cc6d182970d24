package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.etcd.Login;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.Segment;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.TestCertificates;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recorder reports each fault of etcd, the store or its clock, and goes on afterwards. */
class RecorderFaultsIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"0,false,went back from revision", "30,false,other changes", "0,true,raft index", "30,true,compacted"})
    void noticesARestoreWithTheSameIds(int writes, boolean bump, String cause) throws IOException {
        ClusterPlan plan = ClusterPlan.loopback(1);
        MemberPlan member = plan.members().getFirst();
        try (plan;
                var proxy =
                        TcpFaultProxy.inFrontOf(URI.create(member.clientUrl()).getPort());
                var recorded = new RecordedEtcd(directory, proxy.url())) {
            Path snapshot = directory.resolve("snapshot.db");
            try (EtcdProcess etcd =
                    EtcdProcess.of(EtcdVersion.V3_6).plan(member).cluster(plan).start()) {
                etcd.api().put("k", "v");
                etcd.etcdctl().snapshotSave(snapshot);
                recorded.start();
                IntStream.range(0, 3).forEach(i -> etcd.api().put("k", "old" + i));
                recorded.awaitStored();
                // Keeps the running recorder away until the other history is written.
                proxy.arm(TcpFault.reset(TcpFault.Direction.TO_SERVER, 0).withScope(TcpFault.Scope.EACH_CONNECTION))
                        .resetAll();
            }
            Path data = directory.resolve("data");
            Etcdutl.of(EtcdVersion.V3_6)
                    .snapshotRestore(
                            snapshot,
                            data,
                            plan,
                            member,
                            bump ? new String[] {"--bump-revision=1000", "--mark-compacted"} : new String[0]);
            try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                    .plan(member)
                    .cluster(plan)
                    .dataDir(data)
                    .start()) {
                IntStream.range(0, writes).forEach(i -> etcd.api().put("k", "new" + i));
                proxy.disarm();
                recorded.awaitGap(cause);
                etcd.api().put("k", "later");
                recorded.assertRestores(etcd);
            }
        }
    }

    @Test
    void failsOverAndStopsMarkingWithoutQuorum() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.start(EtcdVersion.V3_6, 3, directory);
                var recorded = new RecordedEtcd(directory, cluster.endpoints().split(",", -1))) {
            recorded.options = recorded.options.withCallTimeout(Duration.ofSeconds(2));
            recorded.start();
            cluster.member(0).kill();
            recorded.awaitStored();
            cluster.member(1).api().put("k", "v");
            recorded.awaitStored();
            cluster.member(2).kill();
            Instant lost = Instant.now();
            recorded.awaitProblem("etcd");
            assertThat(recorded.status().safeUntil().orElseThrow()).isBefore(lost);

            cluster.member(2).restart();
            recorded.assertRestores(cluster.member(1));
            assertThat(recorded.status().window().gaps()).isEmpty();
        }
    }

    @Test
    void staysCurrentWithoutListingOrWritingWhileIdle(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            recorded.await(
                    "the pin of the base",
                    _ -> Files.exists(directory
                            .resolve("store")
                            .resolve(BackupKeys.pinsOf(ObjectPrefix.ROOT).value())));
            int listings = recorded.listings.get();
            etcd.api().put("k", "v");
            recorded.await("the change", status -> !status.activity().isEmpty());
            long segments = recorded.status().window().segments();
            IntStream.range(0, 5).forEach(_ -> recorded.awaitStored());

            LogStatus status = recorded.status();
            assertThat(status.window().segments()).isEqualTo(segments);
            assertThat(status.window()).isEqualTo(LogIndex.read(recorded.log()).window());
            assertThat(recorded.listings).hasValue(listings);
            var json = ManifestJson.newMapper();
            assertThat(json.readValue(json.writeValueAsBytes(status), LogStatus.class))
                    .isEqualTo(status);
        }
    }

    @Core
    @Test
    void fencesASecondRecorder(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var second = new RecordedEtcd(directory, etcd.clientUrl());
                var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            second.start();

            recorded.await("the fence", _ -> {
                etcd.api().put("k", "v");
                return (recorded.events + " " + second.events).contains("another recorder");
            });
            second.stop();
            etcd.api().put("k", "w");
            recorded.assertRestores(etcd);
            assertThat(recorded.status().window().gaps()).isEmpty();
        }
    }

    @Test
    void repeatsAnUploadWhoseAnswerWasLost(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            recorded.losesAnswers = true;
            etcd.api().put("k", "v");
            recorded.assertRestores(etcd);
            assertThat(recorded.refused).hasPositiveValue();
            assertThat(recorded.events).noneMatch(event -> event.contains("another recorder"));
        }
    }

    @Core
    @Test
    void storesASegmentThatTheStoreRefusedAtFirst(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            // After the pin, only a segment can meet the failure.
            Path pins = directory
                    .resolve("store")
                    .resolve(BackupKeys.pinsOf(ObjectPrefix.ROOT).value());
            recorded.await("the pin of the base", _ -> Files.exists(pins));
            recorded.storeDown = true;
            long refused = etcd.api().put("k", "v");
            recorded.awaitProblem("the store is down");

            recorded.storeDown = false;
            long later = etcd.api().put("k", "w");
            Instant now = Instant.now();
            recorded.await(
                    "the later change",
                    status -> status.safeUntil().filter(now::isBefore).isPresent());
            recorded.stop();

            assertThat(recorded.segments())
                    .flatMap(Segment::revisions)
                    .map(LoggedRevision::number)
                    .containsExactly(refused, later);
        }
    }

    @Core
    @Test
    void waitsForTheStoreUntilItsQueueIsFull(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.options = recorded.options.withMaxMessageBytes(100_000);
            recorded.start();
            recorded.storeDown = true;
            etcd.api().put("k", "v");
            recorded.awaitProblem("the store is down");
            recorded.storeDown = false;
            recorded.assertRestores(etcd);
            assertThat(recorded.status().window().gaps()).isEmpty();

            recorded.storeDown = true;
            recorded.await("two full queues", _ -> {
                etcd.api().put("k", "v".repeat(10_000));
                return recorded.events.stream()
                                .filter(event -> event.contains("did not accept"))
                                .count()
                        >= 2;
            });
            assertThat(recorded.bases).hasValue(1);
            recorded.storeDown = false;
            recorded.awaitGap("did not accept");
            recorded.assertRestores(etcd);
        }
    }

    @Core
    @Test
    void shortensTheWindowAndThenStopsAtTheReserve(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.free = OptionalLong.of(5000);
            recorded.start();
            etcd.api().put("k", "v");
            recorded.awaitStored();
            recorded.baseNeeded("scheduled");
            etcd.api().put("k", "w");
            recorded.awaitStored();
            recorded.free = OptionalLong.of(1000);
            etcd.api().put("k", "x");
            recorded.awaitProblem("no room");
            assertThat(recorded.events).anyMatch(event -> event.contains("shortened"));
            recorded.free = OptionalLong.empty();
            recorded.assertRestores(etcd);
        }
    }

    @Core
    @Test
    void pausesOrStartsATimelineWhenTheClockStepsBack(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.start();
            recorded.clockOffset = Duration.ofSeconds(-50);
            recorded.awaitProblem("without times");
            long revision = etcd.api().put("k", "v");
            recorded.await(
                    "the change", status -> status.window().last().orElseThrow().lastRevision() == revision);
            recorded.clockOffset = Duration.ZERO;
            recorded.awaitStored();
            assertThat(recorded.status().window().gaps()).isEmpty();

            recorded.clockOffset = Duration.ofHours(-1);
            recorded.awaitGap("clock was set back");
        }
    }

    @Core
    @Test
    void logsInAgainAndReportsALimitedRole() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                        .flags("--bcrypt-cost=4")
                        .start();
                var proxy = TcpFaultProxy.inFrontOf(URI.create(etcd.clientUrl()).getPort());
                var recorded = new RecordedEtcd(directory, proxy.url())) {
            var auth = etcd.api().auth();
            auth.addUser("app", "secret");
            auth.addRole("app");
            auth.grantPrefix("app", "\0");
            auth.grantRole("app", "app");
            auth.enable("secret");
            recorded.connection = recorded.connection.withLogin(new Login("app", "secret"));
            recorded.launch();
            recorded.awaitProblem("watch all keys failed");
            assertThat(recorded.status().problem().orElseThrow())
                    .contains("root")
                    .doesNotContain("secret");
            assertThat(recorded.log().list()).isEmpty();

            recorded.connection = recorded.connection.withLogin(new Login("root", "secret"));
            recorded.awaitStored();
            for (boolean reconnect : List.of(false, true)) {
                // This invalidates the user's tokens.
                auth.changePassword("root", "secret");
                if (reconnect) {
                    proxy.resetAll();
                }
                auth.login("root", "secret");
                etcd.api().put("k", "v");
                recorded.assertRestores(etcd);
            }
            assertThat(recorded.status().window().gaps()).isEmpty();
        }
    }

    @Test
    void resumesAnEncryptedLogOverTlsWithoutPrivateKeys() throws IOException {
        TestCertificates tls = TestCertificates.create(directory);
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).tls(tls).start();
                var recorded = new RecordedEtcd(directory, etcd.clientUrl())) {
            recorded.connection = recorded.connection.withTls(new TlsFiles(
                    Optional.of(tls.ca()),
                    Optional.of(tls.client().certificate()),
                    Optional.of(tls.client().key()),
                    Optional.empty()));
            recorded.keys = List.of(PrivateKeys.generate(), PrivateKeys.generate());
            recorded.encoding = new ObjectEncoding(
                    Compression.GZIP,
                    Optional.of(new Recipients(
                            recorded.keys.stream().map(PrivateKeys::publicKey).toList())));
            recorded.start();
            etcd.api().put("k", "secret");
            recorded.stop();
            recorded.start();
            recorded.assertRestores(etcd);
            assertThat(recorded.status().window().gaps()).isEmpty();
            Segment segment = recorded.segments().stream()
                    .filter(each -> !each.revisions().isEmpty())
                    .findFirst()
                    .orElseThrow();
            assertThat(segment.header().lastChanges())
                    .isNotEmpty()
                    .doesNotContainAnyElementsOf(
                            Fingerprints.of(segment.revisions().getLast().changes(), true));
        }
    }
}
