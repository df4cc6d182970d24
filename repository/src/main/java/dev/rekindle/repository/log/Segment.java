package dev.rekindle.repository.log;

import java.util.List;

/** A stored segment with its revisions, which are dense. */
public record Segment(StoredSegment stored, List<LoggedRevision> revisions) {

    public Segment {
        revisions = List.copyOf(revisions);
    }

    /** Returns the header. */
    public SegmentHeader header() {
        return stored.header();
    }
}
