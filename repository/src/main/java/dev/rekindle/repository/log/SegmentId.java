package dev.rekindle.repository.log;

import dev.rekindle.repository.BackupKeys;
import java.time.DateTimeException;
import java.time.Instant;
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

    /** Keeps the directories of a volume small, and fills one page of a bucket's listing. */
    static final int PER_FOLDER = 1000;

    private static final Instant END_OF_NAMES = Instant.parse("9999-01-01T00:00:00Z");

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
                        .filter(id -> id.path().equals(path) && id.hasValidTimeline())
                : Optional.empty();
    }

    /** Returns the following segment of the timeline. */
    public SegmentId next() {
        return new SegmentId(timeline, sequence + 1);
    }

    /** Returns the key relative to the log. */
    public String path() {
        return folderPath() + "/" + padded(sequence, 10) + ".segment";
    }

    String folderPath() {
        return timeline + "/" + padded(sequence / PER_FOLDER, 7);
    }

    /** Returns the first possible segment of this one's folder, which stands for the folder. */
    SegmentId folder() {
        return folder(0);
    }

    /** Returns the folder that is this many later. */
    SegmentId folder(int ahead) {
        return new SegmentId(timeline, (sequence / PER_FOLDER + ahead) * PER_FOLDER);
    }

    /** A listing formats every segment's path, and {@code String.format} is slow. */
    private static String padded(long number, int width) {
        String digits = Long.toString(number);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }

    /** No timeline could follow one that has no date, or the very last. */
    private boolean hasValidTimeline() {
        try {
            return timelineStart().isBefore(END_OF_NAMES);
        } catch (DateTimeException _) {
            return false;
        }
    }

    private Instant timelineStart() {
        return BackupKeys.STAMP.parse(timeline, Instant::from);
    }

    @Override
    public int compareTo(SegmentId other) {
        int order = timeline.compareTo(other.timeline);
        return order != 0 ? order : Long.compare(sequence, other.sequence);
    }
}
