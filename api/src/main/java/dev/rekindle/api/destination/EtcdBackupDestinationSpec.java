package dev.rekindle.api.destination;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Exactly one of {@code s3}, {@code gcs} and {@code pvc}. The location is immutable, because backups refer to it. */
@ApiObject
@ValidationRule(
        value = "[has(self.s3), has(self.gcs), has(self.pvc)].filter(given, given).size() == 1",
        message = "set exactly one of s3, gcs and pvc",
        reason = "FieldValueInvalid")
@ValidationRule(
        value =
                "has(self.s3) == has(oldSelf.s3) && has(self.gcs) == has(oldSelf.gcs) && has(self.pvc) == has(oldSelf.pvc)",
        message = "the kind of store cannot be changed, because backups refer to it; create another destination",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "!has(self.controlPlane) || !has(self.pvc)",
        message = "controlPlane needs s3 or gcs, because a volume is lost with the cluster",
        reason = "FieldValueInvalid")
public record EtcdBackupDestinationSpec(
        @JsonPropertyDescription("A bucket in Amazon S3 or an S3-compatible store.") @Nullable S3Destination s3,

        @JsonPropertyDescription("A Google Cloud Storage bucket.") @Nullable GcsDestination gcs,

        @JsonPropertyDescription(
                "A volume in Rekindle's namespace. For a directory on a node, use a local PersistentVolume.")
        @Nullable PvcDestination pvc,

        @JsonPropertyDescription(
                "Namespaces that may use this destination. Write access allows storing all keys of an etcd here, and read access allows restoring them.")
        @Required
        NamespaceAccess namespaces,

        @JsonPropertyDescription("Client-side encryption. If unset, only the store's own encryption applies.") @Nullable ClientEncryption encryption,

        @JsonPropertyDescription("Signing and verification of manifests.") @Nullable ManifestSigning signing,

        @JsonPropertyDescription(
                "Snapshot compression. Plain etcdutl restores only snapshots that are neither compressed nor encrypted.")
        @Default("None")
        Compression compression,

        @JsonPropertyDescription("Pod settings for backups to this destination with execution: Job.") @Nullable JobSettings jobs,

        @JsonPropertyDescription("Interval between probes of the store, from 30s to 24h. Example: 5m.")
        @Default("5m")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('30s') && duration(self) <= duration('24h')",
                message = "must be a duration from 30s to 24h, such as 90s, 10m or 1h30m",
                reason = "FieldValueInvalid")
        String probeInterval,

        @JsonPropertyDescription(
                "Creates EtcdBackups for stored backups that have none, for example after losing the cluster. Disabled if unset.")
        @Nullable Discovery discovery,

        @JsonPropertyDescription(
                "Whether a namespace can use backups that are older than the namespace. Refuse them if namespace names pass between teams; allow them to recover a lost namespace or cluster. If unset, they are allowed with a warning.")
        @Nullable InheritedBackups inheritedBackups,

        @JsonPropertyDescription(
                "Lets the control plane's nodes copy their backups to this bucket. With it, every change of the destination needs the verb backup-control-plane.")
        @Nullable ControlPlaneCopies controlPlane) {
    public EtcdBackupDestinationSpec {
        compression = Absent.or(compression, Compression.NONE);
        probeInterval = Absent.or(probeInterval, "5m");
    }

    /** Creates a spec without {@code inheritedBackups}. */
    public EtcdBackupDestinationSpec(
            @Nullable S3Destination s3,
            @Nullable GcsDestination gcs,
            @Nullable PvcDestination pvc,
            NamespaceAccess namespaces,
            @Nullable ClientEncryption encryption,
            @Nullable ManifestSigning signing,
            Compression compression,
            @Nullable JobSettings jobs,
            String probeInterval,
            @Nullable Discovery discovery) {
        this(s3, gcs, pvc, namespaces, encryption, signing, compression, jobs, probeInterval, discovery, null);
    }

    /** Creates a spec without {@code controlPlane}. */
    public EtcdBackupDestinationSpec(
            @Nullable S3Destination s3,
            @Nullable GcsDestination gcs,
            @Nullable PvcDestination pvc,
            NamespaceAccess namespaces,
            @Nullable ClientEncryption encryption,
            @Nullable ManifestSigning signing,
            Compression compression,
            @Nullable JobSettings jobs,
            String probeInterval,
            @Nullable Discovery discovery,
            @Nullable InheritedBackups inheritedBackups) {
        this(
                s3,
                gcs,
                pvc,
                namespaces,
                encryption,
                signing,
                compression,
                jobs,
                probeInterval,
                discovery,
                inheritedBackups,
                null);
    }
}
