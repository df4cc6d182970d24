package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.Progress;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a backup in one additional destination.
 *
 * @param phase {@code Pending}, {@code Running}, {@code Retrying}, {@code Completed} or {@code Failed}
 */
@ApiObject
public record CopyReport(
        @JsonPropertyDescription("Name of the EtcdBackupDestination. Example: elsewhere.") @Required @Word
        String destination,

        @JsonPropertyDescription("Phase of the copy.") @Required
        BackupPhase phase,

        @JsonPropertyDescription("Number of attempts. Example: 1.") @Required @Min(0) int attempts,

        @JsonPropertyDescription("Start time of the last attempt. Example: 2026-11-27T03:17:13Z.") @Timestamp @Nullable Instant startTime,

        @JsonPropertyDescription("End time of the last attempt; absent while it runs. Example: 2026-11-27T03:18:02Z.")
        @Timestamp
        @Nullable Instant endTime,

        @JsonPropertyDescription("Progress of the running attempt.") @Nullable Progress progress,

        @JsonPropertyDescription("The stored copy.") @Nullable StoredObjectReport object,

        @JsonPropertyDescription("Why the copy is missing; see docs/reference/reasons.md. Example: StoreUnavailable.")
        @Word
        @Nullable String reason,

        @JsonPropertyDescription("Human-readable failure message. Example: s3://elsewhere/: connection refused.")
        @Sentence
        @Nullable String message) {

    public CopyReport {
        phase = Absent.or(phase, object == null ? BackupPhase.PENDING : BackupPhase.COMPLETED);
    }
}
