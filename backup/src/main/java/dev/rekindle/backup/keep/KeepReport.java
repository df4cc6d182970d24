package dev.rekindle.backup.keep;

import dev.rekindle.backup.recorder.LogStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code keep} knows and its backups do not show.
 *
 * @param due when the next scheduled backup is due; empty while the schedule is suspended
 * @param runningUntil the deadline of the backup that is running
 * @param failedRuns the last failure of each recent scheduled run, newest first
 * @param answers to the plan's requests, by UID
 * @param continuous the state of the change log at {@code continuousTime}
 * @param walGap present while no changes are recorded and etcd's WAL does not reach the newest backup
 */
@RecordBuilder
public record KeepReport(
        Optional<Instant> due,
        Optional<Instant> runningUntil,
        long failures,
        long missedRuns,
        List<FailedRun> failedRuns,
        Map<String, Answer> answers,
        Optional<LogStatus> continuous,
        Optional<Instant> continuousTime,
        Optional<String> walGap)
        implements KeepReportBuilder.With {
    public static final KeepReport NONE = new KeepReport(
            Optional.empty(),
            Optional.empty(),
            0,
            0,
            List.of(),
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /**
     * A failed attempt.
     *
     * @param reason as the command line names it
     */
    public record FailedRun(Instant due, Instant time, String reason, String message) {}

    /** The end of a request. Without a failure, the manifest of a backup has its UID. */
    public record Answer(Optional<FailedRun> failure) {}
}
