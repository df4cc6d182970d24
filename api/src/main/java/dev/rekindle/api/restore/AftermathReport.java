package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Timestamp;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The consequences of a restore, and the follow-up actions for the user. */
@ApiObject
public record AftermathReport(
        @JsonPropertyDescription(
                "ID of the restored cluster, which always differs from the old one. Example: cdf818194e3a8c32.")
        @Word
        @Nullable String clusterId,

        @JsonPropertyDescription("Highest revision observed before the restore; absent if unknown. Example: 81900.")
        @Min(0) @Nullable Long lastSeenRevision,

        @JsonPropertyDescription(
                "Revision that the replaced etcd reported just before the restore; absent if it was unreachable. Example: 81900.")
        @Min(0) @Nullable Long replacedRevision,

        @JsonPropertyDescription(
                "Minimum number of lost revisions, excluding revision bumps of earlier restores; absent if unknown. Example: 696.")
        @Min(0) @Nullable Long lostRevisions,

        @JsonPropertyDescription("All writes after this time are lost. Example: 2026-11-27T02:00:04Z.")
        @Timestamp
        @Nullable Instant lostSince,

        @JsonPropertyDescription(
                "Revision at which the restored etcd started, including the bump. Example: 1000081204.")
        @Min(0) @Nullable Long revision,

        @JsonPropertyDescription("Amount added to the revision. Example: 1000000000.") @Min(0) @Nullable Long revisionBump,

        @JsonPropertyDescription("Whether authentication is enabled, as in the snapshot.") @Nullable Boolean authEnabled,

        @JsonPropertyDescription(
                "Alarms that were raised when the backup was taken; the restored etcd starts without them. Example: NOSPACE.")
        @Size(max = 16) List<@Size(max = 63) String> alarms,

        @JsonPropertyDescription("Whether a BootstrapGuard protects the cluster.") @Nullable Boolean guarded,

        @JsonPropertyDescription("Components to restart because their cached state is stale.") @Size(max = 32) List<Restart> restart,

        @JsonPropertyDescription(
                "Revision that the old etcd reported after a rollback; absent until it serves all of its data. Example: 81900.")
        @Min(0) @Nullable Long rolledBackRevision) {

    public AftermathReport {
        alarms = Absent.list(alarms);
        restart = Absent.list(restart);
    }

    /** Creates a report without {@code rolledBackRevision}. */
    public AftermathReport(
            @Nullable String clusterId,
            @Nullable Long lastSeenRevision,
            @Nullable Long replacedRevision,
            @Nullable Long lostRevisions,
            @Nullable Instant lostSince,
            @Nullable Long revision,
            @Nullable Long revisionBump,
            @Nullable Boolean authEnabled,
            List<String> alarms,
            @Nullable Boolean guarded,
            List<Restart> restart) {
        this(
                clusterId,
                lastSeenRevision,
                replacedRevision,
                lostRevisions,
                lostSince,
                revision,
                revisionBump,
                authEnabled,
                alarms,
                guarded,
                restart,
                null);
    }

    /** Creates a report without {@code replacedRevision}. */
    public AftermathReport(
            @Nullable String clusterId,
            @Nullable Long lastSeenRevision,
            @Nullable Long lostRevisions,
            @Nullable Instant lostSince,
            @Nullable Long revision,
            @Nullable Long revisionBump,
            @Nullable Boolean authEnabled,
            List<String> alarms,
            @Nullable Boolean guarded,
            List<Restart> restart) {
        this(
                clusterId,
                lastSeenRevision,
                null,
                lostRevisions,
                lostSince,
                revision,
                revisionBump,
                authEnabled,
                alarms,
                guarded,
                restart);
    }

    /** A component to restart. */
    @ApiObject
    public record Restart(
            @JsonPropertyDescription("A component to restart. Example: kube-apiserver.") @Required @Word
            String what,

            @JsonPropertyDescription(
                    "Why it needs a restart. Example: its watch cache holds revisions that were never written.")
            @Required
            @Sentence
            String why) {}
}
