# One section a piece in docs/how-to/alerts.md. Tested by promtool: tests.yaml beside this file.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: rekindle
  namespace: rekindle-system
  labels:
    app.kubernetes.io/name: rekindle-controller
spec:
  groups:
  - name: rekindle
    rules:
    - alert: EtcdBackupTooOld
      expr: >-
        max by (namespace, schedule, cluster) (etcd_backup_schedule_enabled == 1 and (time() -
        etcd_backup_job_last_success_timestamp_seconds > 2 * etcd_backup_schedule_interval_seconds))
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: "No backup of {{ $labels.cluster }} for twice the interval of its schedule"
        description: >-
          EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} has had no complete backup for longer than two of its
          intervals: a loss of the etcd now would lose as much. Read its status.message and that of its newest EtcdBackup, and
          take one by hand.
        runbook: docs/how-to/alerts.md#etcdbackuptooold
    - alert: EtcdBackupCopyTooOld
      expr: >-
        min by (namespace, schedule, cluster, destination) (time() - etcd_backup_last_copied_timestamp_seconds) > on (namespace,
        schedule, cluster) group_left () (3600 + 2 * max by (namespace, schedule, cluster)
        (etcd_backup_schedule_interval_seconds)) and on (namespace, schedule, cluster) (max by (namespace, schedule, cluster)
        (etcd_backup_schedule_enabled) == 1)
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: "No backup of {{ $labels.cluster }} was copied to {{ $labels.destination }} for long"
        description: >-
          The newest backup of EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} that has a copy in
          {{ $labels.destination }} is older than two intervals and an hour: who loses the first store loses all since then. Read the
          condition Copied of its newest EtcdBackup.
        runbook: docs/how-to/alerts.md#etcdbackupcopytooold
    - alert: EtcdBackupNeverSucceeded
      expr: >-
        max by (namespace, schedule, cluster) (etcd_backup_schedule_enabled == 1 and (time() -
        etcd_backup_job_last_success_timestamp_seconds > etcd_backup_schedule_interval_seconds) unless
        etcd_backup_last_size_bytes)
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "There is no backup of {{ $labels.cluster }}"
        description: >-
          EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} has been there for longer than its interval, and no
          complete backup of it is there. Read status.lastFailure.
        runbook: docs/how-to/alerts.md#etcdbackupneversucceeded
    - alert: EtcdBackupFailing
      expr: >-
        min by (namespace, schedule, cluster) (etcd_backup_job_last_execution_status) == 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "The newest backup of {{ $labels.cluster }} failed"
        description: >-
          The newest run of EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} failed; the next one is tried at its
          time. Read status.lastFailure, whose reason stands in docs/reference/reasons.md with what to do.
        runbook: docs/how-to/alerts.md#etcdbackupfailing
    - alert: EtcdBackupScheduleStalled
      expr: >-
        max by (namespace, schedule, cluster) (etcd_backup_schedule_stalled) == 1
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: "The schedule {{ $labels.schedule }} takes no backups"
        description: >-
          EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} cannot be understood, or its EtcdBackups are refused.
          Read its status.message, and correct the schedule or grant what it names.
        runbook: docs/how-to/alerts.md#etcdbackupschedulestalled
    - alert: EtcdBackupMissed
      expr: >-
        max by (namespace, schedule, cluster) (etcd_backup_last_missed_timestamp_seconds) > max_over_time(max by (namespace,
        schedule, cluster) (etcd_backup_last_missed_timestamp_seconds)[7d:5m] offset 1h)
      labels:
        severity: warning
      annotations:
        summary: "A backup of {{ $labels.cluster }} was due and none was taken"
        description: >-
          EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} has passed over a run. Read status.lastMissed: the
          controller was down, or the run before took too long.
        runbook: docs/how-to/alerts.md#etcdbackupmissed
    - alert: EtcdBackupUnverified
      expr: >-
        time() - max by (namespace, schedule, cluster) (etcd_backup_job_last_verified_timestamp_seconds{level="logical"}) >
        clamp_min(2 * max by (namespace, schedule, cluster) (etcd_backup_schedule_interval_seconds), 7 * 86400) and max by
        (namespace, schedule, cluster) (etcd_backup_schedule_enabled) == 1
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: "No backup of {{ $labels.cluster }} was proved down to its rows for long"
        description: >-
          No backup of EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} of the last seven days and two intervals
          has a hash over all rows. Read status.verification of the newest EtcdBackup; where HashKv was skipped, the controller has too little
          memory for the database.
        runbook: docs/how-to/alerts.md#etcdbackupunverified
    - alert: EtcdBackupShrank
      expr: >-
        max by (namespace, schedule, cluster) (etcd_backup_last_size_bytes) < 0.5 * quantile_over_time(0.5, max by (namespace,
        schedule, cluster) (etcd_backup_last_size_bytes)[7d:5m]) or max by (namespace, schedule, cluster) (etcd_backup_last_keys)
        < 0.5 * quantile_over_time(0.5, max by (namespace, schedule, cluster) (etcd_backup_last_keys)[7d:5m])
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: "The newest backup of {{ $labels.cluster }} is less than half of what is usual"
        description: >-
          The newest backup of EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} has less than half the bytes or
          keys of the last seven days. If nobody has deleted or defragmented that much, or restored an older state, suspend its
          retention by dryRun: true, so that older backups stay, and look at the etcd.
        runbook: docs/how-to/alerts.md#etcdbackupshrank
    - alert: EtcdBackupSourceHashMismatch
      expr: >-
        max by (namespace, schedule, cluster) (etcd_backup_source_members_differing) > 0
      labels:
        severity: critical
      annotations:
        summary: "The members of {{ $labels.cluster }} hold different data"
        description: >-
          In the newest backup of EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} the members of one etcd do not
          agree: one of them is corrupt. Read status.source.members of that EtcdBackup, which names it, and replace that member.
        runbook: docs/how-to/alerts.md#etcdbackupsourcehashmismatch
    - alert: EtcdBackupGcBlocked
      expr: >-
        max by (namespace, schedule, cluster) (max_over_time(etcd_backup_gc_blocked[15m])) > 0
      for: 24h
      labels:
        severity: info
      annotations:
        summary: "Backups of {{ $labels.cluster }} that nobody wants do not go"
        description: >-
          For a day EtcdBackupSchedule {{ $labels.namespace }}/{{ $labels.schedule }} has held backups that its retention does not
          want. Read status.retention.decisions: a lock of the store runs out by itself, and what cannot be deleted names why.
        runbook: docs/how-to/alerts.md#etcdbackupgcblocked
    - alert: EtcdBackupSlowStream
      expr: >-
        histogram_quantile(0.95, sum by (le) (rate(etcd_backup_job_duration_seconds_bucket{phase="stream"}[1d]))) > 60
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: "Snapshots take more than a minute to stream"
        description: >-
          Of twenty snapshots of the last day one took longer than a minute from its first byte to its last. etcd keeps old pages
          for as long: look at the members' disks, at the network, and whether a slow store holds them up
          (REKINDLE_SPOOL_DIRECTORY).
        runbook: docs/how-to/alerts.md#etcdbackupslowstream
    - alert: EtcdBackupDestinationUnavailable
      expr: >-
        min by (destination) (etcd_backup_destination_available) == 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "Backups cannot be stored in {{ $labels.destination }}"
        description: >-
          The trial of EtcdBackupDestination {{ $labels.destination }} failed for fifteen minutes. Read its status.message and
          status.findings, which say what the store refuses.
        runbook: docs/how-to/alerts.md#etcdbackupdestinationunavailable
    - alert: EtcdBackupDiscoveryFailing
      expr: >-
        max by (destination) (etcd_backup_destination_last_discovery_failure_timestamp_seconds) > max by (destination)
        (etcd_backup_destination_last_discovery_timestamp_seconds)
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "{{ $labels.destination }} cannot be looked through for backups"
        description: >-
          EtcdBackupDestination {{ $labels.destination }} asks for discovery, and looking through it has broken off for fifteen
          minutes: backups that lie there get no EtcdBackup, and a restore of the latest may wait. Read status.discovery.message.
        runbook: docs/how-to/alerts.md#etcdbackupdiscoveryfailing
    - alert: EtcdBackupPolicyNotReady
      expr: >-
        min by (policy) (etcd_backup_policy_ready) == 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: "Not every etcd that {{ $labels.policy }} has found is backed up"
        description: >-
          For an hour EtcdBackupPolicy {{ $labels.policy }} has had etcds without a verified backup, or whose newest one failed.
          Read its status.message, and status.troubles, which names some of them with what to do.
        runbook: docs/how-to/alerts.md#etcdbackuppolicynotready
    - alert: EtcdRestoreFailed
      expr: >-
        min by (namespace, target) (etcd_restore_last_status) == 0
      labels:
        severity: critical
      annotations:
        summary: "The newest restore into {{ $labels.target }} did not complete"
        description: >-
          The newest EtcdRestore into {{ $labels.target }} of namespace {{ $labels.namespace }} was refused, failed or was rolled
          back. Read its status.message, which says in what state the target is and what to do.
        runbook: docs/how-to/alerts.md#etcdrestorefailed
    - alert: EtcdRestoreStalled
      expr: >-
        max by (namespace, target) (time() - etcd_restore_running_since_timestamp_seconds) > 1800
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: "A restore has held {{ $labels.target }} for more than half an hour"
        description: >-
          An EtcdRestore into {{ $labels.target }} of namespace {{ $labels.namespace }} began more than half an hour ago and holds
          its target. Read status.message and status.members: a pod that does not come is named there with why.
        runbook: docs/how-to/alerts.md#etcdrestorestalled
    - alert: EtcdBackupOperatorDown
      expr: >-
        avg_over_time((max(etcd_backup_operator_ready) or vector(0))[10m:30s]) < 0.5 or
        changes(max(etcd_backup_operator_start_timestamp_seconds)[1h:1m]) > 4
      for: 6m
      labels:
        severity: critical
      annotations:
        summary: "The controller of Rekindle is not there, not ready, or begins again and again"
        description: >-
          For most of ten minutes no controller was scraped that was ready, or it began five times within an hour. No schedule is
          followed and no restore goes on. Look at the Deployment rekindle-controller of rekindle-system; if it runs, at what
          Prometheus says of its target.
        runbook: docs/how-to/alerts.md#etcdbackupoperatordown
    - alert: EtcdBackupAdmissionPolicyMissing
      expr: >-
        min by (policy) (etcd_backup_admission_policy_enforced) == 0
      labels:
        severity: critical
      annotations:
        summary: "The admission policy {{ $labels.policy }} is missing or weakened"
        description: >-
          People may reach backups that are not theirs. Scheduled backups go on. The condition PoliciesEnforced of each
          EtcdBackupDestination says what is wrong, and has the command that brings the policy back.
        runbook: docs/how-to/alerts.md#etcdbackupadmissionpolicymissing
    - alert: EtcdBackupNamespaceDominates
      expr: >-
        max by (destination, namespace) (etcd_backup_namespace_stored_bytes > 10 * 2^30)
        > on (destination) group_left 0.8 * max by (destination) (etcd_backup_stored_bytes)
        and on (destination) count by (destination) (max by (destination, namespace) (etcd_backup_namespace_stored_bytes)) > 1
      for: 30m
      labels:
        severity: info
      annotations:
        summary: "Namespace {{ $labels.namespace }} takes most of destination {{ $labels.destination }}"
        description: >-
          One namespace has more than 10 GiB and four fifths of all backups in a shared destination. If that is a volume, its backups
          are refused first when space runs low. Shorten its retention, or give it a destination of its own.
        runbook: docs/how-to/alerts.md#etcdbackupnamespacedominates
    - alert: EtcdNodeBackupOverdue
      expr: >-
        max by (instance, store) (time() - rekindle_keep_due_timestamp_seconds) > 3600
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: "A backup on the node {{ $labels.instance }} is more than an hour late"
        description: >-
          The backup of etcd that the node {{ $labels.instance }} was to take into {{ $labels.store }} is missing. Read the log of
          the pod rekindle-keep there, or, where the API server does not answer, below /var/log/pods on the node.
        runbook: docs/how-to/alerts.md#etcdnodebackupoverdue
    - alert: EtcdNodeBackupNotRunning
      expr: >-
        max by (namespace) (kube_daemonset_status_number_available{daemonset="rekindle-keep"}) == 0
      for: 15m
      labels:
        severity: critical
      annotations:
        summary: "No node backs up the cluster's own etcd"
        description: >-
          The DaemonSet rekindle-keep in {{ $labels.namespace }} has no pod that runs. No node has the label that it selects, or its
          pods do not find the certificates: RKE2 and k3s each have an overlay of their own.
        runbook: docs/how-to/alerts.md#etcdnodebackupnotrunning
