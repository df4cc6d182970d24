package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.Condition;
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

/** The status of an {@link EtcdBackupDestination}, from its last probe. */
@ApiObject
public record EtcdBackupDestinationStatus(
        @JsonPropertyDescription("The metadata.generation that this status is based on. Example: 1.") @Min(0) @Nullable Long observedGeneration,

        @JsonPropertyDescription(
                "Ready, Reconciling and Stalled; and PoliciesEnforced, which is false while an admission policy of Rekindle is missing or weakened.")
        @Size(max = 16) List<Condition> conditions,

        @JsonPropertyDescription("Summary of the last probe. Example: all operations that backups need work.")
        @Sentence
        @Nullable String message,

        @JsonPropertyDescription("URL of the store, without credentials. Example: s3://acme-etcd-backups/production/.")
        @Sentence
        @Nullable String location,

        @JsonPropertyDescription("Time of the last probe. Example: 2026-11-27T03:16:00Z.") @Timestamp @Nullable Instant lastProbeTime,

        @JsonPropertyDescription(
                "How far the store's clock is ahead of the controller's. Presigned URLs require a small skew. Example: 120.")
        @Nullable Long clockSkewMilliseconds,

        @JsonPropertyDescription("Results of the probe's checks.") @Size(max = 32) List<Finding> findings,

        @JsonPropertyDescription("Result of the last discovery run; see spec.discovery.") @Nullable DiscoveryReport discovery) {

    public EtcdBackupDestinationStatus {
        conditions = Absent.list(conditions);
        findings = Absent.list(findings);
    }

    /** One check of a probe. */
    @ApiObject
    public record Finding(
            @JsonPropertyDescription("Name of the check. Example: CreateOnly.") @Required @Word
            String check,

            @JsonPropertyDescription("Result of the check. Bad blocks backups; Warning does not.") @Required
            Verdict verdict,

            @JsonPropertyDescription("Details and next step. Example: a taken key was refused.") @Sentence @Nullable String detail) {
        public Finding {
            verdict = Absent.or(verdict, Verdict.UNKNOWN);
        }
    }

    /** The result of a check. */
    public enum Verdict {
        /** The check passed. */
        @JsonProperty("Good")
        GOOD,
        /** Backups work, but the finding needs attention. */
        @JsonProperty("Warning")
        WARNING,
        /** Backups cannot work, or would not be safe. */
        @JsonProperty("Bad")
        BAD,
        /** The store does not report this. */
        @JsonProperty("Unknown")
        UNKNOWN
    }
}
