package dev.rekindle.repository.log;

import dev.rekindle.objectstore.StoredObject;

/** A segment as a listing shows it. */
public record ListedSegment(SegmentId id, StoredObject object) {}
