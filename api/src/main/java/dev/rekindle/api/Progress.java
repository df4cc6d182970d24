package dev.rekindle.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Progress of an operation, updated at most every few seconds. */
@ApiObject
public record Progress(
        @JsonPropertyDescription("Current step. Example: Stream.") @Word @Nullable String step,

        @JsonPropertyDescription("Bytes processed. Example: 1073741824.") @Min(0) @Nullable Long bytesDone,

        @JsonPropertyDescription("Total bytes; absent until known. Example: 3865470566.") @Min(0) @Nullable Long bytesTotal,

        @JsonPropertyDescription("Percentage of bytes processed. Example: 27.") @Min(0) @Max(100) @Nullable Integer percent,

        @JsonPropertyDescription("Recent throughput. Example: 104857600.") @Min(0) @Nullable Long bytesPerSecond,

        @JsonPropertyDescription("Time of this update. Example: 2026-11-27T03:16:05Z.") @Timestamp @Nullable Instant time) {}
