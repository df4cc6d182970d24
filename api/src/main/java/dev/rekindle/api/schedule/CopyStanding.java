package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The state of a schedule's copies in one additional destination. */
@ApiObject
public record CopyStanding(
        @JsonPropertyDescription("Name of the EtcdBackupDestination. Example: elsewhere.") @Required @Word
        String destination,

        @JsonPropertyDescription(
                "Completion time of the newest backup with a verified copy there; absent if there is none. Example: 2026-11-27T03:01:12Z.")
        @Timestamp
        @Nullable Instant lastCopied,

        @JsonPropertyDescription(
                "Why the newest backup has no copy there; absent if it has one. Example: StoreUnavailable: s3://elsewhere/: connection refused.")
        @Sentence
        @Nullable String missing) {}
