package dev.rekindle.repository.log;

import dev.rekindle.objectstore.KeySyntax;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.log.RestoreWindow.Range;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the revision, the base and the segments of a {@link RestorePoint}, or explains why there are none. */
final class PointSearch {

    /** Marks come every second, so a longer distance between two means that the recorder or etcd was away. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    /** A running recorder stores what a backup has seen within this time. */
    private static final Duration SEAL_DELAY = Duration.ofSeconds(15);

    private final LogIndex index;
    private final RestoreWindow window;
    private final List<RestorableRun> parts;
    private final List<String> warnings = new ArrayList<>();

    PointSearch(LogIndex index) throws IOException {
        this.index = index;
        this.window = index.window();
        this.parts = index.restorable();
    }

    ReplayPlan resolve(RestorePoint point) throws IOException {
        if (parts.isEmpty()) {
            throw refusal(
                    window.gaps().isEmpty()
                            ? index.log().location() + " has no continuous backup; restore a full backup"
                            : "no change in " + index.log().location() + " can be restored: "
                                    + window.gaps().getFirst().cause() + "; restore a full backup");
        }
        return switch (point) {
            case RestorePoint.AtTime(Instant time) -> atTime(time);
            case RestorePoint.AtRevision(long revision, Optional<String> timeline) -> atRevision(revision, timeline);
            case RestorePoint.AtEnd() -> atEnd();
        };
    }

    private ReplayPlan atTime(Instant time) throws IOException {
        List<RestorableRun> found = parts.stream()
                .filter(part -> !time.isBefore(part.range().from())
                        && !time.isAfter(part.range().to()))
                .toList();
        if (found.isEmpty()) {
            throw outside(time);
        }
        RestorableRun part = found.getLast();
        if (found.size() > 1) {
            warnings.add("several timelines contain " + time + "; the newest is used, "
                    + part.range().timeline());
        }
        TimeMark before = part.run().markBefore(mark -> mark.answered().isAfter(time));
        Optional<TimeMark> after = part.run().firstMark(mark -> mark.answered().isAfter(time));
        boolean quiet = after.isPresent() && after.get().revision() == before.revision();
        if (after.isPresent() && !quiet && time.isAfter(before.sent().plus(PAUSE))) {
            warnings.add("no times were recorded between " + RestoreWindow.roundUp(before.answered()) + " (revision "
                    + before.revision() + ") and "
                    + RestoreWindow.roundUp(after.get().answered()) + " (revision "
                    + after.get().revision()
                    + "), so the earlier one is restored; name a revision to restore one in between");
        }
        return plan(
                part,
                Math.max(before.revision(), part.range().firstRevision()),
                quiet ? Collections.min(List.of(time, after.orElseThrow().sent())) : before.sent());
    }

    private LogException outside(Instant time) {
        Optional<Instant> earlier =
                window.ranges().stream().map(Range::to).filter(time::isAfter).max(Comparator.naturalOrder());
        Optional<Instant> later =
                window.ranges().stream().map(Range::from).filter(time::isBefore).min(Comparator.naturalOrder());
        String where = window.gaps().stream()
                .filter(gap -> !time.isBefore(gap.from()) && !time.isAfter(gap.to()))
                .findFirst()
                .map(gap -> "in a gap: " + gap.cause())
                .orElse(earlier.isEmpty() ? "before the first recorded time" : "after the last recorded time");
        return refusal(time + " is " + where + "; restore the nearest time, "
                + Stream.concat(earlier.stream(), later.stream())
                        .map(Instant::toString)
                        .collect(Collectors.joining(" or ")));
    }

    private ReplayPlan atRevision(long revision, Optional<String> timeline) throws IOException {
        List<RestorableRun> found = parts.stream()
                .filter(part -> revision >= part.range().firstRevision()
                        && revision <= part.range().lastRevision())
                .filter(part -> timeline.map(part.range().timeline()::equals).orElse(true))
                .toList();
        if (found.isEmpty()) {
            throw refusal("revision " + revision
                    + timeline.map(name -> " of timeline " + KeySyntax.quoted(name))
                            .orElse("") + " cannot be restored; choose from " + describe(parts));
        }
        if (!found.getFirst().range().timeline().equals(found.getLast().range().timeline())) {
            throw new LogException(
                    LogException.Reason.AMBIGUOUS,
                    "several timelines have a revision " + revision + "; name one of them, or a time: "
                            + describe(found));
        }
        return plan(
                found.getLast(),
                revision,
                found.getLast()
                        .run()
                        .markBefore(mark -> mark.revision() > revision)
                        .sent());
    }

    private static String describe(List<RestorableRun> some) {
        return some.reversed().stream()
                .limit(8)
                .map(RestorableRun::range)
                .map(range ->
                        range.firstRevision() + " to " + range.lastRevision() + " in timeline " + range.timeline())
                .collect(Collectors.joining(", "));
    }

    /** Refuses if something newer exists, so that the end is never taken for the newest data by mistake. */
    private ReplayPlan atEnd() throws IOException {
        RestorableRun part = parts.getLast();
        Range range = part.range();
        if (!part.run().last().id().equals(index.segments().getLast().id())) {
            throw refusal("the changes after " + range.to() + " cannot be restored: "
                    + window.gaps().getLast().cause() + "; restore that time");
        }
        CatalogueEntry newest = index.backups().getLast();
        if (!part.bases().contains(newest)
                && !newest.time().isBefore(part.run().last().end())) {
            String newer = "the recorded changes end at " + range.to() + ", before the backup "
                    + newest.key().name();
            if (newest.time().isAfter(range.to().plus(SEAL_DELAY))) {
                throw refusal(newer + "; restore that backup, or that time");
            }
            warnings.add(newer);
        }
        if (parts.size() > 1 && parts.get(parts.size() - 2).range().lastRevision() > range.firstRevision()) {
            Range before = parts.get(parts.size() - 2).range();
            warnings.add("etcd went back from revision " + before.lastRevision() + " to " + range.firstRevision()
                    + "; if it lost its data, restore " + before.to() + " instead");
        }
        return plan(
                part, range.lastRevision(), part.run().last().marks().getLast().sent());
    }

    private ReplayPlan plan(RestorableRun part, long revision, Instant time) throws IOException {
        CatalogueEntry base = part.bases().reversed().stream()
                .filter(each -> LogIndex.revision(each) <= revision)
                .findFirst()
                .orElseThrow();
        index.suspects().stream()
                .filter(each -> !each.time().isBefore(base.time())
                        && LogIndex.revision(each) <= revision
                        && part.run().spans(LogIndex.manifest(each)))
                .max(Comparator.comparing(CatalogueEntry::time))
                .ifPresent(each -> warnings.add(SuspectMark.passedOver(each.key())));
        List<HashKv> later = part.bases().stream()
                .filter(each -> LogIndex.revision(each) > revision)
                .flatMap(each -> LogIndex.manifest(each).snapshot().hashKv().stream())
                .map(hash -> new HashKv(Long.parseLong(hash.hash(), 16), hash.revision(), hash.compactRevision()))
                .toList();
        long highest = LongStream.concat(
                        index.runs().stream().mapToLong(run -> run.last().lastRevision()),
                        index.backups().stream().mapToLong(LogIndex::revision))
                .max()
                .orElseThrow();
        return new ReplayPlan(
                base,
                part.range().timeline(),
                revision,
                time,
                part.run().from(header -> header.lastRevision() >= LogIndex.revision(base)),
                later,
                highest,
                warnings);
    }

    private LogException refusal(String message) {
        return new LogException(
                LogException.Reason.NOT_RESTORABLE,
                message
                        + index.suspects().stream()
                                .findFirst()
                                .map(each -> "; " + SuspectMark.passedOver(each.key()))
                                .orElse(""));
    }
}
