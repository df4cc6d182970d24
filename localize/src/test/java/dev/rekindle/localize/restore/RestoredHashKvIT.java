package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.ExistingData;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.request.Ownership;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.RowPolicy;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.MemberPlan;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The HashKV that a restore computes from the stream is that of the restored file, and of the etcd that serves it. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class RestoredHashKvIT {
    private static final Acceptance ANY_DATABASE = new Acceptance(
            Expectations.NONE, TrailerPolicy.IGNORED, Acceptance.EmptyKeyspace.ALLOWED, Optional.empty());

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 1_000_000_000})
    void matchesAfterHistoryAndACompaction(long bump, SmallSnapshot snapshot) throws Exception {
        restoreAndCompare(snapshot.file(), "data", bump);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1000})
    void matchesIfTheSnapshotHasTheRowOfAnEarlierBump(long bump, SmallSnapshot snapshot) throws Exception {
        restoreAndCompare(restoreAndCompare(snapshot.file(), "first", 1000), "second", bump);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1000})
    void matchesIfNoKeyWasEverWritten(long bump, SmallSnapshot snapshot) throws Exception {
        restoreAndCompare(snapshot.neverWritten().resolve("member/snap/db"), "data", bump);
    }

    @Test
    void isAbsentIfTheRowsExceedTheBudget(SmallSnapshot snapshot) throws Exception {
        var scanner = new SnapshotScanner(new ScanOptions(TrailerPolicy.REQUIRED, new RowPolicy.Collect(100)));
        scanner.update(ByteBuffer.wrap(Files.readAllBytes(snapshot.file())));
        scanner.finish();

        assertThat(scanner.hashKvAfterBump(snapshot.revision() + 1)).isEmpty();
    }

    /** Returns the restored database. A bump of 0 means none. */
    private Path restoreAndCompare(Path source, String name, long bump) throws Exception {
        Path dataDir = directory.resolve(name);
        Path database = dataDir.resolve("member/snap/db");
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            var content = new Content.FromSnapshot(
                    new FileSource(source),
                    new dev.rekindle.localize.request.MemberPlan(
                            plan.name(), plan.initialCluster(), plan.advertisedPeerUrls(), name),
                    ANY_DATABASE,
                    bump == 0 ? OptionalLong.empty() : OptionalLong.of(bump));
            var target = new Target(dataDir, Optional.empty(), ExistingData.REFUSE, new Ownership.Inherited());
            var result = (RestoreResult.Restored) Restore.runForComparison(
                    new RestoreRequest(name, target, content), new PosixDisk(), Progress.SILENT);
            HashKv hash = result.restoredHashKv().orElseThrow();

            try (SnapshotFile restored = SnapshotFile.open(database)) {
                assertThat(hash).isEqualTo(restored.hashKv(SnapshotFile.CURRENT));
            }
            try (EtcdProcess etcd = EtcdProcess.of(SmallSnapshot.VERSION)
                    .plan(plan)
                    .dataDir(dataDir)
                    .start()) {
                assertThat(etcd.hashKv(hash.revision()))
                        .isEqualTo(new KvHash(hash.hash(), hash.revision(), hash.compactRevision()));
                etcd.stop();
            }
        }
        return database;
    }
}
