package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The discovery results of an {@link EtcdBackupDestination}. Counts refer to the last complete run. */
@ApiObject
public record DiscoveryReport(
        @JsonPropertyDescription("The metadata.generation that the last run was based on. Example: 1.")
        @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription("End time of the last complete run. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant lastRunTime,

        @JsonPropertyDescription(
                "Time of the last failed run, which is retried soon. Absent after a successful run. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant lastFailureTime,

        @JsonPropertyDescription("How long the last run took. Example: 840.") @Min(0) @Nullable Long durationMilliseconds,

        @JsonPropertyDescription("Number of objects that are named like snapshots. Example: 412.") @Min(0) @Nullable Long listed,

        @JsonPropertyDescription(
                "Number of examined backups that are complete, trusted and belong to a permitted namespace. Example: 100.")
        @Min(0) @Nullable Long found,

        @JsonPropertyDescription("Number of EtcdBackups created in the last run. Example: 100.") @Min(0) @Nullable Long created,

        @JsonPropertyDescription(
                "Number of objects not recognized as backups of an EtcdBackup: unrelated files, and snapshots whose manifest is missing, unreadable, mismatched or not signed by a trusted key. Example: 2.")
        @Min(0) @Nullable Long foreign,

        @JsonPropertyDescription(
                "Number of snapshots whose namespace does not exist, may not use this destination, or has not granted Rekindle access. Example: 12.")
        @Min(0) @Nullable Long elsewhere,

        @JsonPropertyDescription("Examples of the objects counted in foreign and elsewhere, with reasons.")
        @Size(max = 16) List<Note> notes,

        @JsonPropertyDescription("Summary of the last run. Example: 412 snapshots, 100 found, 100 created.")
        @Sentence
        @Nullable String message) {

    /** The maximum number of notes. */
    public static final int MOST_NOTES = 16;

    public DiscoveryReport {
        notes = Absent.list(notes);
    }

    /** An object or a whole namespace that discovery skipped. */
    @ApiObject
    public record Note(
            @JsonPropertyDescription("An object key, or a namespace followed by a slash. Example: team-b/.")
            @Required
            @Sentence
            String where,

            @JsonPropertyDescription("Cause and next step. Example: there is no namespace team-b; create it.")
            @Required
            @Sentence
            String message) {}
}
