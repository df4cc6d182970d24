package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys that differ between an etcd and the snapshot that replaces it. It names no keys, because readers of
 * an EtcdRestore may lack access to the etcd.
 */
@ApiObject
public record KeyDifference(
        @JsonPropertyDescription("Keys that were created after the backup, and are lost. Example: 50.")
        @Min(0) @Nullable Long lost,

        @JsonPropertyDescription("Keys that were deleted after the backup, and come back. Example: 500.")
        @Min(0) @Nullable Long returning,

        @JsonPropertyDescription("Keys that were changed after the backup, and get their old value back. Example: 12.")
        @Min(0) @Nullable Long reverted,

        @JsonPropertyDescription(
                "Summary of the counts, or why the keys were not counted. Example: revisions written after the backup: 562; keys lost: 50, recovered: 500, reverted: 12.")
        @Sentence
        @Nullable String message) {}
