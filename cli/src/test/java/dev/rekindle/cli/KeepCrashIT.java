package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCheck;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.fault.TcpFault;
import dev.rekindle.testing.fault.TcpFaultProxy;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills {@code keep --continuous} while members restart, the store is cut off and etcd compacts. Then checks every second. */
@Slow
class KeepCrashIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int WRITES_PER_SECOND = 5;

    /** An acknowledged write, and all keys as etcd served them at its revision. */
    private record Write(Instant sent, Instant answered, List<EtcdKeyValue> keys) {}

    private final long seed = Seed.of(0);
    private final Random random = new Random(seed);
    private final NavigableMap<Long, Write> writes = new ConcurrentSkipListMap<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicBoolean compactsAll = new AtomicBoolean();
    private final S3Bucket bucket;
    private final Path directory;

    KeepCrashIT(@ObjectStore(StoreServer.MINIO) S3Bucket bucket, @TempDir Path directory) {
        this.bucket = bucket;
        this.directory = directory;
    }

    @Test
    void leavesNoSilentGap() throws IOException {
        run(3);
    }

    @Test
    @Tag("soak")
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void survivesFiftyKills() throws IOException {
        run(50);
    }

    private void run(int kills) throws IOException {
        Instant first = Instant.MAX;
        Instant last;
        try (EtcdCluster etcd = EtcdCluster.start(EtcdVersion.V3_6, 3, directory);
                TcpFaultProxy proxy =
                        TcpFaultProxy.inFrontOf(bucket.server().endpoint().getPort());
                var writer = Executors.newSingleThreadScheduledExecutor()) {
            var _ = writer.scheduleWithFixedDelay(
                    () -> write(etcd), 0, 1000 / WRITES_PER_SECOND, TimeUnit.MILLISECONDS);
            Command command = RealProcess.command(
                    "keep",
                    "--endpoints",
                    etcd.endpoints(),
                    "--to",
                    url(proxy.url()),
                    "--continuous",
                    "--window",
                    "2d");
            for (int kill = 0; kill < kills; kill++) {
                try (RunningCommand keep = command.start()) {
                    // Other kills hit the start, the catch-up or a base.
                    if (kill < 2 || random.nextBoolean()) {
                        awaitRecording(keep);
                        first = kill == 0 ? Instant.now().plusSeconds(2) : first;
                    }
                    if (kill % 5 == 0) {
                        EtcdProcess member = etcd.member(random.nextInt(3));
                        member.kill();
                        member.restart();
                    } else if (kill % 5 == 1) {
                        var directions = List.of(TcpFault.Direction.values());
                        proxy.arm(TcpFault.reset(directions.get(random.nextInt(2)), 0)
                                .withScope(TcpFault.Scope.FROM_THEN_ON));
                        awaitWrites(6 * WRITES_PER_SECOND);
                        proxy.disarm();
                    }
                    awaitWrites(random.nextInt(6 * WRITES_PER_SECOND));
                    assertThat(keep.process().isAlive()).as(keep.output()).isTrue();
                    keep.process().destroyForcibly();
                    keep.await(DEADLINE);
                }
                if (kill % 7 == 1) {
                    compactsAll.set(true);
                    awaitWrites(3);
                }
            }
            try (RunningCommand keep = command.start()) {
                awaitRecording(keep);
                last = Instant.now();
                awaitWrites(3 * WRITES_PER_SECOND);
                keep.process().destroy();
                keep.await(DEADLINE);
            }
        }
        try (var store =
                StoreUrl.parse(url(bucket.server().endpoint().toString())).openDirectory(Map.of())) {
            check(LogIndex.read(new ChangeLog(store, ObjectPrefix.ROOT)), first.truncatedTo(ChronoUnit.SECONDS), last);
        }
    }

    private void write(EtcdCluster etcd) {
        int n = attempts.incrementAndGet();
        EtcdApi api = etcd.member(n % 3).api();
        try {
            if (n % 4 == 0) {
                api.delete("key/" + n % 11);
            }
            Instant sent = Instant.now();
            long revision = api.put("key/" + n % 13, "value " + n);
            writes.put(revision, new Write(sent, Instant.now(), api.list("key/", revision)));
            if (compactsAll.get()) {
                api.compact(revision);
                compactsAll.set(false);
            } else if (n % 10 == 0) {
                api.compact(Math.max(1, revision - 30 * WRITES_PER_SECOND));
            }
        } catch (RuntimeException _) {
            // The member is down, or that revision is compacted already.
        }
    }

    private void check(LogIndex index, Instant first, Instant last) throws IOException {
        RestoreWindow window = index.window();
        var plans = new ArrayList<ReplayPlan>();
        var repository = new Repository(
                index.log().store(),
                index.log().directory(),
                index.log().verifier(),
                index.log().keys());
        int inGaps = 0;
        int warned = 0;
        for (Instant time : Stream.iterate(first, last::isAfter, each -> each.plusSeconds(1))
                .toList()) {
            var point = new Selector.At(new RestorePoint.AtTime(time));
            if (window.gaps().stream().anyMatch(gap -> time.isAfter(gap.from()) && time.isBefore(gap.to()))) {
                assertThatThrownBy(() -> repository.resolve(point, Set.of())).hasMessageContaining("in a gap");
                inGaps++;
                continue;
            }
            Chosen plan = repository.resolve(point, Set.of());
            Instant complete = plan.warnings().isEmpty()
                    ? Collections.max(List.of(plan.time(), time.minusSeconds(4)))
                    : plan.time();
            assertThat(writes.headMap(plan.revision(), true).values())
                    .as("restored at %s, seed %d", time, seed)
                    .noneMatch(write -> write.sent().isAfter(time));
            assertThat(writes.tailMap(plan.revision(), false).values())
                    .as("left out at %s, seed %d", time, seed)
                    .noneMatch(write -> write.answered().isBefore(complete));
            plan.replay().ifPresent(plans::add);
            warned += plan.warnings().isEmpty() ? 0 : 1;
        }
        assertThat(window.gaps()).isNotEmpty();
        assertThat(LogCheck.of(index.log()).problems()).isEmpty();
        List<ReplayPlan> known = plans.stream()
                .filter(plan -> writes.containsKey(plan.revision()))
                .toList();
        int builds = 3 + known.size() / 50;
        for (int i = 0; i < builds; i++) {
            compare(index.log(), known.get(random.nextInt(known.size())));
        }
        System.out.printf(
                "%d writes; %d seconds resolve, %d of them with a warning; %d seconds in %d gaps; %d built%n",
                writes.size(), plans.size(), warned, inGaps, window.gaps().size(), builds);
    }

    private void compare(ChangeLog log, ReplayPlan plan) throws IOException {
        Path work = Files.createTempDirectory(directory, "restore");
        var _ = SnapshotBuilder.build(log, plan, work, work.resolve("built.db"));
        Etcdutl.of(EtcdVersion.V3_6)
                .run("snapshot", "restore", work + "/built.db", "--data-dir", work + "/data")
                .orFail();
        try (EtcdProcess restored =
                EtcdProcess.of(EtcdVersion.V3_6).dataDir(work.resolve("data")).start()) {
            assertThat(restored.api().revision()).isEqualTo(plan.revision());
            assertThat(restored.api().list("key/"))
                    .isEqualTo(
                            Objects.requireNonNull(writes.get(plan.revision())).keys());
        }
    }

    private void awaitWrites(int more) {
        int wanted = writes.size() + more;
        Await.until("the writer", DEADLINE, () -> writes.size() >= wanted);
    }

    private static void awaitRecording(RunningCommand keep) {
        Await.until("the recorder", DEADLINE, () -> keep.output().contains("recording every change"), keep::output);
    }

    private String url(String endpoint) throws IOException {
        return "s3://" + bucket.name() + "/prod/?endpoint=" + endpoint
                + "&access-key-file="
                + Files.writeString(directory.resolve("id"), bucket.server().accessKey())
                + "&secret-key-file="
                + Files.writeString(directory.resolve("secret"), bucket.server().secretKey());
    }
}
