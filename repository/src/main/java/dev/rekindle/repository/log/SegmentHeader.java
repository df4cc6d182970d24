package dev.rekindle.repository.log;

import dev.rekindle.snapshot.HashKv;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a segment says about its changes. It is never encrypted, so a log can be listed, checked and continued without a private key.
 *
 * @param previous the {@link StoredSegment#sha256} of the segment before; empty at the start of a timeline
 * @param cause why the timeline before ended; only in a first segment
 * @param clusterId in hex, as in a manifest
 * @param raftIndex an index that the cluster had reached when the segment was sealed
 * @param afterRevision the segment has the revisions after this one, up to {@code lastRevision}; none if they are equal
 * @param marks in order of time, none beyond {@code lastRevision}. The first repeats the last of the segment before, or is
 *     the start of the timeline. Of several marks with one revision, only the first and the last are needed.
 * @param checkpoints etcd's own hashes, of any revision up to {@code lastRevision}
 * @param leases the leases of the segment's changes
 * @param lastChanges fingerprints by which a recorder recognizes {@code lastRevision}. They reveal no encrypted value.
 */
@RecordBuilder
public record SegmentHeader(
        SegmentId id,
        Optional<String> previous,
        Optional<String> cause,
        String clusterId,
        long raftIndex,
        long afterRevision,
        long lastRevision,
        List<TimeMark> marks,
        List<HashKv> checkpoints,
        List<LeaseTime> leases,
        List<String> lastChanges)
        implements SegmentHeaderBuilder.With {

    private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f]{1,16}");
    private static final int MAX_LAST_CHANGES = 1000;

    /** A lease's granted time to live; 0 if the lease was gone when the recorder asked. */
    public record LeaseTime(long id, long seconds) {}

    public SegmentHeader {
        marks = List.copyOf(marks);
        checkpoints = List.copyOf(checkpoints);
        leases = List.copyOf(leases);
        lastChanges = List.copyOf(lastChanges);
        if (lastRevision < afterRevision || marks.isEmpty() || marks.getLast().revision() > lastRevision) {
            throw new IllegalArgumentException("the revisions of a segment must include its marks");
        }
        if (!CLUSTER_ID.matcher(clusterId).matches()
                || afterRevision < 0
                || lastChanges.size() > MAX_LAST_CHANGES
                || marks.stream().anyMatch(mark -> isFar(mark.sent()) || isFar(mark.answered()))) {
            throw new IllegalArgumentException("a field of a segment is out of range");
        }
        for (int i = 1; i < marks.size(); i++) {
            if (marks.get(i).revision() < marks.get(i - 1).revision()
                    || marks.get(i).answered().isBefore(marks.get(i - 1).answered())) {
                throw new IllegalArgumentException("the marks of a segment must be in order");
            }
        }
    }

    /** Calculations with a time at the end of its range would overflow. */
    private static boolean isFar(Instant time) {
        return Math.abs(time.getEpochSecond()) > 1L << 37;
    }

    /** Returns the time of the first mark. */
    public Instant start() {
        return marks.getFirst().answered();
    }

    /** Returns the time of the last mark. */
    public Instant end() {
        return marks.getLast().answered();
    }
}
