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

/** How the etcds of an {@link EtcdBackupPolicy} stand. Each that was found is counted in one of the others. */
@ApiObject
public record EtcdBackupPolicyStatus(
        @JsonPropertyDescription("The metadata.generation that this status is about. Example: 1.") @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription(
                "What is so: Ready, Reconciling and Stalled. Ready is true when every etcd that was found has a verified backup, or is opted out.")
        @Size(max = 16) List<Condition> conditions,

        @JsonPropertyDescription(
                "How things stand, in one sentence. Example: 7 found: 5 backed up, 0 awaited, 1 opted out, 1 in trouble.")
        @Sentence
        @Nullable String message,

        @JsonPropertyDescription("How many etcds there are. Example: 7.") @Min(0) @Nullable Integer found,

        @JsonPropertyDescription(
                "Those with a verified backup whose newest run did not fail, by a schedule of this policy or of a person. Example: 5.")
        @Min(0) @Nullable Integer backedUp,

        @JsonPropertyDescription("Those whose first backup is under way, or waits for a restore to end. Example: 0.")
        @Min(0) @Nullable Integer awaited,

        @JsonPropertyDescription(
                "Those for which a person wants none for now: by the annotation rekindle.dev/backup: disabled, by a schedule that is suspended, or by replicas: 0. Example: 1.")
        @Min(0) @Nullable Integer optedOut,

        @JsonPropertyDescription("Those that are not backed up and should be. Example: 1.") @Min(0) @Nullable Integer troubled,

        @JsonPropertyDescription("Some of those in trouble, and what to do.") @Size(max = 16) List<Trouble> troubles,

        @JsonPropertyDescription(
                "Some etcds that were seen and that no policy or schedule backs up, and what to do. They are not counted in found.")
        @Size(max = 16) List<Trouble> unprotected) {

    /** The longest list of troubles. */
    public static final int MOST_TROUBLES = 16;

    public EtcdBackupPolicyStatus {
        conditions = Absent.list(conditions);
        troubles = Absent.list(troubles);
        unprotected = Absent.list(unprotected);
    }

    /** Without unprotected etcds. */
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

    /** One etcd that is not backed up and should be. */
    @ApiObject
    public record Trouble(
            @JsonPropertyDescription("Namespace, kind and name. Example: team-a/StatefulSet/etcd.") @Required @Sentence
            String etcd,

            @JsonPropertyDescription(
                    "Why, and what to do. Example: namespace team-a may not use destination default; allow it in its spec.namespaces.")
            @Required
            @Sentence
            String message) {}
}
