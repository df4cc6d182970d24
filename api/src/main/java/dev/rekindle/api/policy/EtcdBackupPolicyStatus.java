package dev.rekindle.api.policy;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.Condition;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Sentence;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The status of an {@link EtcdBackupPolicy}. Each etcd in {@code found} is in exactly one of the other counts. */
@ApiObject
public record EtcdBackupPolicyStatus(
        @JsonPropertyDescription("The metadata.generation that this status is based on. Example: 1.") @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription(
                "Ready, Reconciling and Stalled. Ready is true when every etcd found has a verified backup or is opted out.")
        @Size(max = 16) List<Condition> conditions,

        @JsonPropertyDescription(
                "Human-readable summary of the current state. Example: 7 found: 5 backed up, 0 awaited, 1 opted out, 1 in trouble.")
        @Sentence
        @Nullable String message,

        @JsonPropertyDescription("Number of etcd clusters found. Example: 7.") @Min(0) @Nullable Integer found,

        @JsonPropertyDescription(
                "Clusters that have a verified backup and whose latest run did not fail, under a schedule of this policy or of a user. Example: 5.")
        @Min(0) @Nullable Integer backedUp,

        @JsonPropertyDescription(
                "Clusters whose first backup is in progress or waits for a restore to finish. Example: 0.")
        @Min(0) @Nullable Integer awaited,

        @JsonPropertyDescription(
                "Clusters excluded by the annotation rekindle.dev/backup: disabled, a suspended schedule, or replicas: 0. Example: 1.")
        @Min(0) @Nullable Integer optedOut,

        @JsonPropertyDescription("Clusters that should be backed up but are not. Example: 1.") @Min(0) @Nullable Integer troubled,

        @JsonPropertyDescription("Up to 16 troubled clusters, with next steps.") @Size(max = 16) List<Trouble> troubles,

        @JsonPropertyDescription(
                "Up to 16 detected clusters that no policy or schedule backs up, with next steps. They are not counted in found.")
        @Size(max = 16) List<Trouble> unprotected,

        @JsonPropertyDescription(
                "Up to 16 of the clusters found that cannot be restored in place as they are, with next steps.")
        @Size(max = 16) List<Trouble> notRestorable) {

    /** The maximum length of each list of clusters. */
    public static final int MOST_TROUBLES = 16;

    public EtcdBackupPolicyStatus {
        conditions = Absent.list(conditions);
        troubles = Absent.list(troubles);
        unprotected = Absent.list(unprotected);
        notRestorable = Absent.list(notRestorable);
    }

    /** Creates a status without {@code notRestorable}. */
    public EtcdBackupPolicyStatus(
            @Nullable Long observedGeneration,
            List<Condition> conditions,
            @Nullable String message,
            @Nullable Integer found,
            @Nullable Integer backedUp,
            @Nullable Integer awaited,
            @Nullable Integer optedOut,
            @Nullable Integer troubled,
            List<Trouble> troubles,
            List<Trouble> unprotected) {
        this(
                observedGeneration,
                conditions,
                message,
                found,
                backedUp,
                awaited,
                optedOut,
                troubled,
                troubles,
                unprotected,
                List.of());
    }

    /** Creates a status without {@code unprotected}. */
    public EtcdBackupPolicyStatus(
            @Nullable Long observedGeneration,
            List<Condition> conditions,
            @Nullable String message,
            @Nullable Integer found,
            @Nullable Integer backedUp,
            @Nullable Integer awaited,
            @Nullable Integer optedOut,
            @Nullable Integer troubled,
            List<Trouble> troubles) {
        this(
                observedGeneration,
                conditions,
                message,
                found,
                backedUp,
                awaited,
                optedOut,
                troubled,
                troubles,
                List.of());
    }

    /** An etcd that should be backed up but is not. */
    @ApiObject
    public record Trouble(
            @JsonPropertyDescription("Namespace, kind and name. Example: team-a/StatefulSet/etcd.") @Required @Sentence
            String etcd,

            @JsonPropertyDescription(
                    "Cause and next step. Example: namespace team-a may not use destination default; allow it in its spec.namespaces.")
            @Required
            @Sentence
            String message) {}
}
