package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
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

/**
 * A schedule's latest retention plan, which is written before anything is deleted.
 *
 * @param decisions at most 200: deletions, oldest first, then the others, newest first
 */
@ApiObject
public record RetentionReport(
        @JsonPropertyDescription("Time when the plan was computed. Example: 2026-11-27T03:01:14Z.") @Required @Timestamp
        Instant plannedTime,

        @JsonPropertyDescription("The metadata.generation that the plan is based on. Example: 2.") @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription(
                "The newest verified backup, on which the plan relies. Example: prod-nightly-20261127030000.")
        @Word
        @Nullable String after,

        @JsonPropertyDescription(
                "The plan in one sentence. Example: 288 backups: 3 kept, 285 held until they are 24h old (minAge).")
        @Sentence
        @Nullable String message,

        @JsonPropertyDescription("Decision and reason for each backup, at most 200.") @Size(max = 200) List<Decided> decisions,

        @JsonPropertyDescription(
                "Warnings about the plan as a whole. Example: the rules keep 120.0 GB, more than maxTotalSize (100.0 GB): keep fewer, or allow more.")
        @Size(max = 32) List<@Size(max = 4096) String> notes,

        @JsonPropertyDescription("Time when the plan was executed. Example: 2026-11-27T03:01:15Z.") @Timestamp @Nullable Instant actedTime,

        @JsonPropertyDescription(
                "Number of backups that retention has deleted since the schedule was created. Example: 120.")
        @Min(0) @Nullable Long removed) {

    public RetentionReport {
        decisions = Absent.list(decisions);
        notes = Absent.list(notes);
    }

    /** The retention decision for one backup. */
    @ApiObject
    public record Decided(
            @JsonPropertyDescription("Name of the EtcdBackup. Example: prod-nightly-20261112030000.") @Required @Word
            String backup,

            @JsonPropertyDescription("The planned action.") @Required
            RetentionAction action,

            @JsonPropertyDescription("Reason for the action. Example: one of the last 7.") @Required @Sentence
            String reason) {
        public Decided {
            action = Absent.or(action, RetentionAction.KEEP);
        }
    }
}
