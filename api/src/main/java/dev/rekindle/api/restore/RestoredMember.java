package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.Progress;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import dev.rekindle.api.schema.Word;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/**
 * The state of one pod.
 *
 * @param reason the init container's result, or why the pod does not start
 */
@ApiObject
public record RestoredMember(
        @JsonPropertyDescription("Name of the pod. Example: prod-0.") @Required @Word
        String pod,

        @JsonPropertyDescription("Role of the pod.") @Nullable Role role,

        @JsonPropertyDescription(
                "State of the pod: Awaited, Injected, Restoring, Booting, Proved, Failed or RolledBack. Example: Restoring.")
        @Word
        @Nullable String state,

        @JsonPropertyDescription("Download progress.") @Nullable Progress progress,

        @JsonPropertyDescription("Reason code; see docs/reference/reasons.md. Example: NoSpace.") @Word @Nullable String reason,

        @JsonPropertyDescription(
                "Human-readable details. Example: the volume has 2.1 GB free, 8.0 GB are needed; enlarge it.")
        @Sentence
        @Nullable String message,

        @JsonPropertyDescription("Member ID in the restored cluster. Example: 8e9e05c52164694d.") @Word @Nullable String memberId,

        @JsonPropertyDescription(
                "The member's HashKV. Absent if clients already write to it and it has too many rows to hash from its snapshot. Example: 5d1c9f02.")
        @Word
        @Nullable String hashKv,

        @JsonPropertyDescription(
                "Path of the old data on the volume, which is kept until you delete it. Example: /var/lib/etcd/.rekindle/archive-7f3k2m9q-prod.")
        @Sentence
        @Nullable String archive,

        @JsonPropertyDescription(
                "Which data the member's data directory holds now: Old, New or None; absent if unknown. Example: New.")
        @Word
        @Nullable String data) {

    /** Creates an entry without {@code data}. */
    public RestoredMember(
            String pod,
            @Nullable Role role,
            @Nullable String state,
            @Nullable Progress progress,
            @Nullable String reason,
            @Nullable String message,
            @Nullable String memberId,
            @Nullable String hashKv,
            @Nullable String archive) {
        this(pod, role, state, progress, reason, message, memberId, hashKv, archive, null);
    }
}
