package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** A stored object. With its manifest, it can be restored without this resource. */
@ApiObject
public record StoredObjectReport(
        @JsonPropertyDescription("Name of the EtcdBackupDestination. Example: offsite.") @Required @Word
        String destination,

        @JsonPropertyDescription(
                "Object key, relative to the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db.")
        @Required
        @Sentence
        String key,

        @JsonPropertyDescription("Version ID or generation reported by the store. Example: 3HL4kqtJvjVBH40Nrjfkd.")
        @Sentence
        @Nullable String version,

        @JsonPropertyDescription("Stored size in bytes. Example: 3865470566.") @Required @Min(1) long size,

        @JsonPropertyDescription(
                "SHA-256 of the stored bytes. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f.")
        @Required
        @Word
        String sha256,

        @JsonPropertyDescription("Checksum recorded by the store. Example: crc32c:e3069283.") @Word @Nullable String checksum,

        @JsonPropertyDescription("Key of the manifest. Example: team-a/prod/nightly-20261127T031600Z.manifest.json.")
        @Sentence
        @Nullable String manifestKey,

        @JsonPropertyDescription("Version of the manifest. Example: 1764213432000000.") @Sentence @Nullable String manifestVersion,

        @JsonPropertyDescription("Whether the object is encrypted for the destination's recipients.") @Nullable Boolean encrypted) {}
