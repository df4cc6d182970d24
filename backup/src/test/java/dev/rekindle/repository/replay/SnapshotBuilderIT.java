package dev.rekindle.repository.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.snapshot.Lease;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.TxnOperation;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.SAME_THREAD)
@Core
class SnapshotBuilderIT {
    @AutoClose
    private static final EtcdProcess ETCD = EtcdProcess.of(EtcdVersion.V3_6).start();

    private final EtcdApi api = ETCD.api();

    @AutoClose
    private final LoggedEtcd source;

    SnapshotBuilderIT(@TempDir Path directory) throws IOException {
        api.put("/", "");
        api.compact(api.deletePrefix("/"));
        source = new LoggedEtcd(ETCD, directory);
    }

    @Test
    void restoresTheBaseDeletionsAndAnEmptyKeyspaceOfANeverCompactedEtcd() throws IOException {
        for (EtcdVersion version : EtcdVersion.values()) {
            try (EtcdProcess etcd = EtcdProcess.of(version).start();
                    var fresh = new LoggedEtcd(etcd, source.newPath())) {
                var targets = new ArrayList<>(List.of(fresh.backUp()));
                List.of("/a", "/a", "/b", "/a").forEach(key -> fresh.api.put(key, "v"));
                targets.addAll(
                        List.of(fresh.api.delete("/b"), fresh.api.put("/b", "new"), fresh.api.deletePrefix("/")));
                fresh.checkpoint();
                fresh.seal();
                for (long target : targets) {
                    ReplayResult result = fresh.build(target);
                    assertThat(result.verifiedRevision()).isEqualTo(target);
                    fresh.boot(
                            fresh.built(),
                            target,
                            fresh.api.list("", target),
                            restored -> assertThat(restored.hashKv(target).hash())
                                    .isEqualTo(result.report()
                                            .hashKv()
                                            .orElseThrow()
                                            .hash()));
                }
            }
        }
    }

    @Test
    void membersAgreeOnTheNextWriteIfOneRestartsFirst() throws IOException {
        List.of("/a", "/a", "/b", "/c").forEach(key -> api.put(key, "old"));
        source.backUp();
        api.delete("/b");
        List.of("/a", "/a", "/b", "/b", "/a").forEach(key -> api.put(key, "new"));
        source.seal();
        source.build(api.revision());
        Path root = source.newPath();
        try (ClusterPlan plan = ClusterPlan.loopback(2)) {
            plan.members()
                    .forEach(member -> Etcdutl.of(ETCD.version())
                            .snapshotRestore(source.built(), root.resolve(member.name()), plan, member)
                            .orFail());
            try (EtcdCluster cluster = EtcdCluster.start(ETCD.version(), plan, root, UnaryOperator.identity())) {
                cluster.member(1).stop();
                cluster.member(1).restart();
                List<EtcdKeyValue> written =
                        LoggedEtcd.writeAgain(cluster.member(1).api(), api.list(""));
                assertThat(cluster.members())
                        .allSatisfy(member -> assertThat(member.api().list("")).isEqualTo(written));
            }
        }
    }

    @Test
    void finishesTheCompactionOfItsBase() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6)
                        .flags("--compaction-batch-limit=2", "--compaction-sleep-interval=1h")
                        .start();
                var slow = new LoggedEtcd(etcd, source.newPath())) {
            List.of("/a", "/b", "/a", "/b", "/a", "/a").forEach(key -> slow.api.put(key, "v"));
            long compaction = slow.api.delete("/b");
            slow.seal();
            slow.api.scheduleCompaction(compaction);
            slow.backUp();
            slow.api.put("/a", "later");
            slow.checkpoint();
            slow.seal();
            assertThat(slow.plan(compaction).manifest().snapshot().compactRevision())
                    .isEmpty();
            for (long target : List.of(compaction, compaction + 1)) {
                assertThat(slow.build(target).verifiedRevision()).isEqualTo(target);
                slow.boot(slow.built(), target, slow.api.list("", target), _ -> {});
            }
        }
    }

    @Test
    void fitsTheQuotaWithoutAnyCheckpoint() throws IOException {
        long base = source.backUp();
        for (int round = 0; round < 12; round++) {
            api.txn(IntStream.range(0, 100)
                    .mapToObj(key -> TxnOperation.put("/" + key, "x".repeat(2100)))
                    .toList());
        }
        long target = api.put("/last", "");
        source.seal();
        ReplayResult result = source.build(target);
        assertThat(result.changes()).isEqualTo(1201);
        assertThat(result.verifiedRevision()).isEqualTo(base);
        assertThat(result.notes())
                .anyMatch(note -> note.startsWith("no HashKV confirms the changes after revision " + base));
        assertThat(result.report().size())
                .isLessThan(280_000)
                .isLessThan(SnapshotBuilder.scratchBytes(source.log, source.plan(target)));
        assertThat(Files.getPosixFilePermissions(source.built()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        source.boot(source.built(), target, api.list(""), _ -> {}, "--quota-backend-bytes=1000000");
    }

    @Test
    void restoresLeasesThatExpire() throws IOException {
        Duration hour = Duration.ofHours(1);
        List.of(1L, 2L).forEach(id -> api.leases().grant(hour, id));
        source.backUp();
        api.leases().revoke(2);
        List.of(2L, 3L, Long.MAX_VALUE).forEach(id -> api.leases().grant(hour, id));
        List.of(1L, 2L, 3L, Long.MAX_VALUE)
                .forEach(id -> api.put(new TxnOperation.Put(Bytes.of("/" + id), Bytes.of(""), id)));
        Map.of(1L, 0L, 2L, 7200L, 3L, 1L, Long.MAX_VALUE, 0L)
                .forEach((id, seconds) -> source.leases.add(new SegmentHeader.LeaseTime(id, seconds)));
        source.seal();
        assertThat(source.build(api.revision()).estimatedLeases()).isEqualTo(1);
        try (SnapshotFile file = SnapshotFile.open(source.built())) {
            assertThat(file.leases())
                    .containsExactly(
                            new Lease(1, 3600, 0),
                            new Lease(2, 7200, 0),
                            new Lease(3, 1, 0),
                            new Lease(Long.MAX_VALUE, 60, 0));
            assertThat(file.liveKeys()).isEqualTo(4);
        }
        Path data = source.newPath();
        try (ClusterPlan plan = ClusterPlan.loopback(1)) {
            Etcdutl.of(ETCD.version())
                    .snapshotRestore(source.built(), data, plan, plan.members().getFirst())
                    .orFail();
            try (EtcdProcess restored = EtcdProcess.of(ETCD.version())
                    .plan(plan.members().getFirst())
                    .dataDir(data)
                    .start()) {
                Await.until(
                        "the key expires",
                        Duration.ofMinutes(1),
                        () -> restored.api().get("/3").isEmpty());
                assertThat(restored.api().leases().keys(2)).containsExactly(Bytes.of("/2"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"early", "later", "absent"})
    void needsTheCheckpointsOnBothSidesToNoticeAFalsifiedRow(String value) throws IOException {
        source.backUp();
        api.put("/a", "early");
        long before = source.checkpoint();
        source.seal(falsify(value));
        api.compact(before);
        long target = api.put("/b", "later");
        List.of("/a", "/b").forEach(key -> api.put(key, "replaced"));
        source.seal(falsify(value));
        long after = source.checkpoint();
        source.seal();
        if (value.equals("absent")) {
            assertThat(source.build(target).verifiedRevision()).isEqualTo(target);
        } else {
            assertThatThrownBy(() -> source.build(target))
                    .hasMessageContainingAll("HashKV", "at revision " + (value.equals("early") ? before : after));
        }
    }

    /** A restart empties etcd's cache of hashes, so the next one comes with a later compaction. */
    @Test
    void claimsNothingBetweenCheckpointsThatDoNotMeet() throws IOException {
        long base = source.backUp();
        long target = api.put("/a", "early");
        long compaction = api.put("/a", "replaced");
        source.seal(falsify("early"));
        api.compact(compaction);
        source.checkpoint();
        source.seal();
        assertThat(source.build(target).verifiedRevision()).isEqualTo(base);
    }

    @Test
    void usesALaterBackupAsCheckpointOnlyIfItIsNear() throws IOException {
        long base = source.backUp();
        long far = api.put("/a", "1");
        source.seal();
        source.clockOffset = Duration.ofHours(1);
        long near = api.put("/a", "2");
        source.seal();
        api.put("/a", "3");
        source.backUp();
        source.seal();
        assertThat(source.build(near).verifiedRevision()).isEqualTo(near);
        assertThat(source.build(far).verifiedRevision()).isEqualTo(base);
    }

    @Test
    void refusesDamageUpToTheTargetAndClaimsLessForDamageBeyond() throws IOException {
        long base = source.backUp();
        long early = api.put("/a", "1");
        source.seal();
        api.put("/a", "2");
        Path middle = source.seal();
        api.put("/a", "3");
        long late = source.checkpoint();
        Path last = source.seal();
        ReplayPlan before = source.plan(early);
        ReplayPlan after = source.plan(late);
        assertThat(source.build(before).verifiedRevision()).isEqualTo(early);
        byte[] whole = Files.readAllBytes(middle);
        byte[] flipped = whole.clone();
        flipped[whole.length - 1] ^= 1;
        byte[] foreign = new String(whole, StandardCharsets.ISO_8859_1)
                .replace(after.timeline(), "20200101T000000Z")
                .getBytes(StandardCharsets.ISO_8859_1);
        for (byte[] damaged :
                List.of(flipped, Arrays.copyOf(whole, whole.length - 1), Files.readAllBytes(last), foreign)) {
            Files.write(middle, damaged);
            assertThatThrownBy(() -> source.build(after)).hasMessageContaining("cannot be trusted");
            assertThat(source.build(before).verifiedRevision()).isEqualTo(base);
        }
        Files.delete(middle);

        assertThatThrownBy(() -> source.build(after)).hasMessageContaining("deleted during the restore");
        assertThat(source.build(before).verifiedRevision()).isEqualTo(base);
        Files.delete(source.store.path(before.base().key()));
        assertThatThrownBy(() -> source.build(before)).hasMessageContaining("deleted during the restore");
    }

    @Test
    void noticesALostChangeByTheNextVersionOfItsKey() throws IOException {
        api.put("/b", "0");
        long base = source.backUp();
        api.txn(List.of(TxnOperation.put("/a", "1"), TxnOperation.put("/b", "1")));
        long target = api.put("/b", "2");
        source.seal(changes -> changes.subList(0, 1));
        assertThatThrownBy(() -> source.build(target)).hasMessageContaining("does not continue the versions");
        assertThat(source.build(base).changes()).isZero();
    }

    @Test
    void refusesAPlainBaseWithAChangedByte() throws IOException {
        source.encoding = ObjectEncoding.PLAIN;
        long base = source.backUp();
        source.seal();
        assertThat(source.build(base).verifiedRevision()).isEqualTo(base);
        Path file = source.store.path(source.plan(base).base().key());
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        FileTime written = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.write(file, bytes), written);
        assertThatThrownBy(() -> source.build(base)).hasMessageContaining("SHA-256 of its manifest");
    }

    @Test
    void refusesABaseOfAnotherHistory() throws IOException {
        api.put("/a", "early");
        source.backUp();
        long target = api.put("/b", "");
        source.seal(falsify("early"));
        assertThatThrownBy(() -> source.build(target)).hasMessageContaining("not of one history");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 14, 15, 183, 184, 3000})
    void loadsTreesOfEveryDepth(int leaves) throws IOException {
        Path path = source.newPath();
        try (var file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                var loader = new BulkLoader(file, 512)) {
            for (int i = 0; i < leaves; i++) {
                loader.add(MemorySegment.ofArray(new Revision(i, 0).encode()), MemorySegment.ofArray(new byte[450]));
            }
            loader.finish(List.of(LeafEntry.bucket("key", loader.endBucket(0))));
        }
        try (SnapshotFile file = SnapshotFile.open(path)) {
            file.checkStructure();
            var rows = BaseSnapshot.of(file).rows();
            for (int i = 0; i < leaves; i++) {
                assertThat(rows.get(new Revision(i, 0).encode())).isPresent();
            }
        }
    }

    private static UnaryOperator<List<Change>> falsify(String value) {
        return changes -> changes.stream()
                .map(change -> new Change(
                        change.deletion(),
                        ByteString.copyFrom(
                                change.row()
                                        .toString(StandardCharsets.ISO_8859_1)
                                        .replace(value, "false"),
                                StandardCharsets.ISO_8859_1)))
                .toList();
    }
}
