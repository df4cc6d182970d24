package dev.rekindle.repository.select;

import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.RestoreWindow;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What there is to select from, whether a store or a list of EtcdBackups tells of it.
 *
 * @param location names the place in messages
 * @param history has the source of every candidate
 */
public record Inventory(
        String location, History history, List<Candidate> candidates, List<Unusable> unusable, List<Log> logs) {
    /** A backup that is never selected automatically. */
    public record Unusable(String name, Instant time, String reason, boolean suspect) {
        String explanation() {
            return suspect
                    ? "passed over " + name + ", which is " + reason
                    : "skipped " + name + ", which is newer: " + reason;
        }
    }

    /**
     * A change log.
     *
     * @param timelines oldest first, restorable or not
     * @param lostEnd the gap after the last restorable change, if more was recorded
     */
    public record Log(
            String directory,
            List<Observation> timelines,
            List<RestoreWindow.Gap> gaps,
            Optional<RestoreWindow.Gap> lostEnd) {}
}
