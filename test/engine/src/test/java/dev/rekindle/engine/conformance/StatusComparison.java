package dev.rekindle.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotStatus;

/** Compares the reader's status and HashKV with etcd's. */
record StatusComparison(PreparedSnapshot snapshot) {
    private static final long ROWS_BUDGET = 64L << 20;

    /** Always 3.7: up to 3.5 there is no hashkv command, and in 3.6 it panics on a store with leases. */
    private static final Etcdutl OFFLINE = Etcdutl.of(EtcdVersion.V3_7);

    void compare(ConformanceResults findings) {
        findings.equal(Aspect.STATUS, this::assertSameStatus);
        findings.equal(Aspect.HASH_KV, this::assertSameHashKv);
    }

    /**
     * Compares with the tool of the snapshot's version. Since 3.6 it counts live keys and prints the storage version.
     */
    private void assertSameStatus() throws Exception {
        try (var file = SnapshotFile.open(snapshot.file())) {
            var options = ScanOptions.snapshot().trailer(TrailerPolicy.OPTIONAL).collectingRows(ROWS_BUDGET);
            var report = file.scan(options, ScanProgress.SILENT);
            var actual = snapshot.version().atLeast(EtcdVersion.V3_6)
                    ? new SnapshotStatus(
                            report.statusHash(),
                            report.revision(),
                            report.statusKeys().orElseThrow(),
                            report.pageBytes(),
                            report.storageVersion().orElse(""))
                    : new SnapshotStatus(
                            report.statusHash(), report.revision(), report.totalKeys(), report.pageBytes(), "");
            assertThat(actual).isEqualTo(snapshot.status());
            assertThat(report.liveKeys())
                    .as("keys that the live etcd returned")
                    .hasValue(snapshot.expected().liveKeys());
        }
    }

    private void assertSameHashKv() throws Exception {
        try (var file = SnapshotFile.open(snapshot.file())) {
            for (KvHash live : snapshot.expected().hashes()) {
                assertThat(ours(file, live.revision(), live.compactRevision())).isEqualTo(live);
                var offline = OFFLINE.hashKv(snapshot.file(), live.revision());
                assertThat(ours(file, live.revision(), offline.compactRevision()))
                        .isEqualTo(offline);
            }
        }
    }

    private static KvHash ours(SnapshotFile file, long revision, long compactRevision) throws Exception {
        var hash = file.hashKv(revision, compactRevision);
        return new KvHash(hash.hash(), hash.revision(), hash.compactRevision());
    }
}
