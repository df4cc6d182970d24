package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** Step durations of a backup in milliseconds. Streaming, verification and upload overlap. */
@ApiObject
public record BackupTimings(
        @JsonPropertyDescription("Time in the queue. Example: 1200.") @Min(0) @Nullable Long queuedMilliseconds,

        @JsonPropertyDescription("Time to choose a member. Example: 80.") @Min(0) @Nullable Long choiceMilliseconds,

        @JsonPropertyDescription("Time from the first byte to the last. Example: 31000.") @Min(0) @Nullable Long streamMilliseconds,

        @JsonPropertyDescription("Time to compare the other members. Example: 9000.") @Min(0) @Nullable Long comparisonMilliseconds,

        @JsonPropertyDescription("Time to finish the upload and write the manifest after the last byte. Example: 700.")
        @Min(0) @Nullable Long storeMilliseconds,

        @JsonPropertyDescription("Total duration. Example: 41900.") @Min(0) @Nullable Long totalMilliseconds) {}
