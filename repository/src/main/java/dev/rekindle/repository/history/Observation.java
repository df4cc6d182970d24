package dev.rekindle.repository.history;

import java.time.Duration;
import java.time.Instant;

/**
 * What a backup or a timeline shows of an etcd.
 *
 * @param name unique, and fit for a message
 * @param writer the member of a backup, or empty for a timeline. Members that share a directory may each have a clock of their own.
 */
public record Observation(
        String name,
        String directory,
        String writer,
        String clusterId,
        Instant from,
        Instant to,
        long firstRevision,
        long lastRevision) {
    /** How far the clocks of two machines may differ. */
    static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /** Returns one moment of a timeline. */
    public Observation at(Instant time, long revision) {
        return new Observation(name, directory, writer, clusterId, time, time, revision, revision);
    }

    boolean isSameCluster(Observation other) {
        return clusterId.equals(other.clusterId);
    }

    /** Returns whether this is later than the other, and yet has a lower revision. */
    boolean wentBackFrom(Observation earlier) {
        boolean sameClock = directory.equals(earlier.directory)
                && (writer.equals(earlier.writer) || writer.isEmpty() || earlier.writer.isEmpty());
        boolean mayBeSkew = !sameClock && isSameCluster(earlier) && !isFarBelow(earlier);
        return firstRevision < earlier.lastRevision
                && earlier.to.plus(mayBeSkew ? CLOCK_TOLERANCE : Duration.ZERO).isBefore(from);
    }

    /** An emptied etcd loses most of its revisions. A wrong clock or a restore of a recent backup loses few. */
    boolean isFarBelow(Observation earlier) {
        return firstRevision <= earlier.lastRevision / 2;
    }

    /** Returns whether this was still seen after the other had begun. */
    boolean outlastsStartOf(Observation other) {
        return to.isAfter(other.from);
    }

    /** Returns the same, but allows for another node's clock. */
    boolean clearlyOutlastsStartOf(Observation other) {
        boolean mayBeSkew = !directory.equals(other.directory) && from.isBefore(other.from);
        return to.isAfter(other.from.plus(mayBeSkew ? CLOCK_TOLERANCE : Duration.ZERO));
    }
}
