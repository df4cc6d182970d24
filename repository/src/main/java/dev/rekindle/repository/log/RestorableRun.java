package dev.rekindle.repository.log;

import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Consecutive segments with at least one backup.
 *
 * @param bases in order of revision
 */
public record RestorableRun(SegmentRun run, List<CatalogueEntry> bases, RestoreWindow.Range range) {
    /** Marks come every second, so a longer distance between two means that the recorder or etcd was away. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    /**
     * A revision of the run.
     *
     * @param time every write that was committed before it is at or below the revision
     * @param pause describes a period without marks that hides which revision was asked for
     */
    public record Moment(long revision, Instant time, Optional<String> pause) {}

    /** Returns the moment of a point, if this run has it. */
    public Optional<Moment> find(RestorePoint point) throws IOException {
        return switch (point) {
            case RestorePoint.AtTime(Instant time) ->
                time.isBefore(range.from()) || time.isAfter(range.to()) ? Optional.empty() : Optional.of(at(time));
            case RestorePoint.AtRevision(long revision, Optional<String> timeline) ->
                revision < range.firstRevision()
                                || revision > range.lastRevision()
                                || !timeline.orElse(range.timeline()).equals(range.timeline())
                        ? Optional.empty()
                        : Optional.of(new Moment(
                                revision,
                                run.markBefore(mark -> mark.revision() > revision)
                                        .sent(),
                                Optional.empty()));
            case RestorePoint.AtEnd() -> Optional.of(end());
        };
    }

    /** Returns the last change. */
    public Moment end() {
        return new Moment(range.lastRevision(), run.last().marks().getLast().sent(), Optional.empty());
    }

    private Moment at(Instant time) throws IOException {
        TimeMark before = run.markBefore(mark -> mark.answered().isAfter(time));
        Optional<TimeMark> after = run.firstMark(mark -> mark.answered().isAfter(time));
        long revision = Math.max(before.revision(), range.firstRevision());
        if (after.isPresent() && after.get().revision() == before.revision()) {
            return new Moment(
                    revision, Collections.min(List.of(time, after.get().sent())), Optional.empty());
        }
        return new Moment(
                revision,
                before.sent(),
                after.filter(_ -> time.isAfter(before.sent().plus(PAUSE)))
                        .map(next -> "no times were recorded between " + RestoreWindow.roundUp(before.answered())
                                + " (revision " + before.revision() + ") and "
                                + RestoreWindow.roundUp(next.answered()) + " (revision " + next.revision()
                                + "), so the earlier one is restored; name a revision to restore one in between"));
    }

    /** Leaves out backups from outside the recording that only repeat a revision. They may be of a restored or emptied etcd. */
    public RestorableRun withOwnBases() {
        Predicate<CatalogueEntry> inside =
                base -> run.distance(LogIndex.manifest(base)).isZero();
        Set<Long> revisions =
                bases.stream().filter(inside).map(LogIndex::revision).collect(Collectors.toSet());
        return new RestorableRun(
                run,
                bases.stream()
                        .filter(inside.or(base -> !revisions.contains(LogIndex.revision(base))))
                        .toList(),
                range);
    }

    /** Plans the replay of a revision onto the newest base up to it. */
    public ReplayPlan plan(long revision, Instant time, long highestRevision) throws IOException {
        CatalogueEntry base = bases.reversed().stream()
                .filter(each -> LogIndex.revision(each) <= revision)
                .findFirst()
                .orElseThrow();
        List<HashKv> later = bases.stream()
                .filter(each -> LogIndex.revision(each) > revision)
                .flatMap(each -> LogIndex.manifest(each).snapshot().hashKv().stream())
                .map(hash -> new HashKv(Long.parseLong(hash.hash(), 16), hash.revision(), hash.compactRevision()))
                .toList();
        SegmentSpan segments = run.from(header -> header.lastRevision() >= LogIndex.revision(base));
        SegmentId target = run.from(header -> header.lastRevision() >= revision).first();
        return new ReplayPlan(
                base,
                range.timeline(),
                revision,
                time,
                segments,
                segments.before(target.next()),
                later,
                highestRevision);
    }
}
