package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** How the restored snapshot is built from a backup and the changes after it. */
@ApiObject
public record ReplayReport(
        @JsonPropertyDescription(
                "Key of the full backup that the changes are applied to. Users, roles and older lease times come from it. Example: team-a/prod/hourly-20261127T030000Z.db.")
        @Sentence
        @Nullable String base,

        @JsonPropertyDescription("Revision of the base. Example: 79000.") @Min(0) @Nullable Long baseRevision,

        @JsonPropertyDescription("The timeline of the changes. Example: 20261127T030000Z.") @Word @Nullable String timeline,

        @JsonPropertyDescription("The revision that is restored. Example: 81204.") @Min(0) @Nullable Long revision,

        @JsonPropertyDescription(
                "Every write that was committed before this time is restored. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant time,

        @JsonPropertyDescription("The highest revision that was recorded. A revision bump exceeds it. Example: 86311.")
        @Min(0) @Nullable Long highestRevision,

        @JsonPropertyDescription(
                "Number of changes that were applied; absent until the snapshot is built. Example: 2317.")
        @Min(0) @Nullable Long changes,

        @JsonPropertyDescription(
                "Revision up to which etcd's own HashKV confirms the result; absent until the snapshot is built. Example: 80911.")
        @Min(0) @Nullable Long verifiedRevision,

        @JsonPropertyDescription(
                "Number of leases whose time to live was not recorded, and is 60 seconds now. Example: 2.")
        @Min(0) @Nullable Long estimatedLeases,

        @JsonPropertyDescription(
                "When the Job and the built snapshot were deleted, after the restore ended. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant cleanupTime) {}
