package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import dev.rekindle.api.schema.DnsLabel;
import dev.rekindle.api.schema.DnsName;
import dev.rekindle.api.schema.Formats;
import dev.rekindle.api.schema.Timestamp;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The snapshot to restore: exactly one of {@code backup}, {@code latest}, {@code object} and {@code pointInTime}. */
@ApiObject
@ValidationRule(
        value =
                "[has(self.backup), has(self.latest), has(self.object), has(self.pointInTime)].filter(given, given).size() == 1",
        message = "set exactly one of backup, latest and object, or pointInTime alone",
        reason = "FieldValueInvalid")
public record RestoreSource(
        @JsonPropertyDescription("An EtcdBackup.") @Nullable BackupReference backup,

        @JsonPropertyDescription("The newest verified backup of a cluster or schedule.") @Nullable Latest latest,

        @JsonPropertyDescription("Any object in a destination, for example after all resources were lost.") @Nullable ObjectReference object,

        @JsonPropertyDescription(
                "A moment of a continuous backup. Without time and revision, the last recorded change.")
        @Nullable PointInTime pointInTime) {

    /** Creates a source without {@code pointInTime}. */
    public RestoreSource(@Nullable BackupReference backup, @Nullable Latest latest, @Nullable ObjectReference object) {
        this(backup, latest, object, null);
    }

    /** A reference to an EtcdBackup. */
    @ApiObject
    public record BackupReference(
            @JsonPropertyDescription("Name of an EtcdBackup in this namespace. Example: prod-before-upgrade.")
            @Required
            @DnsName
            String name,

            @JsonPropertyDescription(
                    "Restores the copy in this destination, which must be in the backup's status.copies. Defaults to the backup's own destination. Example: elsewhere.")
            @DnsName
            @Nullable String from) {}

    /** Selects the newest backup. It is resolved once, when the restore starts, and recorded in the status. */
    @ApiObject
    @ValidationRule(
            value = "has(self.schedule) != has(self.cluster)",
            message = "set exactly one of schedule and cluster",
            reason = "FieldValueInvalid")
    @ValidationRule(
            value = "!has(self.schedule) || !has(self.destination)",
            message = "destination can only be set with cluster; a schedule has its own",
            reason = "FieldValueInvalid",
            fieldPath = ".destination")
    public record Latest(
            @JsonPropertyDescription("Name of an EtcdBackupSchedule. Example: prod-hourly.") @DnsName @Nullable String schedule,

            @JsonPropertyDescription("Name of the etcd, as recorded in its backups. Example: prod.") @DnsLabel @Nullable String cluster,

            @JsonPropertyDescription("Searches this destination instead of the EtcdBackups, which may be lost.")
            @Nullable DestinationReference destination,

            @JsonPropertyDescription(
                    "Considers only backups completed before this time, such as the time of an incident. Example: 2026-11-27T03:00:00Z.")
            @Timestamp
            @Nullable Instant before,

            @JsonPropertyDescription(
                    "Namespace in which the etcd was backed up, for a clone or after a rename. Requires the restore verb on that namespace's EtcdBackups, and foreignCluster: Allow. Defaults to this namespace. Example: shop.")
            @DnsLabel
            @Nullable String namespace) {

        /** Selects a backup in the namespace of the restore. */
        public Latest(
                @Nullable String schedule,
                @Nullable String cluster,
                @Nullable DestinationReference destination,
                @Nullable Instant before) {
            this(schedule, cluster, destination, before, null);
        }
    }

    /** A reference to a stored object. */
    @ApiObject
    public record ObjectReference(
            @JsonPropertyDescription("Destination that contains the object.") @Required
            DestinationReference destination,

            @JsonPropertyDescription(
                    "Object key, relative to the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db.")
            @Required
            @Pattern(Formats.OBJECT_KEY) @Size(min = 1, max = 1024) @ValidationRule(
                    value = "!self.split('/').exists(segment, segment == '..' || segment == '.')",
                    message = "must not have a segment . or ..",
                    reason = "FieldValueInvalid")
            String key,

            @JsonPropertyDescription(
                    "Exact version or generation. Defaults to the one in the manifest. Example: 1764213432000000.")
            @Size(min = 1, max = 1024) @Nullable String version,

            @JsonPropertyDescription(
                    "Expected SHA-256 of the object, from an independent source. A mismatch is refused. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f.")
            @Pattern(Formats.SHA_256) @Size(min = 64, max = 64) @Nullable String sha256,

            @JsonPropertyDescription(
                    "Whether the object needs a manifest. Use Optional for snapshots from other tools; gzip, zlib, LZW and single-file zip are unpacked.")
            @Default("Required")
            ManifestNeed manifest,

            @JsonPropertyDescription(
                    "Whether an object without a manifest needs the SHA-256 that etcd appends to a snapshot. Use Skip for the db file of a stopped member.")
            @Default("Required")
            HashCheck hashCheck,

            @JsonPropertyDescription("Whether to restore a full etcd-druid snapshot without its later delta snapshots.")
            @Default("Refuse")
            MissingIncrements missingIncrements,

            @JsonPropertyDescription(
                    "Whether to apply the delta snapshots that etcd-druid stored after this full snapshot. Example: true.")
            @Nullable Boolean replayIncrements) {
        public ObjectReference {
            manifest = Absent.or(manifest, ManifestNeed.REQUIRED);
            hashCheck = Absent.or(hashCheck, HashCheck.REQUIRED);
            missingIncrements = Absent.or(missingIncrements, MissingIncrements.REFUSE);
        }

        /** Creates a reference without {@code replayIncrements}. */
        public ObjectReference(
                DestinationReference destination,
                String key,
                @Nullable String version,
                @Nullable String sha256,
                ManifestNeed manifest,
                HashCheck hashCheck,
                MissingIncrements missingIncrements) {
            this(destination, key, version, sha256, manifest, hashCheck, missingIncrements, null);
        }

        /** Creates a reference with the default {@code hashCheck} and {@code missingIncrements}. */
        public ObjectReference(
                DestinationReference destination,
                String key,
                @Nullable String version,
                @Nullable String sha256,
                ManifestNeed manifest) {
            this(destination, key, version, sha256, manifest, HashCheck.REQUIRED, MissingIncrements.REFUSE);
        }
    }
}
