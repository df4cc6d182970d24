package dev.rekindle.api.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.DestinationReference;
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
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@link EtcdBackup}. Only the deletion policy is mutable; another snapshot needs another resource.
 *
 * @param timeout parsed by {@link dev.rekindle.api.schema.DurationText}
 */
@ApiObject
@ValidationRule(
        value = "self.source == oldSelf.source",
        message = "the source of a backup cannot be changed; create another EtcdBackup",
        reason = "FieldValueForbidden",
        fieldPath = ".source")
@ValidationRule(
        value = "self.destination == oldSelf.destination",
        message = "the destination of a backup cannot be changed; create another EtcdBackup",
        reason = "FieldValueForbidden",
        fieldPath = ".destination")
@ValidationRule(
        value = "!has(self.copies) || !(self.destination.name in self.copies)",
        message = "copies must not include the backup's own destination; remove destination.name from copies",
        reason = "FieldValueInvalid",
        fieldPath = ".copies")
@ValidationRule(
        value = "has(self.copies) == has(oldSelf.copies) && (!has(self.copies) || self.copies == oldSelf.copies)",
        message = "the copies of a backup cannot be changed; use rekindle copy to add one",
        reason = "FieldValueForbidden",
        fieldPath = ".copies")
@ValidationRule(
        value = "self.memberComparison == oldSelf.memberComparison",
        message = "memberComparison cannot be changed; create another EtcdBackup",
        reason = "FieldValueForbidden",
        fieldPath = ".memberComparison")
@ValidationRule(
        value = "self.execution == oldSelf.execution",
        message = "execution cannot be changed; create another EtcdBackup",
        reason = "FieldValueForbidden",
        fieldPath = ".execution")
@ValidationRule(
        value = "self.maxAttempts == oldSelf.maxAttempts",
        message = "maxAttempts cannot be changed; create another EtcdBackup",
        reason = "FieldValueForbidden",
        fieldPath = ".maxAttempts")
@ValidationRule(
        value = "self.timeout == oldSelf.timeout",
        message = "timeout cannot be changed; create another EtcdBackup",
        reason = "FieldValueForbidden",
        fieldPath = ".timeout")
@ValidationRule(
        value =
                "has(self.survivor) == has(oldSelf.survivor) && (!has(self.survivor) || self.survivor == oldSelf.survivor)",
        message = "survivor cannot be changed; create another EtcdBackup",
        reason = "FieldValueForbidden",
        fieldPath = ".survivor")
@ValidationRule(
        value =
                "!has(self.source.controlPlane) || (self.destination.name == 'node' && !has(self.copies) && !has(self.survivor))",
        message =
                "a backup of the control plane is stored on its node and copied as the schedule says; set destination.name to node, and remove copies and survivor",
        reason = "FieldValueInvalid")
public record EtcdBackupSpec(
        @JsonPropertyDescription("The etcd to back up. Cannot be changed.") @Required
        BackupSource source,

        @JsonPropertyDescription("Where to store the backup. Cannot be changed.") @Required
        DestinationReference destination,

        @JsonPropertyDescription(
                "Up to four additional destinations. Each receives a verified copy after the backup completes; see status.copies. Cannot be changed. Example: elsewhere.")
        @Size(max = 4) List<@Pattern(Formats.DNS_NAME) @Size(min = 1, max = 253) String> copies,

        @JsonPropertyDescription(
                "Whether the stored object is kept when this resource is deleted. Delete removes exactly the version that this backup wrote, and its manifest. Can be changed at any time.")
        @Default("Retain")
        DeletionPolicy deletionPolicy,

        @JsonPropertyDescription(
                "Whether to compare the snapshot with other members. Use Skip if streaming a second member's database is too expensive. Cannot be changed.")
        @Default("Compare")
        MemberComparison memberComparison,

        @JsonPropertyDescription(
                "Where the backup runs. Job uses a pod for each attempt, so large fleets scale with the cluster's capacity. The destination configures the pod's resources and placement. Cannot be changed.")
        @Default("InProcess")
        Execution execution,

        @JsonPropertyDescription(
                "Maximum number of attempts for a backup. Permanent errors are not retried. Cannot be changed. Example: 3.")
        @Default("3")
        @Min(1) @Max(10) Integer maxAttempts,

        @JsonPropertyDescription(
                "Time limit for all attempts of a backup, from 1m to 24h. Cannot be changed. Example: 1h30m.")
        @Default("1h")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')",
                message = "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m",
                reason = "FieldValueInvalid")
        String timeout,

        @JsonPropertyDescription(
                "For an etcd that has lost its quorum: the member to back up, by pod name or by its URL in source.endpoints. Its data may not be the newest, so status.source.withoutQuorum is set and a restore of latest never selects the backup. Example: etcd-0.")
        @Size(min = 1, max = 300) @Nullable String survivor) {

    public EtcdBackupSpec {
        copies = Absent.list(copies);
        deletionPolicy = Absent.or(deletionPolicy, DeletionPolicy.RETAIN);
        memberComparison = Absent.or(memberComparison, MemberComparison.COMPARE);
        execution = Absent.or(execution, Execution.IN_PROCESS);
        maxAttempts = Absent.or(maxAttempts, 3);
        timeout = Absent.or(timeout, "1h");
    }

    /** Creates a spec without {@code survivor}. */
    public EtcdBackupSpec(
            BackupSource source,
            DestinationReference destination,
            List<String> copies,
            DeletionPolicy deletionPolicy,
            MemberComparison memberComparison,
            Execution execution,
            Integer maxAttempts,
            String timeout) {
        this(source, destination, copies, deletionPolicy, memberComparison, execution, maxAttempts, timeout, null);
    }
}
