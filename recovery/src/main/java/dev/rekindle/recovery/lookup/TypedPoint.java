package dev.rekindle.recovery.lookup;

import dev.rekindle.backup.log.RestorePoint;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A point in time as a user gave it. Two are equal if they were typed alike, so that {@code 5m ago} resumes a restore.
 *
 * @param time what {@code at} meant when it was typed; empty for the end
 */
public record TypedPoint(
        Optional<String> at, Optional<String> time, Optional<Long> revision, Optional<String> timeline) {
    /** Returns the point to search for. */
    public RestorePoint toPoint() {
        if (revision.isPresent()) {
            return new RestorePoint.AtRevision(revision.get(), timeline);
        }
        return time.isPresent() ? new RestorePoint.AtTime(Instant.parse(time.get())) : new RestorePoint.AtEnd();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TypedPoint that
                && at.equals(that.at)
                && revision.equals(that.revision)
                && timeline.equals(that.timeline);
    }

    @Override
    public int hashCode() {
        return Objects.hash(at, revision, timeline);
    }
}
