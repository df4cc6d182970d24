package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One backup of a schedule.
 *
 * @param reason the text of a {@link dev.rekindle.api.Reason}, if it failed
 */
@ApiObject
public record ScheduledRun(
        @JsonPropertyDescription("Name of the EtcdBackup. Example: prod-nightly-20261127030000.") @Required @Word
        String backup,

        @JsonPropertyDescription("Scheduled time. Example: 2026-11-27T03:00:00Z.") @Required @Timestamp
        Instant scheduledTime,

        @JsonPropertyDescription("Time when the backup finished. Example: 2026-11-27T03:01:12Z.") @Timestamp @Nullable Instant completionTime,

        @JsonPropertyDescription("Reason code, if the backup failed. Example: SourceUnreachable.") @Word @Nullable String reason,

        @JsonPropertyDescription("Human-readable failure message. Example: no member of prod answers.")
        @Sentence
        @Nullable String message) {}
