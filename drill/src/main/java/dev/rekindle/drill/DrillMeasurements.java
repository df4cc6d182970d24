package dev.rekindle.drill;

import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.HtmlReport;
import dev.rekindle.snapshot.SnapshotReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects a drill's measurements. */
final class DrillMeasurements {
    /** One name per simulated data loss. */
    private static final List<String> RECOVERY =
            List.of("from loss to the first write", "from the second loss to the first write");

    private static final List<String> EQUAL_KEYS =
            List.of("keys proved equal", "keys proved equal after the second restore");

    private final List<Fact> identity = new ArrayList<>();
    private Optional<SnapshotReport> report = Optional.empty();
    private long lostAt;
    private final List<Duration> recoveries = new ArrayList<>();
    private final List<Long> equalKeys = new ArrayList<>();

    void identify(String name, String value) {
        identity.add(new Fact(name, value));
    }

    /** Records the tested snapshot and returns the facts for its step. */
    List<Fact> identify(SnapshotReport snapshot) {
        report = Optional.of(snapshot);
        identify("size", ReportNumbers.count(snapshot.size()) + " bytes");
        identify("sha256", snapshot.sha256());
        identify("status hash", String.format(Locale.ROOT, "%08x", snapshot.statusHash()));
        identify("revision", ReportNumbers.count(snapshot.revision()));
        snapshot.compactRevision().ifPresent(at -> identify("compacted at", ReportNumbers.count(at)));
        snapshot.hashKv()
                .ifPresent(hash ->
                        identify("HashKV", hash.hash() + " at revision " + ReportNumbers.count(hash.revision())));
        snapshot.storageVersion().ifPresent(version -> identify("storage version", version));
        snapshot.clusterId().ifPresent(id -> identify("cluster id", id));
        return List.of(
                new Fact("size", ReportNumbers.size(snapshot.size())),
                new Fact("revision", ReportNumbers.count(snapshot.revision())),
                new Fact("entries", ReportNumbers.count(snapshot.totalKeys())),
                new Fact("sha256", snapshot.sha256().substring(0, 16) + "…"));
    }

    /** Records the backup taken after the first restore and returns the facts for its step. */
    List<Fact> identifySecond(SnapshotReport snapshot) {
        identify("second sha256", snapshot.sha256());
        identify("second revision", ReportNumbers.count(snapshot.revision()));
        return List.of(
                new Fact("size", ReportNumbers.size(snapshot.size())),
                new Fact("revision", ReportNumbers.count(snapshot.revision())),
                new Fact("sha256", snapshot.sha256().substring(0, 16) + "…"));
    }

    /** Starts the recovery timer. */
    void startRecoveryTimer() {
        lostAt = System.nanoTime();
    }

    /** Stops the recovery timer after the first successful write. */
    void stopRecoveryTimer() {
        recoveries.add(Duration.ofNanos(System.nanoTime() - lostAt));
    }

    Optional<Duration> recovery() {
        return recoveries.stream().findFirst();
    }

    void recordEqualKeys(long keys) {
        equalKeys.add(keys);
    }

    /** Returns the figures of a drill that neither compares keys nor tries damage. */
    List<Fact> briefHeadlines() {
        return Stream.concat(
                        recovery().map(took -> new Fact(RECOVERY.getFirst(), HtmlReport.duration(took))).stream(),
                        report.map(snapshot -> new Fact("snapshot", ReportNumbers.size(snapshot.size()))).stream())
                .toList();
    }

    List<Fact> headlines(List<DamageResult> refusals) {
        List<Fact> facts = new ArrayList<>();
        for (int i = 0; i < recoveries.size(); i++) {
            facts.add(new Fact(RECOVERY.get(i), HtmlReport.duration(recoveries.get(i))));
        }
        if (equalKeys.isEmpty()) {
            facts.add(new Fact(EQUAL_KEYS.getFirst(), "0"));
        }
        for (int i = 0; i < equalKeys.size(); i++) {
            facts.add(new Fact(EQUAL_KEYS.get(i), ReportNumbers.count(equalKeys.get(i))));
        }
        long refused = refusals.stream()
                .filter(refusal -> refusal.verdict() == DrillVerdict.PROVED)
                .count();
        facts.add(new Fact("damaged or wrong snapshots refused", refused + " of " + refusals.size()));
        report.ifPresent(snapshot -> facts.add(new Fact("snapshot", ReportNumbers.size(snapshot.size()))));
        return facts;
    }

    List<Fact> identity() {
        return List.copyOf(identity);
    }
}
