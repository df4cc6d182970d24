package dev.rekindle.repository.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The result of reading every segment of a log: its digest, signature and place in the chain.
 *
 * @param notDecoded encrypted segments whose changes were not read, for lack of a private key
 * @param problems one for each damaged segment, and for each hole in a timeline
 */
public record LogCheck(long segments, long bytes, long notDecoded, List<String> problems) {

    /** Checks a log. Throws if the store or a key fails, since that says nothing about the log. */
    public static LogCheck of(ChangeLog log) throws IOException {
        LogLayout layout = LogLayout.outline(log).listAll();
        var problems = new ArrayList<>(holes(layout.spans()).values());
        long notDecoded = 0;
        for (SegmentSpan run : layout.spans()) {
            try (SegmentReader reader = log.read(run)) {
                while (reader.hasNext()) {
                    try {
                        SegmentFile file = reader.nextFile();
                        if (file.isEncrypted() && log.keys().isEmpty()) {
                            notDecoded++;
                        } else {
                            file.decode(log.keys());
                        }
                    } catch (LogException e) {
                        if (e.reason() != LogException.Reason.DAMAGED) {
                            throw e;
                        }
                        problems.add(String.valueOf(e.getMessage()));
                    }
                }
            }
        }
        return new LogCheck(SegmentSpan.count(layout.spans()), layout.bytes(), notDecoded, List.copyOf(problems));
    }

    /** Describes each hole, by the segment after it. Retention shortens only the start of a log. */
    static NavigableMap<SegmentId, String> holes(List<SegmentSpan> spans) {
        var holes = new TreeMap<SegmentId, String>();
        spans.stream()
                .skip(1)
                .map(SegmentSpan::first)
                .filter(first -> first.sequence() > 1)
                .forEach(first -> holes.put(first, "segments before " + first.path() + " are missing"));
        return holes;
    }
}
