package dev.rekindle.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Timestamp;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A status condition, like {@code metav1.Condition}.
 *
 * @param reason the text of a {@link Reason}; later versions may add reasons
 */
@ApiObject
public record Condition(
        @JsonPropertyDescription(
                "Condition type. Ready, Reconciling and Stalled follow kstatus: Ready=True means success, Stalled=True means a failure that needs user action. Example: Ready.")
        @Required
        @Size(min = 1, max = 316) String type,

        @JsonPropertyDescription("Status of the condition.") @Required
        ConditionStatus status,

        @JsonPropertyDescription("The metadata.generation that this condition is based on. Example: 1.")
        @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription("When the status last changed. Example: 2026-11-27T03:16:00Z.") @Required @Timestamp
        Instant lastTransitionTime,

        @JsonPropertyDescription("Reason code; see docs/reference/reasons.md. Example: SourceHashMismatch.")
        @Required
        @Size(min = 1, max = 1024) String reason,

        @JsonPropertyDescription(
                "Human-readable cause and next step. Example: the members etcd-0 and etcd-2 agree, etcd-1 differs; replace etcd-1.")
        @Required
        @JsonInclude(JsonInclude.Include.ALWAYS)
        @Size(max = 32768) String message) {

    public Condition {
        status = Absent.or(status, ConditionStatus.UNKNOWN);
    }

    /** The kstatus condition for success. */
    public static final String READY = "Ready";

    /** Work is in progress. */
    public static final String RECONCILING = "Reconciling";

    /** Work is blocked until a user acts. */
    public static final String STALLED = "Stalled";

    /** On a backup: all requested copies exist. */
    public static final String COPIED = "Copied";

    /** On a destination: none of Rekindle's admission policies is missing or weakened. */
    public static final String POLICIES_ENFORCED = "PoliciesEnforced";
}
