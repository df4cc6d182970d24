package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One attempt of a backup. */
@ApiObject
public record BackupAttempt(
        @JsonPropertyDescription("Attempt number, starting at 1. Example: 1.") @Required @Min(1) int number,

        @JsonPropertyDescription(
                "ID stored in the object's metadata, to find the object if a status update is lost. Example: 5f3a9c1e-1.")
        @Required
        @Word
        String id,

        @JsonPropertyDescription(
                "Object key that the attempt writes. Example: team-a/prod/nightly-20261127T031600Z.db.")
        @Sentence
        @Nullable String key,

        @JsonPropertyDescription("Member that the attempt reads from. Example: prod-1.") @Word @Nullable String member,

        @JsonPropertyDescription("Start time. Example: 2026-11-27T03:16:00Z.") @Required @Timestamp
        Instant startTime,

        @JsonPropertyDescription("End time; absent while the attempt runs. Example: 2026-11-27T03:17:12Z.")
        @Timestamp
        @Nullable Instant endTime,

        @JsonPropertyDescription("Failure reason; see docs/reference/reasons.md. Example: StreamStalled.")
        @Word
        @Nullable String reason,

        @JsonPropertyDescription(
                "Human-readable failure message. Example: etcd https://10.0.0.1:2379: no byte for 30 s.")
        @Sentence
        @Nullable String message) {}
