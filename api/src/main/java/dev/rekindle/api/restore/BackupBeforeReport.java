package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** The backup of the data that a restore replaces. */
@ApiObject
public record BackupBeforeReport(
        @JsonPropertyDescription("Running, Kept, Deleted or NotTaken. Example: Kept.") @Required @Word
        String state,

        @JsonPropertyDescription(
                "Name of the EtcdBackup, for source.backup of another restore. Example: prod-before-0b7c3a52.")
        @Word
        @Nullable String name,

        @JsonPropertyDescription("Why no backup was taken. Example: etcd has no quorum.") @Sentence @Nullable String message) {}
