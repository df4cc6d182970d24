package dev.rekindle.cli.keep;

import dev.rekindle.backup.catalogue.Catalogue;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.backup.retention.Candidates;
import dev.rekindle.backup.retention.CopiedBackups;
import dev.rekindle.backup.retention.DeletionConfirmation;
import dev.rekindle.backup.retention.Prune;
import dev.rekindle.backup.retention.PruneReport;
import dev.rekindle.backup.retention.RetentionPlan;
import dev.rekindle.backup.retention.RetentionPolicy;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Deletes backups that two retention passes have selected. The passes are far enough apart for a user to notice a wrong
 * rule or clock.
 */
final class PruneJob {
    /** The minimum time between passes, so that a quick retry does not count as confirmation. */
    static final Duration MIN_PASS_INTERVAL = Duration.ofMinutes(10);

    /** Uploads older than this are considered abandoned. */
    private static final Duration STALE_UPLOAD_AGE = Duration.ofDays(1);

    private final RetentionPolicy policy;
    private final InstantSource clock;
    private Candidates previous = Candidates.NONE;

    PruneJob(RetentionPolicy policy, InstantSource clock) {
        this.policy = policy;
        this.clock = clock;
    }

    /**
     * The result of a pass.
     *
     * @param notes explain why deletions were withheld
     */
    record Pass(PruneReport report, List<String> notes) {}

    /** Runs one retention pass. */
    Pass run(ObjectStore store) throws IOException {
        Instant now = clock.instant();
        // A previous pass in the future means that the clock was wrong.
        boolean second = previous.plannedAt().isAfter(now)
                || !previous.plannedAt().plus(MIN_PASS_INTERVAL).isAfter(now);
        Catalogue catalogue = new CatalogueReader(store, Optional.empty()).read(ObjectPrefix.ROOT);
        Optional<Duration> skew = store.probe(ObjectPrefix.ROOT).clockSkew();
        var passes = new DeletionConfirmation.TwoPasses(second ? previous : Candidates.NONE);
        RetentionPlan plan = CopiedBackups.plan(
                store, catalogue.entries(), entries -> RetentionPlan.of(policy, entries, now, skew, passes));
        PruneReport report = new Prune(store, _ -> {}).run(plan);
        if (second) {
            previous = plan.candidates();
        }
        return new Pass(report, plan.notes());
    }

    /** Deletes abandoned uploads. */
    void sweep(ObjectStore store) throws IOException {
        int _ = store.sweep(ObjectPrefix.ROOT, STALE_UPLOAD_AGE);
    }
}
