package dev.rekindle.source;

import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.Segment;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentReader;
import dev.rekindle.repository.log.SegmentRun;
import dev.rekindle.repository.log.SegmentSpan;
import dev.rekindle.repository.log.TimeMark;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Reads the changes that may have been committed in a period, oldest first, one segment at a time. */
public record ChangeHistory(LogIndex index, Instant since, Instant until) {
    /** Receives revisions. */
    public interface Visitor {
        /** Receives a change. {@code before} is the last recorded time before the revision; a restore to it lacks the revision. */
        void visit(String timeline, Instant before, LoggedRevision revision) throws IOException;
    }

    /** Lists what the index only presumes from the period's start on, so that its gaps are known. */
    public ChangeHistory listed() throws IOException {
        return index.aroundDamage(() -> {
            for (SegmentRun run : index.runs()) {
                SegmentSpan rest = run.from(header -> !header.end().isBefore(since));
                boolean _ = !rest.isEmpty() && index.listPresumed(rest);
            }
            return this;
        });
    }

    /** Visits each revision. */
    public void forEach(Visitor visitor) throws IOException {
        for (SegmentRun run : index.runs()) {
            SegmentSpan rest = run.from(header -> !header.end().isBefore(since));
            if (!rest.isEmpty() && !run.first().start().isAfter(until)) {
                SegmentHeader first = index.log().header(rest.first()).header();
                long earlier = first.marks().stream()
                        .filter(mark -> mark.answered().isBefore(since))
                        .mapToLong(TimeMark::revision)
                        .max()
                        .orElse(0);
                read(run.from(header -> header.lastRevision() > earlier), earlier, visitor);
            }
        }
    }

    private void read(SegmentSpan segments, long afterRevision, Visitor visitor) throws IOException {
        try (SegmentReader reader = index.log().read(segments)) {
            while (reader.hasNext()) {
                Segment segment = reader.next();
                for (LoggedRevision revision : segment.revisions()) {
                    Instant before = before(segment.header(), revision.number());
                    if (before.isAfter(until)) {
                        return;
                    }
                    if (revision.number() > afterRevision) {
                        visitor.visit(segment.header().id().timeline(), before, revision);
                    }
                }
            }
        }
    }

    /** Returns a whole millisecond that selects the last mark without the revision. */
    private static Instant before(SegmentHeader header, long revision) {
        Instant time = header.start();
        for (TimeMark mark : header.marks()) {
            Instant justBefore = mark.answered().minusNanos(1).truncatedTo(ChronoUnit.MILLIS);
            if (mark.revision() >= revision) {
                // Marks share a time while a clock that was set back catches up.
                return time.isAfter(justBefore) ? justBefore : time;
            }
            time = justBefore.plusMillis(1);
        }
        return time;
    }
}
