package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.log.LogCheck;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdStatus;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.fault.Fault;
import dev.rekindle.testing.fault.FaultServer;
import dev.rekindle.testing.fault.HttpReply;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.SessionKeys;
import dev.rekindle.testing.store.StoreServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The controller records three members for an hour of faults. Each of 50 random times restores exactly, or is in a reported gap. */
@Tag("soak")
@ApiServer
class ContinuousHourIT {
    private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("recording.minutes", 60));
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final int TIMES = 50;

    /** An acknowledged write, and all keys as etcd served them at its revision. */
    private record Write(Instant sent, Instant answered, List<EtcdKeyValue> keys) {}

    private final Random random = new Random(Seed.of(55));
    private final NavigableMap<Long, Write> writes = new ConcurrentSkipListMap<>();
    private final List<EtcdProcess> members = new CopyOnWriteArrayList<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final S3Bucket bucket;
    private final Path work;

    private volatile String accessKey = "";
    private volatile boolean storeDown;

    ContinuousHourIT(@ObjectStore(StoreServer.MINIO) S3Bucket bucket, @TempDir Path work) {
        this.bucket = bucket;
        this.work = work;
    }

    @Test
    @Timeout(value = 80, unit = TimeUnit.MINUTES)
    void restoresRandomTimes(KubernetesApi api, TestNamespace namespace) throws Exception {
        Instant first;
        Instant last;
        ContinuousReport report;
        try (ApiFixture site = ApiFixture.of(api, namespace);
                EtcdCluster etcd = EtcdCluster.start(
                        EtcdVersion.V3_6, ClusterPlan.loopback(3), work, member -> member.flags("--bcrypt-cost=4"));
                FaultServer store = FaultServer.inFrontOf(bucket.server().endpoint());
                var writer = Executors.newSingleThreadScheduledExecutor()) {
            members.addAll(etcd.members());
            etcd.member(0).api().auth().enable("first");
            // The restored etcds are read as a user whose password stays.
            etcd.member(0).api().auth().addUser("reader", "reader");
            etcd.member(0).api().auth().grantRole("reader", "root");
            site.secret("login", Map.of("username", "root", "password", "first"));
            store.otherwise(request -> storeDown
                    ? Optional.of(Fault.reset())
                    : Optional.of(Fault.reply(HttpReply.s3Error(403, "InvalidAccessKeyId")))
                            .filter(_ ->
                                    !request.header("Authorization").orElse("").contains(accessKey)));
            String destination =
                    site.destination(bucket, bucket.server().access().at(store.url()), "{from: All}");
            site.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdBackupSchedule
                    metadata: {name: hour, namespace: %s}
                    spec:
                      schedule: "*/15 * * * *"
                      continuous: {}
                      template:
                        source: {endpoints: {name: hour, urls: %s}, auth: {secret: {name: login}}}
                        destination: {name: %s}
                    """.formatted(site.namespace(), List.of(etcd.endpoints().split(",", -1)), destination));
            var _ = writer.scheduleWithFixedDelay(this::write, 0, 500, TimeUnit.MILLISECONDS);
            ControllerProcess controller = ControllerProcess.asShipped(api, site.namespace());
            try {
                report = awaitRecording(site, controller);
                first = Instant.now().truncatedTo(ChronoUnit.SECONDS);
                for (int round = 0; Instant.now().isBefore(first.plus(LENGTH)); round++) {
                    switch (round % 6) {
                        case 0 -> restartLeader();
                        case 1 -> rotate(site, destination, "password " + round);
                        case 2 -> {
                            storeDown = true;
                            pause(20 + random.nextInt(60));
                            storeDown = false;
                        }
                        case 3 -> replaceMember(etcd, round);
                        default -> {
                            // The second kill of a cycle takes what a failed store has left in the queue.
                            storeDown = round % 6 == 5;
                            pause(10);
                            controller.close();
                            storeDown = false;
                            controller = ControllerProcess.asShipped(api, site.namespace());
                        }
                    }
                    report = awaitRecording(site, controller);
                    System.out.println(Instant.now() + " round " + round + ": " + report.gapCount() + " gaps");
                    pause(30 + random.nextInt(60));
                }
                last = Instant.now();
                report = awaitRecording(site, controller);
            } finally {
                controller.close();
                members.forEach(EtcdProcess::stop);
            }
        }
        check("production/" + namespace.name() + "/hour/", first, last, report);
    }

    private synchronized void write() {
        int n = attempts.incrementAndGet();
        try {
            EtcdApi api = login(members.get(n % 3));
            Instant sent = Instant.now();
            long revision = n % 4 == 0 ? api.delete("key/" + n % 11) : api.put("key/" + n % 13, "value " + n);
            writes.putIfAbsent(revision, new Write(sent, Instant.now(), api.list("key/", revision)));
            if (n % 120 == 0) {
                api.compact(Math.max(1, revision - 120));
            }
        } catch (RuntimeException _) {
            // The member is down.
        }
    }

    /** A new login drops the client's token first, so the callers take turns. */
    private static EtcdApi login(EtcdProcess member) {
        member.api().auth().login("reader", "reader");
        return member.api();
    }

    private void restartLeader() {
        EtcdProcess leader = members.stream()
                .filter(member -> {
                    EtcdStatus status = call(member, api -> api.maintenance().status());
                    return status.leader() == status.memberId();
                })
                .findFirst()
                .orElse(members.getFirst());
        leader.kill();
        pause(5);
        leader.restart();
    }

    private synchronized <T> T call(EtcdProcess member, Function<EtcdApi, T> request) {
        return request.apply(login(member));
    }

    /** The old credentials stop working at once. */
    private void rotate(ApiFixture site, String destination, String password) {
        synchronized (this) {
            login(members.getFirst()).auth().changePassword("root", password);
        }
        site.secret("login", Map.of("username", "root", "password", password));
        SessionKeys keys = Minio.shortLivedKeys(bucket.server(), LENGTH.plusHours(1));
        accessKey = keys.accessKey();
        site.secret(
                destination,
                Map.of("accessKeyID", accessKey, "secretAccessKey", keys.secretKey(), "sessionToken", keys.token()));
    }

    private void replaceMember(EtcdCluster etcd, int round) {
        int index = round / 6 % 3;
        EtcdProcess old = members.get(index);
        long id = call(old, api -> api.maintenance().status().memberId());
        old.kill();
        pause(10);
        EtcdProcess other = members.get((index + 1) % 3);
        synchronized (this) {
            login(other).members().remove(id);
        }
        pause(10);
        var _ = call(other, api -> api.members().add(old.plan().peerUrl(), EtcdMember.Role.VOTER));
        members.set(
                index,
                EtcdProcess.of(EtcdVersion.V3_6)
                        .plan(old.plan())
                        .cluster(etcd.plan())
                        .dataDir(work.resolve("replacement" + round))
                        .flags("--bcrypt-cost=4", "--initial-cluster-state=existing")
                        .start());
    }

    private static void pause(int seconds) {
        Instant end = Instant.now().plusSeconds(seconds);
        Await.pollSlowly("the end of a pause", TIMEOUT, () -> Instant.now().isAfter(end));
    }

    /** Waits for a status that has all writes up to now. */
    private static ContinuousReport awaitRecording(ApiFixture site, ControllerProcess controller) {
        Instant now = Instant.now().plusSeconds(1);
        var schedule = site.client()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(site.namespace())
                .withName("hour");
        Await.pollSlowly(
                "the recording",
                TIMEOUT,
                () -> Optional.ofNullable(schedule.get().getStatus())
                        .map(status -> status.continuous())
                        .filter(report -> report.recording()
                                && Objects.requireNonNull(report.lastRestorableTime())
                                        .isAfter(now))
                        .isPresent(),
                controller::output);
        return Objects.requireNonNull(schedule.get().getStatus().continuous());
    }

    private void check(String directory, Instant first, Instant last, ContinuousReport report) throws IOException {
        try (var store = open(bucket, directory, bucket.server().endpoint(), work)) {
            var repository = new Repository(store, ObjectPrefix.ROOT, Optional.empty(), List.of());
            RestoreWindow window = repository.index(ObjectPrefix.ROOT).window();
            assertThat(window.gaps()).hasSize(Objects.requireNonNull(report.gapCount()));
            assertThat(LogCheck.of(repository.log(ObjectPrefix.ROOT)).problems())
                    .isEmpty();
            int inGaps = 0;
            int warned = 0;
            for (int i = 0; i < TIMES; i++) {
                Instant time = first.plusSeconds(
                        random.nextLong(Duration.between(first, last).toSeconds()));
                var point = new Selector.At(new RestorePoint.AtTime(time));
                if (report.gaps().stream().anyMatch(gap -> time.isAfter(gap.from()) && time.isBefore(gap.to()))) {
                    assertThatThrownBy(() -> repository.resolve(point, Set.of()))
                            .hasMessageContaining("in a gap");
                    inGaps++;
                } else {
                    Chosen chosen = repository.resolve(point, Set.of());
                    warned += chosen.warnings().isEmpty() ? 0 : 1;
                    compare(repository, chosen, time);
                }
            }
            System.out.printf(
                    "%d writes, %d segments; of %d times %d restore, %d of them with a warning; %d are in the gaps %s%n",
                    writes.size(), window.segments(), TIMES, TIMES - inGaps, warned, inGaps, window.gaps());
            assertThat(inGaps).isLessThan(TIMES / 2);
        }
    }

    private void compare(Repository repository, Chosen chosen, Instant time) throws IOException {
        Instant complete = chosen.warnings().isEmpty()
                ? Collections.max(List.of(chosen.time(), time.minusSeconds(4)))
                : chosen.time();
        assertThat(writes.tailMap(chosen.revision(), false).values())
                .as("left out at %s", time)
                .noneMatch(write -> write.answered().isBefore(complete));
        // A write whose answer was lost has no record, so the last known one before it is compared.
        Map.Entry<Long, Write> known = Objects.requireNonNull(writes.floorEntry(chosen.revision()));
        assertThat(known.getValue().sent()).as("restored at %s", time).isBeforeOrEqualTo(time);
        Path scratch = Files.createTempDirectory(work, "restore");
        var point = new RestorePoint.AtRevision(known.getKey(), Optional.empty());
        Chosen built = known.getKey() == chosen.revision() && chosen.replay().isPresent()
                ? chosen
                : repository.resolve(new Selector.At(point), Set.of());
        var _ = SnapshotBuilder.build(
                repository.log(ObjectPrefix.ROOT), built.replay().orElseThrow(), scratch, scratch.resolve("built.db"));
        Etcdutl.of(EtcdVersion.V3_6)
                .run("snapshot", "restore", scratch + "/built.db", "--data-dir", scratch + "/data")
                .orFail();
        try (EtcdProcess restored = EtcdProcess.of(EtcdVersion.V3_6)
                .dataDir(scratch.resolve("data"))
                .start()) {
            restored.api().auth().login("reader", "reader");
            assertThat(restored.api().list("key/")).isEqualTo(known.getValue().keys());
        }
    }

    /** Opens a directory of a bucket as the command line does. */
    static dev.rekindle.objectstore.ObjectStore open(S3Bucket bucket, String directory, URI endpoint, Path work)
            throws IOException {
        return StoreUrl.parse("s3://" + bucket.name() + "/" + directory + "?endpoint=" + endpoint + "&access-key-file="
                        + Files.writeString(work.resolve("id"), bucket.server().accessKey()) + "&secret-key-file="
                        + Files.writeString(
                                work.resolve("secret"), bucket.server().secretKey()))
                .openDirectory(Map.of());
    }
}
