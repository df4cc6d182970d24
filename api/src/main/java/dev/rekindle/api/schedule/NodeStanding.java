package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.drill.NodeDrills;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of the control plane's schedule on one node, as that node last reported it. */
@ApiObject
public record NodeStanding(
        @JsonPropertyDescription("Name of the node. Example: m1.") @Required @Word
        String name,

        @JsonPropertyDescription(
                "When the node last reported, which it does at least every two minutes; absent if it never has. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant reportTime,

        @JsonPropertyDescription(
                "When the node's next backup is due. A past time means that it is running or overdue. Example: 2026-11-27T04:17:00Z.")
        @Timestamp
        @Nullable Instant nextScheduleTime,

        @JsonPropertyDescription("The newest backup on the node's disk.") @Nullable ScheduledRun lastSuccess,

        @JsonPropertyDescription("The newest backup that failed on the node.") @Nullable ScheduledRun lastFailure,

        @JsonPropertyDescription("Number of backups on the node's disk. Example: 14.") @Min(0) @Nullable Integer completed,

        @JsonPropertyDescription("Number of attempts that have failed on the node. Example: 2.") @Min(0) @Nullable Long failures,

        @JsonPropertyDescription("Number of runs that the node has missed, for example while it was off. Example: 2.")
        @Min(0) @Nullable Long missedRuns,

        @JsonPropertyDescription("Free space in the node's backup directory. Example: 53687091200.") @Min(0) @Nullable Long freeBytes,

        @JsonPropertyDescription("State of the node's copies in each destination of spec.template.copies.")
        @Size(max = 4) List<CopyStanding> copies,

        @JsonPropertyDescription(
                "Why the node's backups fail or are overdue; absent if they work. Example: the node has not reported since 2026-11-27T03:16:00Z.")
        @Sentence
        @Nullable String problem,

        @JsonPropertyDescription("State of the node's continuous backup, without its activity.") @Nullable ContinuousReport continuous,

        @JsonPropertyDescription("Results of the node's drills.") @Nullable NodeDrills drills,

        @JsonPropertyDescription(
                "Present while the node records no changes and etcd's WAL does not reach its newest backup. Example: etcd's WAL no longer reaches the newest backup.")
        @Sentence
        @Nullable String walGap,

        @JsonPropertyDescription(
                "What a restore from the node's newest backup cannot do. Example: this node can come back only at its old address.")
        @Size(max = 8) List<@Size(max = 4096) String> gaps) {

    public NodeStanding {
        copies = Absent.list(copies);
        gaps = Absent.list(gaps);
    }

    /** Creates a state without {@code walGap} and {@code gaps}. */
    public NodeStanding(
            String name,
            @Nullable Instant reportTime,
            @Nullable Instant nextScheduleTime,
            @Nullable ScheduledRun lastSuccess,
            @Nullable ScheduledRun lastFailure,
            @Nullable Integer completed,
            @Nullable Long failures,
            @Nullable Long missedRuns,
            @Nullable Long freeBytes,
            List<CopyStanding> copies,
            @Nullable String problem,
            @Nullable ContinuousReport continuous,
            @Nullable NodeDrills drills) {
        this(
                name,
                reportTime,
                nextScheduleTime,
                lastSuccess,
                lastFailure,
                completed,
                failures,
                missedRuns,
                freeBytes,
                copies,
                problem,
                continuous,
                drills,
                null,
                List.of());
    }

    /** Creates a state without {@code drills}. */
    public NodeStanding(
            String name,
            @Nullable Instant reportTime,
            @Nullable Instant nextScheduleTime,
            @Nullable ScheduledRun lastSuccess,
            @Nullable ScheduledRun lastFailure,
            @Nullable Integer completed,
            @Nullable Long failures,
            @Nullable Long missedRuns,
            @Nullable Long freeBytes,
            List<CopyStanding> copies,
            @Nullable String problem,
            @Nullable ContinuousReport continuous) {
        this(
                name,
                reportTime,
                nextScheduleTime,
                lastSuccess,
                lastFailure,
                completed,
                failures,
                missedRuns,
                freeBytes,
                copies,
                problem,
                continuous,
                null);
    }

    /** Creates a state without {@code continuous}. */
    public NodeStanding(
            String name,
            @Nullable Instant reportTime,
            @Nullable Instant nextScheduleTime,
            @Nullable ScheduledRun lastSuccess,
            @Nullable ScheduledRun lastFailure,
            @Nullable Integer completed,
            @Nullable Long failures,
            @Nullable Long missedRuns,
            @Nullable Long freeBytes,
            List<CopyStanding> copies,
            @Nullable String problem) {
        this(
                name,
                reportTime,
                nextScheduleTime,
                lastSuccess,
                lastFailure,
                completed,
                failures,
                missedRuns,
                freeBytes,
                copies,
                problem,
                null);
    }
}
