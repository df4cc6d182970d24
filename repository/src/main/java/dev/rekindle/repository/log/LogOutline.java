package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.history.Observation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the two ends of each timeline. The requests grow with the logarithm of a timeline's length. */
public final class LogOutline {
    /** Bounds the cost of a timeline that is unsigned or damaged throughout. */
    private static final int MAX_UNREADABLE = 16;

    private LogOutline() {}

    /** Returns what each timeline shows of its etcd. */
    public static List<Observation> read(ChangeLog log) throws IOException {
        var timelines = new ArrayList<Observation>();
        for (List<ListedSegment> timeline : sample(log).stream()
                .collect(Collectors.groupingBy(each -> each.id().timeline(), TreeMap::new, Collectors.toList()))
                .values()) {
            Optional<SegmentHeader> first = firstReadable(log, timeline);
            Optional<SegmentHeader> last =
                    firstReadable(log, timeline.reversed()).or(() -> first);
            last.ifPresent(end -> timelines.add(observe(log, first.orElse(end), end)));
        }
        return timelines;
    }

    static Observation observe(ChangeLog log, SegmentHeader first, SegmentHeader last) {
        String directory = log.directory().value();
        return new Observation(
                "timeline " + first.id().timeline() + (directory.isEmpty() ? "" : " of " + directory),
                directory,
                "",
                first.clusterId(),
                first.start(),
                last.end(),
                first.afterRevision(),
                last.lastRevision());
    }

    private static Optional<SegmentHeader> firstReadable(ChangeLog log, List<ListedSegment> segments)
            throws IOException {
        for (ListedSegment segment : segments.subList(0, Math.min(MAX_UNREADABLE, segments.size()))) {
            try {
                return Optional.of(log.header(segment).header());
            } catch (LogException e) {
                if (e.reason() != LogException.Reason.DAMAGED) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    /** Lists the log, and jumps over the middle of long timelines. */
    private static List<ListedSegment> sample(ChangeLog log) throws ObjectStoreException {
        ObjectPrefix prefix = BackupKeys.logOf(log.directory());
        var seen = new TreeMap<SegmentId, ListedSegment>();
        ObjectPage page = log.store().list(prefix);
        String jumped = "";
        while (true) {
            log.segments(page.objects()).forEach(segment -> seen.put(segment.id(), segment));
            if (page.next().isEmpty()) {
                return List.copyOf(seen.values());
            }
            if (seen.isEmpty() || seen.lastKey().timeline().equals(jumped)) {
                page = Listing.next(log.store(), prefix, page);
            } else {
                jumped = seen.lastKey().timeline();
                page = nearEnd(log, seen.lastKey(), page);
            }
        }
    }

    /** Returns a page shortly before the end of a timeline, or the given one if the store cannot skip. */
    private static ObjectPage nearEnd(ChangeLog log, SegmentId known, ObjectPage start) throws ObjectStoreException {
        ObjectPrefix prefix = BackupKeys.logOf(log.directory());
        ObjectPage page = start;
        long reached = known.sequence();
        long least = Math.max(MAX_UNREADABLE, start.objects().size());
        boolean grows = true;
        for (long step = least; step >= least; step = grows ? step * 2 : step / 2) {
            var probe = new SegmentId(known.timeline(), reached + step);
            ObjectPage later = log.store().list(prefix, PageToken.after(prefix.key(probe.path())));
            List<ListedSegment> found = log.segments(later.objects());
            if (later.next().isPresent()
                    && !found.isEmpty()
                    && found.getFirst().id().compareTo(probe) >= 0
                    && found.getLast().id().timeline().equals(known.timeline())) {
                page = later;
                reached += step;
            } else {
                grows = false;
            }
        }
        return page;
    }
}
