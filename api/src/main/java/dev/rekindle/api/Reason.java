package dev.rekindle.api;

import java.util.Arrays;
import java.util.Optional;

/**
 * All reason codes of conditions, obstacles, attempts and members. The codes are stable. {@code
 * docs/reference/reasons.md} is generated from this enum.
 */
public enum Reason {
    PENDING("Pending", Meaning.PROGRESS, "Not processed yet.", "Wait; if this persists, check the controller's log."),
    QUEUED("Queued", Meaning.PROGRESS, "Waiting in a queue; see status.queuePosition.", "Wait."),
    RUNNING("Running", Meaning.PROGRESS, "In progress; see status.progress.", "Wait."),
    RETRYING(
            "Retrying",
            Meaning.PROGRESS,
            "An attempt failed and will be retried.",
            "Check the last entry of status.attempts."),
    WAITING_FOR_TARGET("WaitingForTarget", Meaning.PROGRESS, "The target does not exist yet.", "Create it."),
    TARGET_BUSY("TargetBusy", Meaning.PROGRESS, "Another restore has locked the target.", "Wait for it, or cancel it."),
    WAITING_FOR_POLICY(
            "WaitingForPolicy",
            Meaning.PROGRESS,
            "The API server does not apply the injection yet.",
            "Wait; this takes up to 31 s after an API server restart."),
    WAITING_FOR_PODS("WaitingForPods", Meaning.PROGRESS, "The pods have not started yet.", "Check status.members."),
    DELETING(
            "Deleting",
            Meaning.PROGRESS,
            "The resource is being deleted, along with its stored object if deletionPolicy is Delete.",
            "Wait."),

    FIRST_BACKUPS_UNDER_WAY(
            "FirstBackupsUnderWay",
            Meaning.PROGRESS,
            "Some of the policy's etcd clusters are waiting for their first backup.",
            "Wait."),

    COMPLETED("Completed", Meaning.SUCCESS, "Completed and verified.", "Nothing."),
    DISCOVERED(
            "Discovered",
            Meaning.SUCCESS,
            "The backup was found in a store. Its details come from its manifest and have not been verified here.",
            "Nothing: a restore verifies it. To verify it earlier, set the annotation rekindle.dev/verify to a new value."),
    DRY_RUN_CLEAR(
            "DryRunClear",
            Meaning.SUCCESS,
            "The dry run passed all preflight checks.",
            "Create the restore without dryRun."),
    AVAILABLE("Available", Meaning.SUCCESS, "The destination passed its probe.", "Nothing."),
    RESTORED("Restored", Meaning.SUCCESS, "The member has the snapshot's data.", "Nothing."),
    STARTS_EMPTY("StartsEmpty", Meaning.SUCCESS, "The member starts without data and joins the others.", "Nothing."),
    ALREADY_DONE("AlreadyDone", Meaning.SUCCESS, "The member was already restored.", "Nothing."),

    SCHEDULED("Scheduled", Meaning.SUCCESS, "Backups run on schedule.", "Nothing."),
    SUSPENDED(
            "Suspended",
            Meaning.SUCCESS,
            "No backups are taken because spec.suspend is true.",
            "Set suspend: false to resume."),

    PROTECTED(
            "Protected",
            Meaning.SUCCESS,
            "Every etcd that the policy has found has a verified backup, or is opted out.",
            "Nothing."),

    NOTHING_FOUND(
            "NothingFound",
            Meaning.SUCCESS,
            "The policy has found no etcd yet, so it protects nothing. A new etcd is backed up immediately.",
            "Label your etcd StatefulSets, if any. No policy covers the cluster's own etcd: kubectl rekindle status shows whether its nodes back it up."),
    ETCD_CLUSTERS_NOT_SERVED(
            "EtcdClustersNotServed",
            Meaning.RETRIED,
            "The API server no longer serves EtcdClusters, but the policy has schedules for some. They keep running.",
            "Reinstall the CRD of etcd-operator. If you removed its clusters for good, delete their schedules."),
    ETCDS_IN_TROUBLE(
            "EtcdsInTrouble",
            Meaning.RETRIED,
            "Some of the policy's etcd clusters are not being backed up.",
            "Follow the instructions in status.troubles and status.unprotected."),
    PROTECTION_NOT_INSTALLED(
            "ProtectionNotInstalled",
            Meaning.RETRIED,
            "The controller has no permission to search for etcd clusters.",
            "Apply config/protection, or its role.yaml."),
    LAST_RUN_FAILED(
            "LastRunFailed",
            Meaning.RETRIED,
            "The schedule's latest backup failed; the next one runs as scheduled.",
            "Check status.lastFailure."),
    SOURCE_UNREACHABLE(
            "SourceUnreachable",
            Meaning.RETRIED,
            "No etcd member is reachable.",
            "Check its pods, its Service and NetworkPolicies."),
    NO_LEADER("NoLeader", Meaning.RETRIED, "The etcd has no quorum.", "Bring its members back, or restore a backup."),
    NO_READY_MEMBER(
            "NoReadyMember",
            Meaning.RETRIED,
            "Every member is a learner, lags behind or has an alarm.",
            "Fix a member; the message lists the problem of each."),
    STREAM_STALLED(
            "StreamStalled",
            Meaning.RETRIED,
            "The snapshot stream stalled.",
            "Check the member's disk and the network."),
    STREAM_TRUNCATED(
            "StreamTruncated",
            Meaning.RETRIED,
            "The snapshot was shorter than etcd had announced.",
            "Check any proxies in front of etcd."),
    STORE_UNAVAILABLE(
            "StoreUnavailable",
            Meaning.RETRIED,
            "The store is unreachable or returned an error.",
            "Check the destination's conditions."),
    STORE_FULL(
            "StoreFull",
            Meaning.RETRIED,
            "The store is full or has exceeded a quota.",
            "Delete old backups, or enlarge it."),
    SECRET_NOT_FOUND(
            "SecretNotFound",
            Meaning.RETRIED,
            "A referenced Secret does not exist or lacks a key.",
            "Create it; the message names the keys."),
    DESTINATION_NOT_READY(
            "DestinationNotReady",
            Meaning.RETRIED,
            "The destination's last probe failed.",
            "Check the destination's conditions."),
    NO_SPACE(
            "NoSpace",
            Meaning.RETRIED,
            "The volume does not have enough free space.",
            "Enlarge it; the message gives the required size."),
    DISK_FAILED("DiskFailed", Meaning.RETRIED, "Reading or writing the disk failed.", "Check the node's kernel log."),
    RESTORE_IN_PROGRESS(
            "RestoreInProgress",
            Meaning.RETRIED,
            "Another process is restoring into the same data directory.",
            "Wait for it."),
    SOURCE_NOT_FOUND(
            "SourceNotFound",
            Meaning.RETRIED,
            "The object did not exist when the pod requested it.",
            "Find out what deletes objects from the store."),
    SOURCE_EXPIRED(
            "SourceExpired", Meaning.RETRIED, "The pod's download URL has expired and is being renewed.", "Wait."),
    SOURCE_FORBIDDEN(
            "SourceForbidden",
            Meaning.RETRIED,
            "The store rejected the pod's download URL.",
            "Grant read access to the destination's credentials."),
    SOURCE_CHANGED(
            "SourceChanged",
            Meaning.RETRIED,
            "The object changed while it was read.",
            "Find out what writes to the store."),
    DOWNLOAD_FAILED(
            "DownloadFailed",
            Meaning.RETRIED,
            "The download kept failing until its deadline.",
            "Check the network between the pod and the store."),
    INTERRUPTED(
            "Interrupted", Meaning.RETRIED, "The operation was interrupted; no partial result is visible.", "Wait."),
    CUT_OFF(
            "CutOff",
            Meaning.RETRIED,
            "The process that ran an attempt died, for example because it was killed. The next attempt checks what it stored.",
            "Wait. If this recurs, find out why the pod in rekindle-system exited: kubectl describe pod."),
    INTERNAL("Internal", Meaning.RETRIED, "An internal error in Rekindle.", "Report it with the controller's log."),
    IMAGE_PULL_FAILED("ImagePullFailed", Meaning.RETRIED, "A pod's image cannot be pulled.", "Check the pod's events."),
    POD_UNSCHEDULABLE("PodUnschedulable", Meaning.RETRIED, "A pod cannot be scheduled.", "Check the pod's events."),
    VOLUME_NOT_BOUND(
            "VolumeNotBound",
            Meaning.RETRIED,
            "A pod's volume is not bound.",
            "Check the PersistentVolumeClaim's events."),
    CRASH_LOOP("CrashLoop", Meaning.RETRIED, "etcd crashes repeatedly.", "Check its last log lines in the message."),

    SOURCE_NOT_PERMITTED(
            "SourceNotPermitted",
            Meaning.FAILURE,
            "etcd rejected the credentials or the certificate.",
            "Use a user with etcd's root role."),
    SOURCE_TLS_FAILED(
            "SourceTlsFailed",
            Meaning.FAILURE,
            "The TLS handshake with etcd failed.",
            "Provide the correct ca.crt, tls.crt and tls.key; the message names the wrong one."),
    SOURCE_HASH_MISMATCH(
            "SourceHashMismatch",
            Meaning.FAILURE,
            "The member that was read differs from the others.",
            "Replace the member that the message names."),
    SOURCE_CORRUPT(
            "SourceCorrupt",
            Meaning.FAILURE,
            "etcd has raised the CORRUPT alarm.",
            "Replace the member, or restore a backup."),
    DESTINATION_NOT_FOUND(
            "DestinationNotFound",
            Meaning.FAILURE,
            "The destination does not exist.",
            "Create it, or use another one."),
    DESTINATION_NOT_PERMITTED(
            "DestinationNotPermitted",
            Meaning.FAILURE,
            "This namespace may not use the destination.",
            "Ask the destination's administrator for access."),
    BUCKET_NOT_FOUND(
            "BucketNotFound",
            Meaning.FAILURE,
            "The bucket or volume does not exist.",
            "Create it, or correct its name."),
    STORE_DENIED(
            "StoreDenied",
            Meaning.FAILURE,
            "The store rejected the credentials or denied the operation.",
            "Grant the permissions listed in docs/how-to/stores.md."),
    STORE_UNSUITABLE(
            "StoreUnsuitable",
            Meaning.FAILURE,
            "The store lacks a required feature, such as create-only writes.",
            "Change createOnly or checksums, or use another store."),
    ADDRESS_REFUSED(
            "AddressRefused",
            Meaning.FAILURE,
            "The controller may not connect to the address of the store or of etcd.",
            "Use another endpoint, or allow private networks."),
    KEY_TAKEN(
            "KeyTaken",
            Meaning.FAILURE,
            "Another object already exists at the key; it was not changed.",
            "Use another name."),
    CHECKSUM_MISMATCH(
            "ChecksumMismatch",
            Meaning.FAILURE,
            "The stored bytes differ from the uploaded bytes.",
            "Check the store; nothing was published."),
    ENCRYPTION_KEY_UNAVAILABLE(
            "EncryptionKeyUnavailable",
            Meaning.FAILURE,
            "An encryption or decryption key is missing.",
            "Set privateKeySecret in the destination."),
    SIGNATURE_INVALID(
            "SignatureInvalid",
            Meaning.FAILURE,
            "The manifest is not signed by a trusted key.",
            "Do not restore it until you know why."),
    BACKUP_NOT_FOUND(
            "BackupNotFound",
            Meaning.FAILURE,
            "The backup does not exist or has not completed.",
            "Choose another; kubectl get etcdbackups.rekindle.dev lists them."),
    OBJECT_NOT_FOUND(
            "ObjectNotFound",
            Meaning.FAILURE,
            "The object or its requested version does not exist.",
            "Choose another; rekindle list shows them."),
    MANIFEST_NOT_FOUND(
            "ManifestNotFound",
            Meaning.FAILURE,
            "The object has no manifest.",
            "Set manifest: Optional if another tool took the snapshot."),
    OBJECT_CHANGED(
            "ObjectChanged",
            Meaning.FAILURE,
            "The object is not the one that the manifest or the resource describes.",
            "Do not restore it until you know why."),
    SNAPSHOT_CORRUPT(
            "SnapshotCorrupt", Meaning.FAILURE, "The data is not a valid etcd snapshot.", "Restore another backup."),
    SIZE_MISMATCH(
            "SizeMismatch",
            Meaning.FAILURE,
            "The snapshot's size differs from the recorded one.",
            "Restore another backup."),
    DIGEST_MISMATCH(
            "DigestMismatch",
            Meaning.FAILURE,
            "The snapshot's SHA-256 differs from the recorded one.",
            "Restore another backup."),
    DECRYPTION_FAILED(
            "DecryptionFailed",
            Meaning.FAILURE,
            "The object cannot be decrypted.",
            "Use the key of one of its recipients; if that fails, the object is damaged."),
    DECOMPRESSION_FAILED(
            "DecompressionFailed", Meaning.FAILURE, "The object cannot be decompressed.", "Restore another backup."),
    REVISION_MISMATCH(
            "RevisionMismatch",
            Meaning.FAILURE,
            "The snapshot's revision differs from the recorded one.",
            "Restore another backup."),
    HASH_KV_MISMATCH(
            "HashKvMismatch",
            Meaning.FAILURE,
            "The snapshot's HashKV differs from the recorded one.",
            "Restore another backup."),
    FOREIGN_CLUSTER(
            "ForeignCluster",
            Meaning.FAILURE,
            "The snapshot belongs to a different cluster than the target.",
            "Choose another backup, or set foreignCluster: Allow."),
    EMPTY_KEYSPACE(
            "EmptyKeyspace",
            Meaning.FAILURE,
            "The snapshot comes from an etcd to which no key was ever written.",
            "Restore another backup."),
    TARGET_NOT_FOUND(
            "TargetNotFound",
            Meaning.FAILURE,
            "The target does not exist.",
            "Create it, or use mode: Awaited or Created."),
    TARGET_NOT_EMPTY(
            "TargetNotEmpty",
            Meaning.FAILURE,
            "The target already contains data.",
            "Set existingData: Archive to move it aside."),
    TARGET_IN_USE("TargetInUse", Meaning.FAILURE, "An etcd process is using the data directory.", "Stop it."),
    TARGET_UNKNOWN(
            "TargetUnknown",
            Meaning.FAILURE,
            "The etcd configuration or the owner cannot be determined from the pods.",
            "Set target.owner and target.roles."),
    TARGET_CHANGED(
            "TargetChanged",
            Meaning.FAILURE,
            "The target was deleted or recreated during the restore.",
            "Create another EtcdRestore."),
    NAMESPACE_NOT_ENABLED(
            "NamespaceNotEnabled",
            Meaning.FAILURE,
            "The namespace has not granted Rekindle access, or lacks the label that enables injection.",
            "Run the command in the message."),
    POLICY_MISSING(
            "PolicyMissing",
            Meaning.FAILURE,
            "An admission policy that this resource needs is missing or not enforced.",
            "Install config/policy; before Kubernetes 1.36 only plain StatefulSets can be restored."),
    TEMPLATE_UNFIT(
            "TemplateUnfit",
            Meaning.FAILURE,
            "The API server cannot inject the init container, and adding it to the StatefulSet's template would not work.",
            "Follow the message, or restore on Kubernetes 1.36 or later."),
    NO_USER("NoUser", Meaning.FAILURE, "The pods set runAsNonRoot but no user.", "Set runAsUser."),
    VOLUME_SURVIVES(
            "VolumeSurvives",
            Meaning.FAILURE,
            "A volume of an earlier cluster with this name still exists.",
            "Delete it, or set existingData: Archive."),
    VERSION_TOO_NEW(
            "VersionTooNew", Meaning.FAILURE, "The target's etcd is older than the snapshot.", "Use a newer etcd."),
    LOGIN_NEEDED(
            "LoginNeeded",
            Meaning.FAILURE,
            "Authentication is enabled in the snapshot.",
            "Set target.auth to a Secret with credentials."),
    READ_ONLY_VOLUME("ReadOnlyVolume", Meaning.FAILURE, "The volume is mounted read-only.", "Mount it writable."),
    PERMISSION_DENIED(
            "PermissionDenied",
            Meaning.FAILURE,
            "The operating system denied access to the data directory.",
            "Check runAsUser and fsGroup."),
    POD_SLIPPED_THROUGH(
            "PodSlippedThrough",
            Meaning.FAILURE,
            "A pod was repeatedly created with a missing or altered restore init container.",
            "Check other admission webhooks and policies."),
    BOOT_FAILED(
            "BootFailed",
            Meaning.FAILURE,
            "etcd does not start on the restored data, or its pods do not become ready.",
            "Check its last log lines or the probe's output in the message."),
    WRITE_PROBE_FAILED(
            "WriteProbeFailed", Meaning.FAILURE, "The restored etcd failed to grant a lease.", "Check its alarms."),
    PROOF_FAILED(
            "ProofFailed",
            Meaning.FAILURE,
            "The restored etcd's hash differs from the snapshot's.",
            "Do not use the cluster; report a bug."),
    ROLLED_BACK(
            "RolledBack",
            Meaning.FAILURE,
            "The restore failed or was undone, and the old data was moved back.",
            "See the message for the cause. The restored data stays on the volume until you delete it."),
    CANCELLED("Cancelled", Meaning.FAILURE, "Cancelled by the user.", "Nothing."),
    DEADLINE_EXCEEDED(
            "DeadlineExceeded",
            Meaning.FAILURE,
            "The operation exceeded spec.timeout.",
            "Check the attempts, or increase the timeout."),
    JOB_FAILED(
            "JobFailed",
            Meaning.RETRIED,
            "An attempt's Job was rejected, or its pod exited before the attempt finished.",
            "See the message; the pod is kept for the destination's spec.jobs.ttlAfterFinished."),
    ATTEMPTS_EXHAUSTED("AttemptsExhausted", Meaning.FAILURE, "All attempts failed.", "Check status.attempts."),
    SCHEDULE_INVALID(
            "ScheduleInvalid",
            Meaning.FAILURE,
            "The cron expression or time zone is invalid, or the expression never matches.",
            "Correct it; see the message for details."),
    BACKUP_REFUSED(
            "BackupRefused",
            Meaning.RETRIED,
            "The API server rejects the schedule's EtcdBackups.",
            "Apply config/namespace in this namespace, or correct the template; see the message."),
    BAD_REQUEST(
            "BadRequest",
            Meaning.FAILURE,
            "The resource's spec is invalid.",
            "See the message, and create a corrected resource.");

    /** The category of a reason. */
    public enum Meaning {
        /** In progress. */
        PROGRESS,
        /** Succeeded. */
        SUCCESS,
        /** Possibly transient; retried until attempts or time run out. */
        RETRIED,
        /** Needs user action. */
        FAILURE
    }

    private final String text;
    private final Meaning meaning;
    private final String description;
    private final String remedy;

    Reason(String text, Meaning meaning, String description, String remedy) {
        this.text = text;
        this.meaning = meaning;
        this.description = description;
        this.remedy = remedy;
    }

    /** Parses a reason code. Returns empty for codes of later versions. */
    public static Optional<Reason> of(String text) {
        return Arrays.stream(values())
                .filter(reason -> reason.toString().equals(text))
                .findFirst();
    }

    /** Returns the category. */
    public Meaning meaning() {
        return meaning;
    }

    /** Returns a short description. */
    public String description() {
        return description;
    }

    /** Returns what the user should do. */
    public String remedy() {
        return remedy;
    }

    /** Returns the stable code, in CamelCase. */
    @Override
    public String toString() {
        return text;
    }
}
