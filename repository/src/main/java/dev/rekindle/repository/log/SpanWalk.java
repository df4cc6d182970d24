package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ObjectStoreException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Looks up the segments of a span in order, and holds the listing of one folder at a time. Not thread-safe. */
final class SpanWalk {
    private final ChangeLog log;
    private final SegmentSpan span;
    private final Map<SegmentId, ListedSegment> listed = new HashMap<>();
    private Optional<SegmentId> folder = Optional.empty();

    SpanWalk(ChangeLog log, SegmentSpan span) {
        this.log = log;
        this.span = span;
    }

    Optional<ListedSegment> find(long position) throws ObjectStoreException {
        SegmentId id = span.get(position);
        if (!folder.equals(Optional.of(id.folder()))) {
            listed.clear();
            log.listFolder(id).forEach(each -> listed.put(each.id(), each));
            folder = Optional.of(id.folder());
        }
        return Optional.ofNullable(listed.get(id));
    }
}
