package dev.rekindle.repository.log;

import com.google.protobuf.ByteString;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.ObjectEncoding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The timeline of a busy etcd, whose segments are created on request: one every five seconds, with one revision. They are not chained,
 * so they can be listed and selected, but not replayed. Keys are relative to the directory of the backups.
 */
public record GeneratedLog(Instant start, long length) {
    public static final long DAY = 17_280;
    public static final int SEGMENT_BYTES = 1000;

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    public static GeneratedLog endingAt(Instant end, long length) {
        return new GeneratedLog(end.minus(INTERVAL.multipliedBy(length)), length);
    }

    public SegmentId id(long sequence) {
        return new SegmentId(SegmentId.first(start, Optional.empty()).timeline(), sequence);
    }

    public String key(long sequence) {
        return BackupKeys.logOf(ObjectPrefix.ROOT).value() + id(sequence).path();
    }

    /** Returns the first sequence whose key sorts after a text, which is beyond the length if there is none. */
    public long firstAfter(String text) {
        long low = 1;
        long high = length + 1;
        while (low < high) {
            long middle = (low + high) / 2;
            if (key(middle).compareTo(text) > 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the sequence of a key, if it is one of this timeline. */
    public Optional<Long> sequence(String key) {
        return Optional.of(firstAfter(key) - 1)
                .filter(found -> found > 0 && key(found).equals(key));
    }

    /** Returns the end of a segment, at which etcd has the revision of its sequence. */
    public Instant time(long sequence) {
        return start.plus(INTERVAL.multipliedBy(sequence));
    }

    public byte[] bytes(long sequence) {
        var header = new SegmentHeader(
                id(sequence),
                Optional.empty(),
                Optional.empty(),
                "cafe",
                1,
                sequence - 1,
                sequence,
                List.of(mark(sequence - 1), mark(sequence)),
                List.of(),
                List.of(),
                List.of());
        ByteString file = SegmentFile.seal(
                        header, List.of(WrittenLog.revision(sequence)), ObjectEncoding.PLAIN, Optional.empty())
                .bytes();
        return ByteString.copyFromUtf8(" ".repeat(SEGMENT_BYTES - file.size()))
                .concat(file)
                .toByteArray();
    }

    private TimeMark mark(long sequence) {
        return new TimeMark(time(sequence), time(sequence), sequence, 1, 0);
    }

    /** Returns the objects of a backup at the start, and of one after every so many segments. */
    public Map<String, byte[]> backups(long every) {
        var objects = new TreeMap<String, byte[]>();
        for (long revision = 1; revision <= length; revision += every) {
            BackupKeys keys = BackupKeys.named(ObjectPrefix.ROOT, "etcd", time(revision));
            objects.put(keys.object().value(), new byte[] {'x'});
            objects.put(keys.manifest().value(), WrittenLog.manifest(keys, time(revision), revision));
        }
        return objects;
    }
}
