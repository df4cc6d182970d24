package dev.rekindle.api.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.rekindle.api.schema.Absent;
import dev.rekindle.api.schema.ApiObject;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@link EtcdRestore}. Only {@code cancel}, {@code undo} and {@code deleteArchives} are mutable.
 *
 * @param timeout parsed by {@link dev.rekindle.api.schema.DurationText}
 */
@ApiObject
@ValidationRule(
        value = "self.source == oldSelf.source",
        message = "the source of a restore cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".source")
@ValidationRule(
        value = "self.target == oldSelf.target",
        message = "the target of a restore cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".target")
@ValidationRule(
        value =
                "self.existingData == oldSelf.existingData && has(self.rollback) == has(oldSelf.rollback) && (!has(self.rollback) || self.rollback == oldSelf.rollback)",
        message = "existingData and rollback cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".existingData")
@ValidationRule(
        value = "self.revisionBump == oldSelf.revisionBump",
        message = "revisionBump cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".revisionBump")
@ValidationRule(
        value = "self.foreignCluster == oldSelf.foreignCluster && self.bootstrapGuard == oldSelf.bootstrapGuard",
        message = "foreignCluster and bootstrapGuard cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".foreignCluster")
@ValidationRule(
        value = "self.dryRun == oldSelf.dryRun",
        message = "dryRun cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".dryRun")
@ValidationRule(
        value = "self.timeout == oldSelf.timeout",
        message = "timeout cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".timeout")
@ValidationRule(
        value = "self.cancel || !oldSelf.cancel",
        message = "a cancelled restore cannot be resumed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".cancel")
@ValidationRule(
        value = "!has(self.rollback) || self.existingData == 'Archive'",
        message = "rollback requires existingData: Archive, because it restores the archived data",
        reason = "FieldValueInvalid",
        fieldPath = ".rollback")
@ValidationRule(
        value =
                "self.existingData != 'Archive' || !has(self.target.etcdCluster) || self.target.etcdCluster.mode != 'Awaited' || has(self.target.roles)",
        message = "Archive with mode: Awaited needs target.roles, because the surviving volumes are not known yet",
        reason = "FieldValueInvalid",
        fieldPath = ".existingData")
@ValidationRule(
        value = "!has(self.undo) || !self.undo || (self.existingData == 'Archive' && !self.dryRun)",
        message = "undo requires existingData: Archive and no dryRun, because it moves the archived data back",
        reason = "FieldValueInvalid",
        fieldPath = ".undo")
@ValidationRule(
        value = "!has(self.backupBefore) || (has(oldSelf.backupBefore) && self.backupBefore == oldSelf.backupBefore)",
        message = "backupBefore cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".backupBefore")
@ValidationRule(
        value =
                "has(self.clients) == has(oldSelf.clients) && (!has(self.clients) || self.clients == oldSelf.clients) && has(self.pause) == has(oldSelf.pause) && (!has(self.pause) || self.pause == oldSelf.pause)",
        message = "clients and pause cannot be changed; create another EtcdRestore",
        reason = "FieldValueForbidden",
        fieldPath = ".clients")
public record EtcdRestoreSpec(
        @JsonPropertyDescription("The snapshot to restore. Cannot be changed.") @Required
        RestoreSource source,

        @JsonPropertyDescription("The etcd to restore into. Cannot be changed.") @Required
        RestoreTarget target,

        @JsonPropertyDescription(
                "How to handle existing data. Refuse stops before changing anything. Archive moves the data aside on its volume and keeps it until you delete it. Cannot be changed.")
        @Default("Refuse")
        ExistingData existingData,

        @JsonPropertyDescription(
                "With existingData: Archive, whether to move the old data back if the restored data fails to boot or to verify. Does not apply to a cancelled restore. Defaults to Automatic. The restored data is moved aside, never deleted. Cannot be changed.")
        @Nullable Rollback rollback,

        @JsonPropertyDescription(
                "How much to increase the revision, so that watchers never see it decrease. Cannot be changed.")
        @Default("{}")
        RevisionBump revisionBump,

        @JsonPropertyDescription(
                "Whether a snapshot of another cluster may be restored into this one. Cannot be changed.")
        @Default("Refuse")
        ForeignCluster foreignCluster,

        @JsonPropertyDescription(
                "Whether to prevent a member that loses its volume from bootstrapping an empty cluster after the restore. Cannot be changed.")
        @Default("Auto")
        GuardChoice bootstrapGuard,

        @JsonPropertyDescription(
                "Runs only the preflight checks and reports all obstacles; changes nothing. Cannot be changed.")
        @Default("false")
        Boolean dryRun,

        @JsonPropertyDescription("Stops the restore as soon as that is safe. Cannot be set back to false.")
        @Default("false")
        Boolean cancel,

        @JsonPropertyDescription("Time limit for the restore, from 1m to 24h. Cannot be changed. Example: 30m.")
        @Default("30m")
        @Size(min = 2, max = 32) @ValidationRule(
                value =
                        "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')",
                message = "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m",
                reason = "FieldValueInvalid")
        String timeout,

        @JsonPropertyDescription(
                "Moves the old data back, during the restore or after it has ended; see status.undo. The replaced data is moved aside, never deleted. Can be set back only after the request was refused.")
        @Nullable Boolean undo,

        @JsonPropertyDescription(
                "Deletes the directories in status.archives for good, while etcd keeps running. Only for a restore that has ended. Can be set back only after the request was refused or has failed.")
        @Nullable Boolean deleteArchives,

        @JsonPropertyDescription(
                "Whether to back up the etcd before its data is replaced; see status.backupBefore. Required and Preferred need the permission to back it up. From Kubernetes 1.36, it defaults to Preferred for an author who has that. Cannot be changed.")
        @Nullable BackupBefore backupBefore,

        @JsonPropertyDescription(
                "Workloads that are scaled to zero before etcd stops, and scaled back when the restore ends; see status.stopped. Needs config/clients, and the permission to scale them. Cannot be changed.")
        @Size(max = 8) List<RestoreClient> clients,

        @JsonPropertyDescription(
                "Owners that are paused meanwhile, because they would scale the clients up again. Needs config/clients, and the permission to patch them. Cannot be changed.")
        @Size(max = 2) List<PausedOwner> pause) {

    public EtcdRestoreSpec {
        clients = Absent.list(clients);
        pause = Absent.list(pause);
        existingData = Absent.or(existingData, ExistingData.REFUSE);
        revisionBump = Absent.or(revisionBump, new RevisionBump(RevisionBump.Mode.AUTO, null));
        foreignCluster = Absent.or(foreignCluster, ForeignCluster.REFUSE);
        bootstrapGuard = Absent.or(bootstrapGuard, GuardChoice.AUTO);
        dryRun = Absent.or(dryRun, false);
        cancel = Absent.or(cancel, false);
        timeout = Absent.or(timeout, "30m");
    }

    /** Creates a spec without {@code backupBefore}, {@code clients} and {@code pause}. */
    public EtcdRestoreSpec(
            RestoreSource source,
            RestoreTarget target,
            ExistingData existingData,
            @Nullable Rollback rollback,
            RevisionBump revisionBump,
            ForeignCluster foreignCluster,
            GuardChoice bootstrapGuard,
            Boolean dryRun,
            Boolean cancel,
            String timeout,
            @Nullable Boolean undo,
            @Nullable Boolean deleteArchives) {
        this(
                source,
                target,
                existingData,
                rollback,
                revisionBump,
                foreignCluster,
                bootstrapGuard,
                dryRun,
                cancel,
                timeout,
                undo,
                deleteArchives,
                null,
                List.of(),
                List.of());
    }

    /** Creates a spec without {@code undo} and {@code deleteArchives}. */
    public EtcdRestoreSpec(
            RestoreSource source,
            RestoreTarget target,
            ExistingData existingData,
            @Nullable Rollback rollback,
            RevisionBump revisionBump,
            ForeignCluster foreignCluster,
            GuardChoice bootstrapGuard,
            Boolean dryRun,
            Boolean cancel,
            String timeout) {
        this(
                source,
                target,
                existingData,
                rollback,
                revisionBump,
                foreignCluster,
                bootstrapGuard,
                dryRun,
                cancel,
                timeout,
                null,
                null);
    }
}
