package dev.rekindle.repository.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of reading every segment of a log: its digest, signature and place in the chain.
 *
 * @param notDecoded encrypted segments whose changes were not read, for lack of a private key
 * @param problems one for each damaged segment, and for each hole in a timeline
 */
public record LogCheck(long segments, long bytes, long notDecoded, List<String> problems) {

    /** Checks a log. Throws if the store or a key fails, since that says nothing about the log. */
    public static LogCheck of(ChangeLog log) throws IOException {
        List<ListedSegment> listed = log.list();
        var problems = new ArrayList<String>();
        long notDecoded = 0;
        for (List<ListedSegment> run : SegmentRun.split(listed)) {
            SegmentId first = run.getFirst().id();
            // Retention shortens only the start of the log.
            if (first.sequence() > 1 && !first.equals(listed.getFirst().id())) {
                problems.add("segments before " + first.path() + " are missing");
            }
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
        return new LogCheck(
                listed.size(),
                listed.stream().mapToLong(segment -> segment.object().size()).sum(),
                notDecoded,
                List.copyOf(problems));
    }
}
