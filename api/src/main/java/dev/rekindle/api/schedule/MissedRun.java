package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;

/** A scheduled run that was not started. */
@ApiObject
public record MissedRun(
        @JsonPropertyDescription("Scheduled time. Example: 2026-11-27T03:00:00Z.") @Required @Timestamp
        Instant scheduledTime,

        @JsonPropertyDescription("Why the run was missed. Example: it could not start within spec.startingDeadline.")
        @Required
        @Sentence
        String message) {}
