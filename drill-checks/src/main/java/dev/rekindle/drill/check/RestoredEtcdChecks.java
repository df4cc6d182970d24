package dev.rekindle.drill.check;

import dev.rekindle.etcd.EtcdAlarm;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.HashKvAnswer;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What every drill of a backup asks of the restored etcd. */
public final class RestoredEtcdChecks {
    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(10);

    /** The checks before the user's own. A pod's report identifies them by position, so their order must not change. */
    public enum Check {
        BOOT("a real etcd boots from it"),
        WRITES("it accepts writes"),
        HASH_KV("HashKV is equal"),
        NO_ALARM("it has no alarm");

        private final String claim;

        Check(String claim) {
            this.claim = claim;
        }

        public String claim() {
            return claim;
        }

        /** Returns its index among the {@link #steps}. */
        public int position() {
            return List.of(values()).indexOf(this);
        }
    }

    /** The etcd to check, in a local process or in a pod. */
    public interface RestoredEtcd {
        /** Returns etcd's version once it has a leader. */
        String boot() throws IOException, InterruptedException;

        EtcdConnection connection();

        /** Returns the restored revision, since leases expire once etcd runs; 0 if unknown. */
        long revision();

        /** Ends the recovery time. */
        void onFirstWrite();

        /** Makes the {@link HashKvComparison}, or passes etcd's hash to the program that does. */
        List<Fact> checkHashKv() throws Exception;
    }

    private RestoredEtcdChecks() {}

    /** Returns a step for each {@link Check}, and then for each of the user's checks. */
    public static List<DrillStep> steps(RestoredEtcd etcd, List<DataCheck> checks) {
        var steps = new ArrayList<DrillStep>();
        for (Check check : Check.values()) {
            steps.add(new DrillStep(check.claim(), () -> run(check, etcd)));
        }
        for (DataCheck check : checks) {
            steps.add(new DrillStep(
                    check.claim(), () -> require(check.verify(etcd.connection().kv(), etcd.revision()))));
        }
        return steps;
    }

    private static List<Fact> run(Check check, RestoredEtcd etcd) throws Exception {
        return switch (check) {
            case BOOT -> List.of(new Fact("etcd", etcd.boot()));
            case WRITES -> {
                List<Fact> facts = verifyWrites(etcd.connection());
                etcd.onFirstWrite();
                yield facts;
            }
            case HASH_KV -> etcd.checkHashKv();
            case NO_ALARM -> require(alarms(etcd.connection()));
        };
    }

    /** Writes without changing a key. A badly restored etcd can serve reads while it drops every write. */
    public static List<Fact> verifyWrites(EtcdConnection etcd) throws EtcdException {
        long before = etcd.maintenance().status().revision();
        long lease = etcd.leases().grant(Duration.ofMinutes(2));
        etcd.leases().revoke(lease);
        // Restored leases may expire meanwhile.
        long after = etcd.maintenance().status().revision();
        return List.of(
                new Fact("lease", Long.toHexString(lease)),
                new Fact(before == after ? "revision unchanged" : "revision", count(after)));
    }

    /** Verifies that etcd serves a snapshot's HashKV. */
    public static List<Fact> verifyHashKv(EtcdConnection etcd, HashKv expected)
            throws EtcdException, CheckFailedException {
        HashKvAnswer answer = etcd.maintenance().hashKvOrLatest(expected.revision(), HASH_TIMEOUT);
        var served = new HashKv(answer.hash(), answer.revision(), answer.compactRevision());
        var comparison = HashKvComparison.of(Optional.of(expected), served, HashKvComparison.IfImpossible.FAIL);
        if (comparison.verdict() != DrillVerdict.PROVED) {
            throw new CheckFailedException(comparison.message());
        }
        return List.of(
                new Fact("HashKV", Long.toString(served.hash())), new Fact("at revision", count(served.revision())));
    }

    private static DataCheck.Finding alarms(EtcdConnection etcd) throws EtcdException {
        List<EtcdAlarm.Type> alarms =
                etcd.maintenance().alarms().stream().map(EtcdAlarm::type).toList();
        return new DataCheck.Finding(alarms.isEmpty(), alarms.isEmpty() ? "none" : "etcd has the alarms " + alarms);
    }

    private static List<Fact> require(DataCheck.Finding finding) throws CheckFailedException {
        if (!finding.passed()) {
            throw new CheckFailedException(finding.message());
        }
        return List.of(new Fact("found", finding.message()));
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
