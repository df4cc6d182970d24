package dev.rekindle.drill;

import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.ServingChecks;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.HashKvAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Checks against a running etcd that was started from restored data. */
final class RestoredEtcdChecks {
    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(10);

    private RestoredEtcdChecks() {}

    /** Verifies that etcd's HashKV equals the snapshot's, at the same revision and compact revision. */
    static List<Fact> verifyHashKv(EtcdConnection etcd, long revision, long compactRevision, long expected)
            throws EtcdException, CheckFailedException {
        HashKvAnswer answer = etcd.maintenance().hashKv(revision, HASH_TIMEOUT);
        if (Math.max(answer.compactRevision(), 0) != Math.max(compactRevision, 0)) {
            throw new CheckFailedException("HashKV cannot be compared: the snapshot was compacted at " + compactRevision
                    + ", etcd at " + answer.compactRevision());
        }
        if (answer.hash() != expected) {
            throw new CheckFailedException("HashKV at revision " + revision + ": expected " + expected + ", found "
                    + answer.hash() + "; the restored keyspace differs from the one that was backed up");
        }
        return List.of(
                new Fact("HashKV", Long.toString(answer.hash())),
                new Fact("at revision", ReportNumbers.count(revision)));
    }

    /** The probe leaves the revision alone, but restored leases may expire meanwhile. */
    static List<Fact> verifyWrites(EtcdConnection etcd) throws EtcdException {
        long before = etcd.maintenance().status().revision();
        long lease = ServingChecks.write(etcd);
        long after = etcd.maintenance().status().revision();
        return List.of(
                new Fact("lease", String.format(Locale.ROOT, "%x", lease)),
                new Fact(before == after ? "revision unchanged" : "revision", ReportNumbers.count(after)));
    }

    static List<Fact> require(DataCheck.Finding finding) throws CheckFailedException {
        if (!finding.passed()) {
            throw new CheckFailedException(finding.message());
        }
        return List.of(new Fact("found", finding.message()));
    }
}
