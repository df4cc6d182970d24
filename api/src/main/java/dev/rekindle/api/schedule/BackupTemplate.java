package dev.rekindle.api.schedule;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.api.backup.MemberComparison;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.Formats;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The template for a schedule's EtcdBackups.
 *
 * @param timeout parsed by {@link dev.rekindle.api.schema.DurationText}
 */
@ApiObject
@ValidationRule(
        value = "!has(self.labels) || self.labels.all(key, !key.startsWith('rekindle.dev/'))",
        message = "labels with the prefix rekindle.dev/ are reserved for Rekindle",
        reason = "FieldValueForbidden",
        fieldPath = ".labels")
@ValidationRule(
        value = "!has(self.annotations) || self.annotations.all(key, !key.startsWith('rekindle.dev/'))",
        message = "annotations with the prefix rekindle.dev/ are reserved for Rekindle",
        reason = "FieldValueForbidden",
        fieldPath = ".annotations")
@ValidationRule(
        value = "!has(self.copies) || !(self.destination.name in self.copies)",
        message = "copies must not include the backup's own destination; remove destination.name from copies",
        reason = "FieldValueInvalid",
        fieldPath = ".copies")
@ValidationRule(
        value = "!has(self.source.controlPlane) || self.destination.name == 'node'",
        message =
                "the control plane's backups are stored on its nodes; set destination.name to node, and name a bucket in copies",
        reason = "FieldValueInvalid")
public record BackupTemplate(
        @JsonPropertyDescription("Labels of each EtcdBackup. Example: team: a.") @Nullable Map<String, @Size(max = 63) String> labels,

        @JsonPropertyDescription("Annotations of each EtcdBackup. Example: example.com/owner: team-a.") @Nullable Map<String, @Size(max = 4096) String> annotations,

        @JsonPropertyDescription("The etcd to back up.") @Required
        BackupSource source,

        @JsonPropertyDescription("Where to store the backups.") @Required
        DestinationReference destination,

        @JsonPropertyDescription(
                "Up to four additional destinations. Each receives a verified copy of every backup. Example: elsewhere.")
        @Size(max = 4) List<@Pattern(Formats.DNS_NAME) @Size(min = 1, max = 253) String> copies,

        @JsonPropertyDescription(
                "Whether the stored object is kept when a user deletes an EtcdBackup or its namespace. Retention always deletes the object.")
        @Default("Retain")
        DeletionPolicy deletionPolicy,

        @JsonPropertyDescription(
                "Whether to compare the snapshot with other members. Use Skip if streaming a second member's database is too expensive.")
        @Default("Compare")
        MemberComparison memberComparison,

        @JsonPropertyDescription(
                "Where the backup runs. Job uses a pod for each attempt, so large fleets scale with the cluster's capacity. The destination configures the pod's resources and placement.")
        @Default("InProcess")
        Execution execution,

        @JsonPropertyDescription(
                "Maximum number of attempts for a backup. Permanent errors are not retried. Example: 3.")
        @Default("3")
        @Min(1) @Max(10) Integer maxAttempts,

        @JsonPropertyDescription("Time limit for all attempts of a backup, from 1m to 24h. Example: 1h30m.")
        @Default("1h")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')",
                message = "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m",
                reason = "FieldValueInvalid")
        String timeout) {

    public BackupTemplate {
        copies = Absent.list(copies);
        deletionPolicy = Absent.or(deletionPolicy, DeletionPolicy.RETAIN);
        memberComparison = Absent.or(memberComparison, MemberComparison.COMPARE);
        execution = Absent.or(execution, Execution.IN_PROCESS);
        maxAttempts = Absent.or(maxAttempts, 3);
        timeout = Absent.or(timeout, "1h");
    }
}
