package dev.rekindle.repository.select;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.log.RestorePoint;
import java.time.Instant;

/** What a user asks for. */
public sealed interface Selector {
    /** The newest full backup. */
    Selector LATEST = new Latest(Instant.MAX);

    /** One backup, whatever its history. */
    record Named(ObjectKey key) implements Selector {}

    /** The newest full backup that was complete before a time. */
    record Latest(Instant before) implements Selector {}

    /** A time, a revision, or the newest data. A revision with its timeline is taken whatever its history. */
    record At(RestorePoint point) implements Selector {}
}
