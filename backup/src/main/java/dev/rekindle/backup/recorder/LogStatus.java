package dev.rekindle.backup.recorder;

import dev.rekindle.repository.log.RestoreWindow;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of a continuous backup.
 *
 * @param recording whether changes are being stored and have a full backup before them
 * @param safeUntil everything that etcd committed before this time is stored; the lag is its age
 * @param checkpointRevision the latest revision for which etcd's HashKV is stored
 * @param activity the latest 60 minutes with changes and the 30 busiest earlier ones, oldest first
 */
public record LogStatus(
        boolean recording,
        Optional<String> problem,
        Optional<Instant> safeUntil,
        RestoreWindow window,
        OptionalLong checkpointRevision,
        List<Minute> activity) {
    public LogStatus {
        activity = List.copyOf(activity);
    }

    /**
     * The changes of one minute.
     *
     * @param before the time to restore for the state just before its busiest seconds
     */
    public record Minute(Instant time, long changes, long deletions, Instant before) {}
}
