package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.Condition;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of an {@link EtcdBackupSchedule}. */
@ApiObject
public record EtcdBackupScheduleStatus(
        @JsonPropertyDescription("The metadata.generation that this status is based on. Example: 1.") @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription("Ready, Reconciling and Stalled.") @Size(max = 16) List<Condition> conditions,

        @JsonPropertyDescription(
                "Human-readable summary of the current state. Example: the last backup is prod-nightly-20261127030000; the next is due 2026-11-28T03:00:00Z.")
        @Sentence
        @Nullable String message,

        @JsonPropertyDescription(
                "The schedule and time zone that this status is based on, or Suspended. Example: 0 3 * * * Europe/Berlin.")
        @Word
        @Nullable String timetable,

        @JsonPropertyDescription(
                "Time when the schedule was created, changed or resumed. Earlier runs are never started. Example: 2026-11-27T00:00:00Z.")
        @Timestamp
        @Nullable Instant countsFrom,

        @JsonPropertyDescription("Latest scheduled time that was handled. Example: 2026-11-27T03:00:00Z.")
        @Timestamp
        @Nullable Instant lastScheduleTime,

        @JsonPropertyDescription("Time of the next run. Example: 2026-11-28T03:00:00Z.") @Timestamp @Nullable Instant nextScheduleTime,

        @JsonPropertyDescription("The newest backup that was started.") @Nullable ScheduledRun lastRun,

        @JsonPropertyDescription("The newest backup that completed.") @Nullable ScheduledRun lastSuccess,

        @JsonPropertyDescription("The newest backup that failed.") @Nullable ScheduledRun lastFailure,

        @JsonPropertyDescription("Waiting or running EtcdBackups, at most 32. Example: prod-nightly-20261127030000.")
        @Size(max = 32) List<@Size(max = 63) String> active,

        @JsonPropertyDescription("Number of existing completed backups. Example: 14.") @Min(0) @Nullable Integer completed,

        @JsonPropertyDescription("State of the copies in each destination of spec.template.copies.") @Size(max = 4) List<CopyStanding> copies,

        @JsonPropertyDescription("Number of missed runs. Example: 2.") @Min(0) @Nullable Long missedRuns,

        @JsonPropertyDescription("The latest missed run.") @Nullable MissedRun lastMissed,

        @JsonPropertyDescription("The latest retention plan and its result.") @Nullable RetentionReport retention,

        @JsonPropertyDescription("For the control plane: each selected node, by name.") @Size(max = 32) List<NodeStanding> nodes,

        @JsonPropertyDescription(
                "State of spec.continuous. For the control plane, that of the node with the latest restorable time.")
        @Nullable ContinuousReport continuous) {

    public EtcdBackupScheduleStatus {
        nodes = Absent.list(nodes);
        conditions = Absent.list(conditions);
        active = Absent.list(active);
        copies = Absent.list(copies);
    }

    /** Creates a status without {@code continuous}. */
    public EtcdBackupScheduleStatus(
            @Nullable Long observedGeneration,
            List<Condition> conditions,
            @Nullable String message,
            @Nullable String timetable,
            @Nullable Instant countsFrom,
            @Nullable Instant lastScheduleTime,
            @Nullable Instant nextScheduleTime,
            @Nullable ScheduledRun lastRun,
            @Nullable ScheduledRun lastSuccess,
            @Nullable ScheduledRun lastFailure,
            List<String> active,
            @Nullable Integer completed,
            List<CopyStanding> copies,
            @Nullable Long missedRuns,
            @Nullable MissedRun lastMissed,
            @Nullable RetentionReport retention,
            List<NodeStanding> nodes) {
        this(
                observedGeneration,
                conditions,
                message,
                timetable,
                countsFrom,
                lastScheduleTime,
                nextScheduleTime,
                lastRun,
                lastSuccess,
                lastFailure,
                active,
                completed,
                copies,
                missedRuns,
                lastMissed,
                retention,
                nodes,
                null);
    }

    /** Creates a status without {@code nodes}. */
    public EtcdBackupScheduleStatus(
            @Nullable Long observedGeneration,
            List<Condition> conditions,
            @Nullable String message,
            @Nullable String timetable,
            @Nullable Instant countsFrom,
            @Nullable Instant lastScheduleTime,
            @Nullable Instant nextScheduleTime,
            @Nullable ScheduledRun lastRun,
            @Nullable ScheduledRun lastSuccess,
            @Nullable ScheduledRun lastFailure,
            List<String> active,
            @Nullable Integer completed,
            List<CopyStanding> copies,
            @Nullable Long missedRuns,
            @Nullable MissedRun lastMissed,
            @Nullable RetentionReport retention) {
        this(
                observedGeneration,
                conditions,
                message,
                timetable,
                countsFrom,
                lastScheduleTime,
                nextScheduleTime,
                lastRun,
                lastSuccess,
                lastFailure,
                active,
                completed,
                copies,
                missedRuns,
                lastMissed,
                retention,
                List.of());
    }
}
