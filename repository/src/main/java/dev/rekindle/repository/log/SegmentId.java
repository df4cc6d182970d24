package dev.rekindle.repository.log;

import dev.rekindle.repository.BackupKeys;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place of a segment in a log. Its key depends on nothing else, so only one recorder can create it.
 *
 * @param timeline names one unbroken history by its start; a later one sorts after it
 * @param sequence counts from 1 in each timeline
 */
public record SegmentId(String timeline, long sequence) implements Comparable<SegmentId> {

    private static final Pattern KEY = Pattern.compile("([0-9]{8}T[0-9]{6}Z)/[0-9]{7}/([0-9]{10})\\.segment");

    /** Keeps the directories of a volume small. */
    private static final int PER_DIRECTORY = 1000;

    /** Starts a timeline that sorts after the newest one, also if the clock was set back. */
    public static SegmentId first(Instant now, Optional<SegmentId> newest) {
        Instant start = newest.map(id -> id.timelineStart().plusSeconds(1))
                .filter(now::isBefore)
                .orElse(now);
        return new SegmentId(BackupKeys.STAMP.format(start), 1);
    }

    /** Parses a key that is relative to the log. */
    static Optional<SegmentId> parse(String path) {
        Matcher parts = KEY.matcher(path);
        return parts.matches()
                ? Optional.of(new SegmentId(parts.group(1), Long.parseLong(parts.group(2))))
                        .filter(id -> id.path().equals(path))
                : Optional.empty();
    }

    /** Returns the following segment of the timeline. */
    public SegmentId next() {
        return new SegmentId(timeline, sequence + 1);
    }

    /** Returns the key relative to the log. */
    public String path() {
        return timeline + "/" + padded(sequence / PER_DIRECTORY, 7) + "/" + padded(sequence, 10) + ".segment";
    }

    /** A listing formats every segment's path, and {@code String.format} is slow. */
    private static String padded(long number, int width) {
        String digits = Long.toString(number);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }

    private Instant timelineStart() {
        return BackupKeys.STAMP.parse(timeline, Instant::from);
    }

    @Override
    public int compareTo(SegmentId other) {
        return Comparator.comparing(SegmentId::timeline)
                .thenComparingLong(SegmentId::sequence)
                .compare(this, other);
    }
}
