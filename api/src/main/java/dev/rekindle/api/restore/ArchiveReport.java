package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** A directory that a restore or its rollback set aside on a member's volume. */
@ApiObject
public record ArchiveReport(
        @JsonPropertyDescription("Name of the member's pod. Example: prod-0.") @Required @Word
        String pod,

        @JsonPropertyDescription("Path in the etcd container. Example: /var/lib/etcd/.rekindle/archive-7f3k2m9q-prod.")
        @Required
        @Sentence
        String path,

        @JsonPropertyDescription(
                "Total size of its files when it was set aside; absent if unknown. Example: 149000000.")
        @Min(0) @Nullable Long bytes,

        @JsonPropertyDescription("Kept, Deleting, Deleted or Failed. Example: Kept.") @Required @Word
        String state,

        @JsonPropertyDescription("Why the deletion was refused or has failed. Example: etcd has no quorum.")
        @Sentence
        @Nullable String message) {}
