package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.Condition;
import dev.rekindle.api.Progress;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of an {@link EtcdBackup}. */
@ApiObject
public record EtcdBackupStatus(
        @JsonPropertyDescription("The metadata.generation that this status is based on. Example: 1.") @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription("Summary of the conditions.") @Nullable BackupPhase phase,

        @JsonPropertyDescription(
                "Human-readable summary of the current state. Example: stored 3.9 GB at revision 81204, all 3 members agree.")
        @Sentence
        @Nullable String message,

        @JsonPropertyDescription(
                "Whether the backup has finished, successfully or not. To continue a script only on success: kubectl wait etcdbackups.rekindle.dev/NAME --for=jsonpath='{.status.terminal}'=true --timeout=1h && kubectl wait etcdbackups.rekindle.dev/NAME --for=condition=Ready --timeout=0.")
        @Nullable Boolean terminal,

        @JsonPropertyDescription("Ready, Reconciling and Stalled; and Copied if copies were requested.") @Size(max = 16) List<Condition> conditions,

        @JsonPropertyDescription("Name of the etcd cluster. Example: prod.") @Word @Nullable String cluster,

        @JsonPropertyDescription("Number of backups ahead in the queue; 0 is next. Example: 2.") @Min(0) @Nullable Integer queuePosition,

        @JsonPropertyDescription("Progress of the running attempt.") @Nullable Progress progress,

        @JsonPropertyDescription("Human-readable snapshot size. Example: 3.9 GB.") @Word @Nullable String displaySize,

        @JsonPropertyDescription("Start time of the first attempt. Example: 2026-11-27T03:16:00Z.") @Timestamp @Nullable Instant startTime,

        @JsonPropertyDescription("Time when the backup finished. Example: 2026-11-27T03:17:12Z.") @Timestamp @Nullable Instant completionTime,

        @JsonPropertyDescription("The last ten attempts, oldest first.") @Size(max = 10) List<BackupAttempt> attempts,

        @JsonPropertyDescription("The stored object.") @Nullable StoredObjectReport object,

        @JsonPropertyDescription("State of each requested copy, after the backup has completed.") @Size(max = 4) List<CopyReport> copies,

        @JsonPropertyDescription("Verified properties of the snapshot.") @Nullable SnapshotReport snapshot,

        @JsonPropertyDescription("Origin of the snapshot, as reported by the live cluster.") @Nullable SourceReport source,

        @JsonPropertyDescription("Verification results by layer.") @Size(max = 16) List<Verification> verification,

        @JsonPropertyDescription("How long each step took.") @Nullable BackupTimings timings,

        @JsonPropertyDescription("Set if discovery created this resource for an existing stored backup.") @Nullable DiscoveredReport discovered,

        @JsonPropertyDescription("For the control plane: the node that takes or has the backup.") @Nullable NodeReport node) {

    public EtcdBackupStatus {
        conditions = Absent.list(conditions);
        attempts = Absent.list(attempts);
        copies = Absent.list(copies);
        verification = Absent.list(verification, Verification::layer);
    }

    /** Creates a status without {@code node}. */
    public EtcdBackupStatus(
            @Nullable Long observedGeneration,
            @Nullable BackupPhase phase,
            @Nullable String message,
            @Nullable Boolean terminal,
            List<Condition> conditions,
            @Nullable String cluster,
            @Nullable Integer queuePosition,
            @Nullable Progress progress,
            @Nullable String displaySize,
            @Nullable Instant startTime,
            @Nullable Instant completionTime,
            List<BackupAttempt> attempts,
            @Nullable StoredObjectReport object,
            List<CopyReport> copies,
            @Nullable SnapshotReport snapshot,
            @Nullable SourceReport source,
            List<Verification> verification,
            @Nullable BackupTimings timings,
            @Nullable DiscoveredReport discovered) {
        this(
                observedGeneration,
                phase,
                message,
                terminal,
                conditions,
                cluster,
                queuePosition,
                progress,
                displaySize,
                startTime,
                completionTime,
                attempts,
                object,
                copies,
                snapshot,
                source,
                verification,
                timings,
                discovered,
                null);
    }
}
