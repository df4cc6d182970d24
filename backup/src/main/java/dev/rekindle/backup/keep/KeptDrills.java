package dev.rekindle.backup.keep;

import dev.rekindle.drill.check.DrillStepResult;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The drills of {@code keep}.
 *
 * @param running the start of a drill that has not ended
 * @param passed the newest run of each recent day that had a success, oldest first
 */
public record KeptDrills(Optional<Instant> running, Optional<Run> last, List<Run> passed) {
    public static final KeptDrills NONE = new KeptDrills(Optional.empty(), Optional.empty(), List.of());
    private static final int MAX_DAYS = 40;

    /**
     * A drill that has ended.
     *
     * @param failure its reason code
     * @param report the key of the HTML report
     */
    public record Run(
            Instant start,
            Instant end,
            Optional<String> failure,
            String message,
            Optional<Backup> backup,
            List<DrillStepResult> steps,
            Optional<Duration> recovery,
            Optional<String> report) {
        /** Describes a drill that has no steps to show. */
        public static Run failed(Instant start, Instant end, String reason, String message) {
            return new Run(
                    start,
                    end,
                    Optional.of(reason),
                    message,
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /** The backup of a run. */
    public record Backup(String key, long revision, Instant taken) {}

    public KeptDrills started(Instant now) {
        return new KeptDrills(Optional.of(now), last, passed);
    }

    public KeptDrills ended(Run run) {
        var days = new ArrayList<>(passed);
        if (run.failure().isEmpty()) {
            days.removeIf(earlier -> !earlier.end().isBefore(run.end().truncatedTo(ChronoUnit.DAYS)));
            days.add(run);
        }
        return new KeptDrills(
                Optional.empty(), Optional.of(run), days.subList(Math.max(0, days.size() - MAX_DAYS), days.size()));
    }
}
