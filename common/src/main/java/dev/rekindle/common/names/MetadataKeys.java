package dev.rekindle.common.names;

/** The labels, annotations and finalizers that several parts use. All of them are released. */
public final class MetadataKeys {
    /** On a namespace, with the value {@code enabled}: its etcds may be restored. */
    public static final String RESTORE_LABEL = "rekindle.dev/restore";

    /** On a schedule: the policy that manages it. */
    public static final String POLICY_LABEL = "rekindle.dev/policy";

    /** On a backup: the schedule that created it. */
    public static final String SCHEDULE_LABEL = "rekindle.dev/schedule";

    /** On a backup: the UID of its schedule, which distinguishes that from an earlier one with the same name. */
    public static final String SCHEDULE_UID_LABEL = "rekindle.dev/schedule-uid";

    /** On a backup that retention is deleting: its earlier deletion policy. */
    public static final String REMOVING_ANNOTATION = "rekindle.dev/retention-removes";

    /** On a backup, with the value {@code true}: it shows the intended state of its etcd, whatever came before. */
    public static final String ACCEPT_LABEL = "rekindle.dev/accept";

    /** Holds a backup until its work has stopped and its object is dealt with. */
    public static final String BACKUP_FINALIZER = "rekindle.dev/backup";

    /** Holds a restore until it has cleaned up. */
    public static final String RESTORE_FINALIZER = "rekindle.dev/restore";

    /** Holds an EtcdRestoreDrill until what its run has created is deleted. */
    public static final String DRILL_FINALIZER = "rekindle.dev/drill";

    /** Holds an etcd until its final backup is taken. */
    public static final String FINAL_BACKUP_FINALIZER = "rekindle.dev/final-backup";

    private MetadataKeys() {}
}
