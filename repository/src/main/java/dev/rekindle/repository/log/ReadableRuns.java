package dev.rekindle.repository.log;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The parts of a layout whose headers can be read, as far as they were tried. It reads each header once. Not thread-safe. */
final class ReadableRuns {
    /** After this many unreadable segments in a row, a search finds the end of the damage. */
    private static final int MAX_PROBED = 16;

    private final LogLayout layout;
    private final Map<SegmentId, SegmentHeader> headers = new HashMap<>();
    private final NavigableMap<SegmentId, LogException> damaged = new TreeMap<>();
    private Map<SegmentId, SegmentHeader> earlierHeaders = Map.of();
    /** The layout without unreadable ends. */
    private List<SegmentSpan> usable = List.of();
    /** Kept until more damage is found. */
    private @Nullable List<SegmentRun> knownRuns;

    ReadableRuns(LogLayout layout) {
        this.layout = layout;
        followLayout();
    }

    /** Starts over with the layout as it is by now. It takes the known damage along, and the headers that were used. */
    ReadableRuns renewed() {
        var other = new ReadableRuns(layout);
        other.earlierHeaders = headers;
        other.damaged.putAll(damaged);
        other.damaged.keySet().removeIf(id -> !layout.contains(id));
        return other;
    }

    /** Takes in what the layout has listed since. */
    void followLayout() {
        usable = layout.spans();
        damaged.putAll(layout.damaged());
        knownRuns = null;
    }

    void exclude(SegmentId segment, LogException damage) {
        damaged.put(segment, damage);
        knownRuns = null;
    }

    NavigableMap<SegmentId, LogException> damaged() {
        return Collections.unmodifiableNavigableMap(damaged);
    }

    /** Fails if a newer release wrote one of the segments that were read. Only that release knows what they need. */
    void requireKnownFormat() throws LogException {
        for (LogException damage : damaged.values()) {
            if (damage.reason() == LogException.Reason.LATER_FORMAT) {
                throw damage;
            }
        }
    }

    /** Returns the runs, oldest first. They are the same objects until something changes. */
    List<SegmentRun> runs() throws IOException {
        if (knownRuns != null) {
            return knownRuns;
        }
        var runs = new ArrayList<SegmentRun>();
        for (var open = new ArrayDeque<>(usable); !open.isEmpty(); ) {
            SegmentSpan span = withReadableEnds(open.removeFirst());
            SegmentId bad = damaged.ceilingKey(span.first());
            if (bad != null && span.contains(bad)) {
                open.addFirst(span.from(bad.next()));
                open.addFirst(span.before(bad));
            } else if (!span.isEmpty()) {
                runs.add(new SegmentRun(span, this::header));
            }
        }
        usable = runs.stream().map(SegmentRun::segments).toList();
        knownRuns = List.copyOf(runs);
        return knownRuns;
    }

    private SegmentSpan withReadableEnds(SegmentSpan span) throws IOException {
        // A search from one end can jump over all that is readable near the other.
        SegmentSpan shorter = withReadableEnd(span);
        SegmentSpan rest = shorter.isEmpty() ? span : shorter;
        return withReadableEnd(rest.slice(countUnreadable(rest.count(), rest::get), rest.count()));
    }

    private SegmentSpan withReadableEnd(SegmentSpan span) throws IOException {
        return span.slice(0, span.count() - countUnreadable(span.count(), i -> span.get(span.count() - 1 - i)));
    }

    /** Counts the unreadable segments at one end. All from before a change of keys may be, so a long row is searched. */
    private long countUnreadable(long count, LongFunction<SegmentId> fromEnd) throws IOException {
        long bad = -1;
        long good = 0;
        while (good < count && !isReadable(fromEnd.apply(good))) {
            bad = good;
            good = good < MAX_PROBED || good == count - 1 ? good + 1 : Math.min(2 * good, count - 1);
        }
        while (good - bad > 1) {
            long middle = (bad + good) / 2;
            if (isReadable(fromEnd.apply(middle))) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        return good;
    }

    <T> T aroundDamage(LogIndex.Search<T> search) throws IOException {
        while (true) {
            int known = damaged.size();
            try {
                return search.run();
            } catch (LogException e) {
                if (damaged.size() == known) {
                    throw e;
                }
            }
        }
    }

    private boolean isReadable(SegmentId segment) throws IOException {
        return aroundDamage(
                () -> !damaged.containsKey(segment) && header(segment).id().equals(segment));
    }

    SegmentHeader header(SegmentId segment) throws IOException {
        SegmentHeader header = headers.getOrDefault(segment, earlierHeaders.get(segment));
        if (header == null) {
            try {
                // The lists that only a replay needs can be long.
                header = layout.log()
                        .header(segment)
                        .header()
                        .withLeases(List.of())
                        .withLastChanges(List.of());
            } catch (LogException e) {
                exclude(segment, e);
                throw e;
            }
        }
        headers.put(segment, header);
        return header;
    }
}
