package dev.rekindle.controller.metrics;

import java.util.Arrays;
import java.util.List;

/**
 * The closed list of our own metrics; {@code docs/reference/metrics.md} is made from it. Names end in their base unit, counters in {@code _total}
 * (prometheus.io/docs/practices/naming). No label is the name of one run, an object's key or a pod, so that the number of series follows from what is
 * set up and not from what happens.
 */
public enum Metric {
    BUILD_INFO(
            "etcd_backup_operator_build_info",
            Type.GAUGE,
            Origin.PROCESS,
            "Always 1; the label says which version runs.",
            "version"),
    READY(
            "etcd_backup_operator_ready",
            Type.GAUGE,
            Origin.PROCESS,
            "1 while the controller hears of every change and acts on it, else 0; what /readyz says."),
    STARTED("etcd_backup_operator_start_timestamp_seconds", Type.GAUGE, Origin.PROCESS, "When this controller began."),

    ADMISSION_POLICY(
            "etcd_backup_admission_policy_enforced",
            Type.GAUGE,
            Origin.PROCESS,
            "1 if the admission policy is enforced, 0 if it is missing or weakened; checked every 15 s.",
            "policy"),

    SCHEDULE_ENABLED(
            "etcd_backup_schedule_enabled",
            Type.GAUGE,
            Origin.API,
            "0 while spec.suspend is true, else 1.",
            Of.SCHEDULE),
    SCHEDULE_STALLED(
            "etcd_backup_schedule_stalled",
            Type.GAUGE,
            Origin.API,
            "1 while nothing is taken until a person corrects the schedule, or lets it create EtcdBackups.",
            Of.SCHEDULE),
    SCHEDULE_INTERVAL(
            "etcd_backup_schedule_interval_seconds",
            Type.GAUGE,
            Origin.API,
            "The longest time between two runs that the timetable has, a weekend included; absent where it cannot be read.",
            Of.SCHEDULE),
    SCHEDULE_NEXT(
            "etcd_backup_schedule_next_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the next run is due; absent where none is.",
            Of.SCHEDULE),
    SCHEDULE_BACKUPS(
            "etcd_backup_schedule_backups",
            Type.GAUGE,
            Origin.API,
            "EtcdBackups of the schedule that are complete and there.",
            Of.SCHEDULE),
    SCHEDULE_ACTIVE(
            "etcd_backup_schedule_active",
            Type.GAUGE,
            Origin.API,
            "EtcdBackups of the schedule that wait or run.",
            Of.SCHEDULE),
    LAST_EXECUTION(
            "etcd_backup_job_last_execution_status",
            Type.GAUGE,
            Origin.API,
            "1 where the newest run that is over completed, 0 where it failed; absent before the first is over.",
            Of.SCHEDULE),
    LAST_SUCCESS(
            "etcd_backup_job_last_success_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the newest backup completed; when the schedule was created, where none has.",
            Of.SCHEDULE),
    LAST_VERIFIED(
            "etcd_backup_job_last_verified_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the newest backup that is there and was proved so far completed: object (size and checksum in the store, manifest read back), "
                    + "structure (digest, pages and references) or logical (hash of all rows); when the schedule was created, where none was.",
            "namespace",
            "schedule",
            "cluster",
            "level"),
    LAST_COPIED(
            "etcd_backup_last_copied_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the newest backup completed that is there and has a copy in this further destination; when the schedule was created, where none has.",
            "namespace",
            "schedule",
            "cluster",
            "destination"),
    LAST_SIZE(
            "etcd_backup_last_size_bytes",
            Type.GAUGE,
            Origin.API,
            "Size of the newest complete snapshot that is there, as etcd sent it.",
            Of.SCHEDULE),
    LAST_REVISION("etcd_backup_last_revision", Type.GAUGE, Origin.API, "Its revision.", Of.SCHEDULE),
    LAST_KEYS("etcd_backup_last_keys", Type.GAUGE, Origin.API, "Keys that can be read in it.", Of.SCHEDULE),
    LAST_DURATION(
            "etcd_backup_last_duration_seconds",
            Type.GAUGE,
            Origin.API,
            "How long it took, waiting for others included.",
            Of.SCHEDULE),
    MEMBERS_DIFFERING(
            "etcd_backup_source_members_differing",
            Type.GAUGE,
            Origin.API,
            "Members whose hash was not the snapshot's in the newest run that is over; 1 where it failed for that reason.",
            Of.SCHEDULE),
    MISSED(
            "etcd_backup_missed_intervals_total",
            Type.COUNTER,
            Origin.API,
            "How often none was taken although one was due, since the schedule was created. Most are noticed when a controller begins, which is no "
                    + "increase of its series.",
            Of.SCHEDULE),
    LAST_MISSED(
            "etcd_backup_last_missed_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the newest of them was due, which may be long before it is noticed; 0 where there is none.",
            Of.SCHEDULE),
    GC_DELETED(
            "etcd_backup_gc_deleted_total",
            Type.COUNTER,
            Origin.API,
            "Backups that retention has removed since the schedule was created.",
            Of.SCHEDULE),
    GC_BLOCKED(
            "etcd_backup_gc_blocked",
            Type.GAUGE,
            Origin.API,
            "Backups that nobody wants and that stay: retention holds them, or the store does not let them go.",
            Of.SCHEDULE),

    BACKUPS("etcd_backup_runs", Type.GAUGE, Origin.API, "EtcdBackups that there are, by status.phase.", "phase"),
    BACKUPS_ENDED(
            "etcd_backup_jobs_total",
            Type.COUNTER,
            Origin.PROCESS,
            "Runs that ended; those of no schedule have an empty label schedule.",
            "namespace",
            "schedule",
            "result"),
    ATTEMPTS_FAILED(
            "etcd_backup_failed_attempts_total",
            Type.COUNTER,
            Origin.PROCESS,
            "Attempts that failed, also where a later one succeeded.",
            "reason"),
    BACKUP_DURATION(
            "etcd_backup_job_duration_seconds",
            Type.HISTOGRAM,
            Origin.PROCESS,
            "How long the steps of completed backups took: queue, choice, stream, comparison, store (after the last byte) and total.",
            "phase"),

    OBJECTS(
            "etcd_backup_objects",
            Type.GAUGE,
            Origin.API,
            "Objects of complete EtcdBackups in the destination, copies among them; others that lie there are not counted.",
            Of.DESTINATION),
    STORED_BYTES("etcd_backup_stored_bytes", Type.GAUGE, Origin.API, "Their bytes, as stored.", Of.DESTINATION),
    NAMESPACE_BYTES(
            "etcd_backup_namespace_stored_bytes",
            Type.GAUGE,
            Origin.API,
            "Stored bytes of the EtcdBackups of one namespace.",
            "destination",
            "namespace"),
    OLDEST(
            "etcd_backup_oldest_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the oldest of them was complete; absent where there is none.",
            Of.DESTINATION),
    COPIES(
            "etcd_backup_copies",
            Type.GAUGE,
            Origin.API,
            "Copies of EtcdBackups that the destination has or is to have, by their phase.",
            "destination",
            "phase"),
    DESTINATION_AVAILABLE(
            "etcd_backup_destination_available",
            Type.GAUGE,
            Origin.API,
            "1 where the last trial of the destination found all that a backup needs, else 0; 0 before the first.",
            Of.DESTINATION),
    DESTINATION_CHECK(
            "etcd_backup_destination_check",
            Type.GAUGE,
            Origin.API,
            "What the last trial found of each thing: 1 good, 0.5 a warning, 0 bad; absent where the store does not tell.",
            "destination",
            "check"),
    DESTINATION_TRIED(
            "etcd_backup_destination_last_probe_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the destination was last tried; when it was created, where it never was.",
            Of.DESTINATION),
    DISCOVERY_WHOLE(
            "etcd_backup_destination_last_discovery_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When the destination was last looked through to the end; when it was created, where it never was; absent without spec.discovery.",
            Of.DESTINATION),
    DISCOVERY_FAILED(
            "etcd_backup_destination_last_discovery_failure_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When looking through it last broke off; 0 where the last time came to its end; absent without spec.discovery.",
            Of.DESTINATION),
    DESTINATION_SKEW(
            "etcd_backup_destination_clock_skew_seconds",
            Type.GAUGE,
            Origin.API,
            "By how much the store's clock is ahead of ours; absent where it is not known.",
            Of.DESTINATION),

    POLICY_READY(
            "etcd_backup_policy_ready",
            Type.GAUGE,
            Origin.API,
            "1 while every etcd that the policy has found has a verified backup, or is opted out; else 0.",
            "policy"),
    POLICY_ETCDS(
            "etcd_backup_policy_etcds",
            Type.GAUGE,
            Origin.API,
            "Etcds that the policy has found: backed-up, awaited (the first backup is not there yet), opted-out, or troubled.",
            "policy",
            "standing"),

    RESTORES("etcd_restore_runs", Type.GAUGE, Origin.API, "EtcdRestores that there are, by status.phase.", "phase"),
    RESTORES_ENDED(
            "etcd_restore_jobs_total",
            Type.COUNTER,
            Origin.PROCESS,
            "Restores that ended, dry runs left out.",
            "namespace",
            "result"),
    RESTORES_FAILED(
            "etcd_restore_failures_total",
            Type.COUNTER,
            Origin.PROCESS,
            "Restores that ended without success, dry runs left out.",
            "reason"),
    RESTORE_DURATION(
            "etcd_restore_duration_seconds",
            Type.HISTOGRAM,
            Origin.PROCESS,
            "How long the steps of completed restores took: preflight, injection, localize, boot, proof and total.",
            "phase"),
    RESTORE_STATUS(
            "etcd_restore_last_status",
            Type.GAUGE,
            Origin.API,
            "1 where the newest restore into this target that is over completed, 0 where it was refused, failed or was rolled back; dry runs and "
                    + "cancelled ones are left out.",
            Of.TARGET),
    RESTORE_TIME(
            "etcd_restore_last_completion_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "When that restore was over.",
            Of.TARGET),
    RESTORE_RUNNING(
            "etcd_restore_running_since_timestamp_seconds",
            Type.GAUGE,
            Origin.API,
            "Since when a restore holds the target; absent while none does.",
            Of.TARGET);

    /** As Prometheus has them. */
    public enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    /** Where a value comes from. */
    public enum Origin {
        /** Computed from the resources at each scrape: the same after a restart, and from every controller. */
        API,
        /** Of this process alone. What is counted is counted since it began, and every series that can be known begins at 0. */
        PROCESS
    }

    private final String text;
    private final Type type;
    private final Origin origin;
    private final String help;

    @SuppressWarnings("ImmutableEnumChecker") // made by Stream.toList, which nobody can change
    private final List<String> labels;

    Metric(String text, Type type, Origin origin, String help, String... labels) {
        this.text = text;
        this.type = type;
        this.origin = origin;
        this.help = help;
        this.labels = Arrays.stream(labels)
                .flatMap(label -> Arrays.stream(label.split(",")))
                .toList();
    }

    /** What kind of number it is. */
    public Type type() {
        return type;
    }

    /** Where it comes from. */
    public Origin origin() {
        return origin;
    }

    /** What it says, in one sentence. */
    public String help() {
        return help;
    }

    /** The names of its labels, in the order of a sample's values. */
    public List<String> labels() {
        return labels;
    }

    /** Its name, as scraped. */
    @Override
    public String toString() {
        return text;
    }

    /** The label sets that many share. */
    private static final class Of {
        static final String SCHEDULE = "namespace,schedule,cluster";
        static final String DESTINATION = "destination";
        static final String TARGET = "namespace,target";

        private Of() {}
    }
}
