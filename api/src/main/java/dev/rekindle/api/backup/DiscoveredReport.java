package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Details of an {@link EtcdBackup} that discovery created for an existing stored backup. */
@ApiObject
public record DiscoveredReport(
        @JsonPropertyDescription(
                "UID of the original EtcdBackup, from the manifest. Example: 5f3a9c1e-0b44-4d0f-9a53-7f4b7d0a2c11.")
        @Required
        @Word
        String backupUid,

        @JsonPropertyDescription("Time of discovery. Example: 2026-11-27T03:16:00Z.") @Required @Timestamp
        Instant time,

        @JsonPropertyDescription(
                "Last handled value of the rekindle.dev/verify annotation; a new value triggers another verification. Example: 2026-11-27.")
        @Sentence
        @Nullable String verifyAnswered,

        @JsonPropertyDescription("Time of the last verification. Example: 2026-11-27T03:18:00Z.") @Timestamp @Nullable Instant verifyTime) {}
