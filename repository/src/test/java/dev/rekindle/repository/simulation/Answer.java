package dev.rekindle.repository.simulation;

import java.util.List;
import java.util.Map;

/** What a user gets. */
public sealed interface Answer {

    /**
     * The keys of a restored etcd, and what the output says about them.
     *
     * @param source the timeline that was replayed, or else the backup
     * @param clock the time after which writes are said to be missing
     */
    record Restored(
            Map<String, String> keys,
            long revision,
            String directory,
            String source,
            long clock,
            List<String> warnings,
            boolean namesNewerChanges)
            implements Answer {

        /** A backup whose snapshot is lost goes by its manifest's name. */
        boolean mentions(Item item) {
            return mentions(item.name().split("\\.", -1)[0]);
        }

        boolean mentions(String text) {
            return warnings.stream().anyMatch(warning -> warning.contains(text));
        }
    }

    /** A refusal, and the number of states that it offers instead. */
    record Refused(String kind, String message, int candidates) implements Answer {}
}
