package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.history.HistoryRecord;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Deletes backups that two retention passes have selected. The passes are far enough apart for a user to notice a wrong
 * rule or clock.
 */
public final class PruneJob {
    /** The minimum time between passes, so that a quick retry does not count as confirmation. */
    private static final Duration MIN_PASS_INTERVAL = Duration.ofMinutes(10);

    /** Uploads older than this are considered abandoned. */
    private static final Duration STALE_UPLOAD_AGE = Duration.ofDays(1);

    private final InstantSource clock;
    private List<HistoryRecord> unpublished = List.of();
    private Candidates previous = Candidates.NONE;

    public PruneJob(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * The result of a pass.
     *
     * @param notes explain why deletions were withheld
     */
    public record Pass(PruneReport report, List<String> notes) {}

    /** Sets the records that the store may lack. A full disk has no room to publish them before a pass. */
    public void setUnpublished(List<HistoryRecord> records) {
        unpublished = records;
    }

    private List<HistoryRecord> records(Catalogue catalogue) {
        return Stream.concat(catalogue.history().records().stream(), unpublished.stream())
                .toList();
    }

    /** Runs one retention pass. */
    public Pass run(ObjectStore store, Catalogue catalogue, RetentionPolicy policy) throws IOException {
        Instant now = clock.instant();
        // A previous pass in the future means that the clock was wrong.
        boolean second = previous.plannedAt().isAfter(now)
                || !previous.plannedAt().plus(MIN_PASS_INTERVAL).isAfter(now);

        Optional<Duration> skew = store.probe(catalogue.prefix()).clockSkew();
        var passes = new DeletionConfirmation.TwoPasses(second ? previous : Candidates.NONE);
        RetentionPlan plan = CopiedBackups.plan(
                store,
                catalogue.entries(),
                entries -> RetentionPlan.of(policy, entries, now, skew, passes, records(catalogue)));
        PruneReport report = new Prune(store, _ -> {}).run(plan);
        if (second) {
            previous = plan.candidates();
        }
        return new Pass(report, plan.notes());
    }

    /** Deletes what may give way to a new backup. */
    public Pass makeRoom(ObjectStore store, Catalogue catalogue, RetentionPolicy policy, long missingBytes)
            throws IOException {
        RetentionPlan plan = CopiedBackups.plan(
                store,
                catalogue.entries(),
                entries -> RetentionPlan.forRoom(
                        policy,
                        entries,
                        clock.instant(),
                        missingBytes,
                        Optional.empty(),
                        records(catalogue),
                        Set.of()));
        return new Pass(new Prune(store, _ -> {}).run(plan), plan.notes());
    }

    /** Deletes abandoned uploads. */
    public void sweep(ObjectStore store) throws IOException {
        int _ = store.sweep(ObjectPrefix.ROOT, STALE_UPLOAD_AGE);
    }
}
