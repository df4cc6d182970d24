package dev.rekindle.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Snapshots of one real etcd at different times stand for members that were read at different times. */
@Core
class RowChecksumsIT {
    private static final long BUDGET = 1 << 20;
    private static final ScanOptions OPTIONS =
            ScanOptions.snapshot().trailer(TrailerPolicy.IGNORED).collectingRows(BUDGET);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void snapshotsOfOneHistoryNeverDiffer(EtcdVersion version) throws IOException {
        var random = new Random(version.name().hashCode());
        var snapshots = new ArrayList<RowChecksums>();
        try (EtcdProcess etcd = EtcdProcess.of(version).start()) {
            etcd.api().put("stays", "the same");
            for (int round = 0; round < 5; round++) {
                long middle = churn(etcd.api(), random);
                long last = churn(etcd.api(), random);
                if (round % 2 == 1) {
                    etcd.api().scheduleCompaction(round == 1 ? middle : last);
                }
                snapshots.add(rows(save(etcd)));
            }
        }

        for (RowChecksums one : snapshots) {
            assertThat(snapshots).allSatisfy(other -> {
                assertThat(one.compare(other).differing()).isZero();
                assertThat(one.compare(other).equal()).isPositive();
            });
        }
    }

    @Test
    void namesTheRevisionOfADamagedValueAfterACompactionToo() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            churn(etcd.api(), new Random(1));
            long small = etcd.api().put("small", "a-small-value");
            long large = etcd.api().put("large", "x".repeat(1_200_000) + "the-end-of-a-large-value");
            long rows = large - 1;
            byte[] source = save(etcd);
            etcd.api().compact(churn(etcd.api(), new Random(2)));
            RowChecksums compacted = rows(save(etcd));

            assertThat(rows(source).compare(rows(source)).equal()).isEqualTo(rows);
            assertThat(rows(flip(source, "a-small-value")).compare(compacted).firstDifference())
                    .hasValue(small);
            assertThat(compacted
                            .compare(rows(flip(source, "the-end-of-a-large-value")))
                            .firstDifference())
                    .hasValue(large);
        }
    }

    @Test
    void findsARowThatOneSideLacksWithoutACompaction() throws IOException {
        try (EtcdProcess one = EtcdProcess.of(EtcdVersion.V3_6).start();
                EtcdProcess other = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            for (EtcdApi api : new EtcdApi[] {one.api(), other.api()}) {
                api.put("a", "1");
                api.put("ab", "1");
            }
            long revision = one.api().deletePrefix("a");
            other.api().delete("a");

            RowChecksums.Comparison comparison = rows(save(one)).compare(rows(save(other)));

            assertThat(comparison.equal()).isEqualTo(3);
            assertThat(comparison.differing()).isEqualTo(1);
            assertThat(comparison.firstDifference()).hasValue(revision);
        }
    }

    @Test
    void dropsChecksumsBeyondTheBudgetAndStillVerifies() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            churn(etcd.api(), new Random(1));
            SnapshotScanner scanner = SnapshotScanner.withRowChecksums(OPTIONS, 10);
            scanner.update(ByteBuffer.wrap(save(etcd)));

            assertThat(scanner.finish().hashKv()).isPresent();
            assertThat(scanner.rowChecksums()).isEmpty();
        }
    }

    @Test
    void computesEtcdsHashOfAnEarlierRevision() throws IOException {
        var random = new Random(3);
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            long compacted = churn(etcd.api(), random);
            etcd.api().compact(compacted);
            long last = churn(etcd.api(), random);
            var scanner = new SnapshotScanner(OPTIONS);
            scanner.update(ByteBuffer.wrap(save(etcd)));
            scanner.finish();

            for (long revision = compacted + 1; revision <= last; revision++) {
                assertThat(scanner.hashKvAt(revision))
                        .hasValue(new HashKv(etcd.hashKv(revision).hash(), revision, compacted));
            }
            assertThat(scanner.hashKvAt(compacted - 1)).isEmpty();
            assertThat(scanner.hashKvAt(last + 1)).isEmpty();
        }
    }

    /** Overwrites and deletes a few keys, and returns the last revision, which is a deletion. */
    private static long churn(EtcdApi api, Random random) {
        for (int i = 0; i < 12; i++) {
            api.put("key" + random.nextInt(6), "v".repeat(random.nextInt(6_000)));
            if (i % 4 == 0) {
                api.delete("key" + random.nextInt(6));
            }
        }
        api.put("gone", "soon");
        return api.delete("gone");
    }

    private byte[] save(EtcdProcess etcd) throws IOException {
        Path file = Files.createTempFile(directory, "snapshot", ".db");
        etcd.etcdctl().snapshotSave(file);
        return Files.readAllBytes(file);
    }

    private static RowChecksums rows(byte[] snapshot) throws IOException {
        SnapshotScanner scanner = SnapshotScanner.withRowChecksums(OPTIONS, BUDGET);
        scanner.update(ByteBuffer.wrap(snapshot));
        scanner.finish();
        return scanner.rowChecksums().orElseThrow();
    }

    /** Flips a bit in every copy of a text, including those in stale pages. */
    private static byte[] flip(byte[] snapshot, String text) {
        byte[] damaged = snapshot.clone();
        String all = new String(snapshot, StandardCharsets.ISO_8859_1);
        for (int at = all.indexOf(text); at >= 0; at = all.indexOf(text, at + 1)) {
            damaged[at] ^= 1;
        }
        return damaged;
    }
}
