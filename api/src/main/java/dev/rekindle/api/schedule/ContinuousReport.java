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

/** The state of a continuous backup. */
@ApiObject
public record ContinuousReport(
        @JsonPropertyDescription("Whether changes are being recorded and stored.") @Required
        boolean recording,

        @JsonPropertyDescription("Why changes are not recorded or cannot be restored. Example: etcd has no leader.")
        @Sentence
        @Nullable String problem,

        @JsonPropertyDescription("Time of this report. Example: 2026-11-27T03:16:00Z.") @Timestamp @Nullable Instant reportTime,

        @JsonPropertyDescription(
                "The window in force. It still applies to the stored changes after spec.continuous is removed. Example: 2d.")
        @Word
        @Nullable String window,

        @JsonPropertyDescription("The earliest time that can be restored. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant firstRestorableTime,

        @JsonPropertyDescription("The latest time that can be restored. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant lastRestorableTime,

        @JsonPropertyDescription("The latest revision that can be restored. Example: 81204.") @Min(0) @Nullable Long lastRevision,

        @JsonPropertyDescription("The latest revision for which etcd's HashKV is stored. Example: 80911.")
        @Min(0) @Nullable Long checkpointRevision,

        @JsonPropertyDescription("Seconds of writes that may not have been stored at reportTime. Example: 4.")
        @Min(0) @Nullable Long lagSeconds,

        @JsonPropertyDescription("Size of the stored changes. Example: 48211968.") @Min(0) @Nullable Long storedBytes,

        @JsonPropertyDescription("Number of gaps. Example: 1.") @Min(0) @Nullable Integer gapCount,

        @JsonPropertyDescription("The latest periods that cannot be restored, oldest first.") @Size(max = 16) List<Gap> gaps,

        @JsonPropertyDescription("The latest 60 minutes with changes and the 30 busiest earlier ones, oldest first.")
        @Size(max = 90) List<Minute> activity) {

    /** The type of the schedule's condition that is true while changes are recorded and can be restored. */
    public static final String CONDITION = "Recording";

    public ContinuousReport {
        gaps = Absent.list(gaps);
        activity = Absent.list(activity);
    }

    /** A period that cannot be restored. */
    @ApiObject
    public record Gap(
            @JsonPropertyDescription("Start of the gap. Example: 2026-11-27T03:16:00Z.") @Required @Timestamp
            Instant from,

            @JsonPropertyDescription("End of the gap. Example: 2026-11-27T03:16:00Z.") @Required @Timestamp
            Instant to,

            @JsonPropertyDescription("Why there is a gap. Example: etcd compacted revisions before they were recorded.")
            @Required
            @Sentence
            String cause) {}

    /** The changes of one minute. */
    @ApiObject
    public record Minute(
            @JsonPropertyDescription("Start of the minute. Example: 2026-11-27T03:16:00Z.") @Required @Timestamp
            Instant time,

            @JsonPropertyDescription("Number of keys written or deleted. Example: 5120.") @Required @Min(0) long changes,

            @JsonPropertyDescription("Number of keys deleted. Example: 5000.") @Required @Min(0) long deletions,

            @JsonPropertyDescription(
                    "The time to restore for the state just before the busiest seconds of this minute. Example: 2026-11-27T03:16:00Z.")
            @Required
            @Timestamp
            Instant before) {}
}
