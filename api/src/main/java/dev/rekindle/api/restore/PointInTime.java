package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsLabel;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Timestamp;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A moment of a continuous backup. Without time and revision, it is the last recorded change. */
@ApiObject
@ValidationRule(
        value = "has(self.schedule) != has(self.cluster)",
        message = "set exactly one of schedule and cluster",
        reason = "FieldValueInvalid")
@ValidationRule(
        value = "!has(self.schedule) || !has(self.destination)",
        message = "destination can only be set with cluster; a schedule has its own",
        reason = "FieldValueInvalid")
@ValidationRule(
        value = "!has(self.time) || !has(self.revision)",
        message = "set at most one of time and revision",
        reason = "FieldValueInvalid")
@ValidationRule(
        value = "!has(self.timeline) || has(self.revision)",
        message = "timeline can only be set with revision",
        reason = "FieldValueInvalid")
public record PointInTime(
        @JsonPropertyDescription("Name of an EtcdBackupSchedule. Example: prod-hourly.") @DnsName @Nullable String schedule,

        @JsonPropertyDescription("Name of the etcd, as recorded in its backups. Example: prod.") @DnsLabel @Nullable String cluster,

        @JsonPropertyDescription(
                "The destination with the changes. Defaults to that of the etcd's continuous schedule.")
        @Nullable DestinationReference destination,

        @JsonPropertyDescription(
                "Namespace in which the etcd was backed up. Requires the restore verb on that namespace's EtcdBackups, and foreignCluster: Allow. Defaults to this namespace. Example: shop.")
        @DnsLabel
        @Nullable String namespace,

        @JsonPropertyDescription("Restores no write that was committed after this time. Example: 2026-11-27T03:16:00Z.")
        @Timestamp
        @Nullable Instant time,

        @JsonPropertyDescription("Restores exactly this revision. Example: 81204.") @Min(1) @Nullable Long revision,

        @JsonPropertyDescription("The timeline of the revision, if several have it. Example: 20261127T030000Z.")
        @Size(min = 16, max = 16) @Nullable String timeline) {}
