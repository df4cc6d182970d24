# Each alert has a firing and a quiet case. AlertsIT runs them with promtool. Cases that span days are in tests-of-days.yaml.
rule_files:
- rules.yaml
evaluation_interval: 1m
tests:
- name: EtcdBackupTooOld fires after two intervals
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupTooOld", alertstate="firing"}
    eval_time: 126m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupTooOld", alertstate="firing", severity="critical", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
- name: EtcdBackupTooOld is quiet before two intervals
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupTooOld", alertstate="firing"}
    eval_time: 119m
    exp_samples: []
- name: EtcdBackupTooOld is quiet while backups come
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '0+60x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupTooOld", alertstate="firing"}
    eval_time: 300m
    exp_samples: []
- name: EtcdBackupTooOld is quiet while suspended
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupTooOld", alertstate="firing"}
    eval_time: 300m
    exp_samples: []
- name: EtcdBackupTooOld is one alert while two controllers overlap
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod", pod="a"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="a"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="a"}', values: '0x600'}
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod", pod="b"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="b"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="b"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupTooOld", alertstate="firing"}
    eval_time: 300m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupTooOld", alertstate="firing", severity="critical", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
- name: EtcdBackupCopyTooOld fires for the store that gets no copies
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_last_copied_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", destination="tape"}', values: '0x600'}
  - {series: 'etcd_backup_last_copied_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", destination="minio"}', values: '0+60x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupCopyTooOld", alertstate="firing"}
    eval_time: 186m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupCopyTooOld", alertstate="firing", severity="warning", namespace="shop", schedule="nightly", cluster="prod", destination="tape"}', value: 1}
- name: EtcdBackupCopyTooOld is quiet before two intervals and an hour
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_last_copied_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", destination="tape"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupCopyTooOld", alertstate="firing"}
    eval_time: 179m
    exp_samples: []
- name: EtcdBackupCopyTooOld is quiet while suspended
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_last_copied_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", destination="tape"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupCopyTooOld", alertstate="firing"}
    eval_time: 300m
    exp_samples: []
- name: EtcdBackupNeverSucceeded fires where none is there
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNeverSucceeded", alertstate="firing"}
    eval_time: 80m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupNeverSucceeded", alertstate="firing", severity="warning", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
- name: EtcdBackupNeverSucceeded is quiet where an old one is there
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x600'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '3600x600'}
  - {series: 'etcd_backup_job_last_success_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x600'}
  - {series: 'etcd_backup_last_size_bytes{namespace="shop", schedule="nightly", cluster="prod"}', values: '1000x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNeverSucceeded", alertstate="firing"}
    eval_time: 80m
    exp_samples: []
- name: EtcdBackupFailing fires after the newest failed
  interval: 1m
  input_series:
  - {series: 'etcd_backup_job_last_execution_status{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x10 0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupFailing", alertstate="firing"}
    eval_time: 40m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupFailing", alertstate="firing", severity="warning", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
- name: EtcdBackupFailing is quiet where it completed
  interval: 1m
  input_series:
  - {series: 'etcd_backup_job_last_execution_status{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x10 1x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupFailing", alertstate="firing"}
    eval_time: 40m
    exp_samples: []
- name: EtcdBackupScheduleStalled fires
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_stalled{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x10 1x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupScheduleStalled", alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupScheduleStalled", alertstate="firing", severity="critical", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
- name: EtcdBackupScheduleStalled is quiet
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_stalled{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x10 0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupScheduleStalled", alertstate="firing"}
    eval_time: 20m
    exp_samples: []
- name: EtcdBackupMissed fires for an hour
  interval: 1m
  input_series:
  - {series: 'etcd_backup_last_missed_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod"}', values: '100x60 3600x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupMissed", alertstate="firing"}
    eval_time: 59m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupMissed", alertstate="firing"}
    eval_time: 90m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupMissed", alertstate="firing", severity="warning", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
  - expr: ALERTS{alertname="EtcdBackupMissed", alertstate="firing"}
    eval_time: 130m
    exp_samples: []
- name: EtcdBackupMissed fires where the controller was down, and another pod notices
  interval: 1m
  input_series:
  - {series: 'etcd_backup_last_missed_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="a"}', values: '0x60 stale'}
  - {series: 'etcd_backup_last_missed_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="b"}', values: '_x240 5000x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupMissed", alertstate="firing"}
    eval_time: 245m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupMissed", alertstate="firing", severity="warning", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
  - expr: ALERTS{alertname="EtcdBackupMissed", alertstate="firing"}
    eval_time: 310m
    exp_samples: []
- name: EtcdBackupMissed is quiet where it was long ago, and after a restart
  interval: 1m
  input_series:
  - {series: 'etcd_backup_last_missed_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="a"}', values: '100x60 stale'}
  - {series: 'etcd_backup_last_missed_timestamp_seconds{namespace="shop", schedule="nightly", cluster="prod", pod="b"}', values: '_x64 100x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupMissed", alertstate="firing"}
    eval_time: 70m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupMissed", alertstate="firing"}
    eval_time: 300m
    exp_samples: []
- name: EtcdBackupSourceHashMismatch fires at once
  interval: 1m
  input_series:
  - {series: 'etcd_backup_source_members_differing{namespace="shop", schedule="nightly", cluster="prod"}', values: '0x10 1x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupSourceHashMismatch", alertstate="firing"}
    eval_time: 11m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupSourceHashMismatch", alertstate="firing", severity="critical", namespace="shop", schedule="nightly", cluster="prod"}', value: 1}
- name: EtcdBackupSourceHashMismatch is quiet once they agree
  interval: 1m
  input_series:
  - {series: 'etcd_backup_source_members_differing{namespace="shop", schedule="nightly", cluster="prod"}', values: '1x10 0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupSourceHashMismatch", alertstate="firing"}
    eval_time: 12m
    exp_samples: []
- name: EtcdBackupSlowStream fires where one of ten is slow
  interval: 1m
  input_series:
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="stream", le="60"}', values: '0+9x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="stream", le="120"}', values: '0+10x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="stream", le="+Inf"}', values: '0+10x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="total", le="60"}', values: '0+0x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="total", le="+Inf"}', values: '0+9x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupSlowStream", alertstate="firing"}
    eval_time: 3h
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupSlowStream", alertstate="firing", severity="warning"}', value: 1}
- name: EtcdBackupSlowStream is quiet where one of a hundred is
  interval: 1m
  input_series:
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="stream", le="60"}', values: '0+99x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="stream", le="120"}', values: '0+100x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="stream", le="+Inf"}', values: '0+100x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="total", le="60"}', values: '0+0x600'}
  - {series: 'etcd_backup_job_duration_seconds_bucket{phase="total", le="+Inf"}', values: '0+9x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupSlowStream", alertstate="firing"}
    eval_time: 3h
    exp_samples: []
- name: EtcdBackupDestinationUnavailable fires
  interval: 1m
  input_series:
  - {series: 'etcd_backup_destination_available{destination="offsite"}', values: '1x10 0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupDestinationUnavailable", alertstate="firing"}
    eval_time: 30m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupDestinationUnavailable", alertstate="firing", severity="warning", destination="offsite"}', value: 1}
- name: EtcdBackupDestinationUnavailable is quiet where one trial failed
  interval: 1m
  input_series:
  - {series: 'etcd_backup_destination_available{destination="offsite"}', values: '1x10 0x5 1x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupDestinationUnavailable", alertstate="firing"}
    eval_time: 30m
    exp_samples: []
- name: EtcdBackupDiscoveryFailing fires where each look breaks off
  interval: 1m
  input_series:
  - {series: 'etcd_backup_destination_last_discovery_timestamp_seconds{destination="offsite"}', values: '100x600'}
  - {series: 'etcd_backup_destination_last_discovery_failure_timestamp_seconds{destination="offsite"}', values: '0x10 700+60x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupDiscoveryFailing", alertstate="firing"}
    eval_time: 30m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupDiscoveryFailing", alertstate="firing", severity="warning", destination="offsite"}', value: 1}
- name: EtcdBackupDiscoveryFailing fires where none ever came to its end, whichever pod says so
  interval: 1m
  input_series:
  - {series: 'etcd_backup_destination_last_discovery_timestamp_seconds{destination="offsite", pod="a"}', values: '100x30 stale'}
  - {series: 'etcd_backup_destination_last_discovery_failure_timestamp_seconds{destination="offsite", pod="a"}', values: '200+60x30 stale'}
  - {series: 'etcd_backup_destination_last_discovery_timestamp_seconds{destination="offsite", pod="b"}', values: '_x31 100x600'}
  - {series: 'etcd_backup_destination_last_discovery_failure_timestamp_seconds{destination="offsite", pod="b"}', values: '_x31 2100+60x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupDiscoveryFailing", alertstate="firing"}
    eval_time: 35m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupDiscoveryFailing", alertstate="firing", severity="warning", destination="offsite"}', value: 1}
- name: EtcdBackupDiscoveryFailing is quiet where one look broke off
  interval: 1m
  input_series:
  - {series: 'etcd_backup_destination_last_discovery_timestamp_seconds{destination="offsite"}', values: '100x15 1000x600'}
  - {series: 'etcd_backup_destination_last_discovery_failure_timestamp_seconds{destination="offsite"}', values: '0x10 700x5 0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupDiscoveryFailing", alertstate="firing"}
    eval_time: 30m
    exp_samples: []
- name: EtcdBackupPolicyNotReady fires where an etcd has no backup for long
  interval: 1m
  input_series:
  - {series: 'etcd_backup_policy_ready{policy="default"}', values: '1x10 0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupPolicyNotReady", alertstate="firing"}
    eval_time: 90m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupPolicyNotReady", alertstate="firing", severity="warning", policy="default"}', value: 1}
- name: EtcdBackupPolicyNotReady is quiet while first backups come
  interval: 1m
  input_series:
  - {series: 'etcd_backup_policy_ready{policy="default"}', values: '0x5 1x60 0x10 1x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupPolicyNotReady", alertstate="firing"}
    eval_time: 75m
    exp_samples: []
- name: EtcdRestoreFailed fires at once
  interval: 1m
  input_series:
  - {series: 'etcd_restore_last_status{namespace="shop", target="EtcdCluster/prod"}', values: '1x10 0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdRestoreFailed", alertstate="firing"}
    eval_time: 11m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdRestoreFailed", alertstate="firing", severity="critical", namespace="shop", target="EtcdCluster/prod"}', value: 1}
- name: EtcdRestoreFailed is quiet after one that completed
  interval: 1m
  input_series:
  - {series: 'etcd_restore_last_status{namespace="shop", target="EtcdCluster/prod"}', values: '0x10 1x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdRestoreFailed", alertstate="firing"}
    eval_time: 12m
    exp_samples: []
- name: EtcdRestoreStalled fires after half an hour
  interval: 1m
  input_series:
  - {series: 'etcd_restore_running_since_timestamp_seconds{namespace="shop", target="EtcdCluster/prod"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdRestoreStalled", alertstate="firing"}
    eval_time: 36m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdRestoreStalled", alertstate="firing", severity="critical", namespace="shop", target="EtcdCluster/prod"}', value: 1}
- name: EtcdRestoreStalled is quiet once it is over
  interval: 1m
  input_series:
  - {series: 'etcd_restore_running_since_timestamp_seconds{namespace="shop", target="EtcdCluster/prod"}', values: '0x32 stale'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdRestoreStalled", alertstate="firing"}
    eval_time: 40m
    exp_samples: []
- name: EtcdBackupOperatorDown fires where nothing is scraped
  interval: 1m
  input_series:
  - {series: 'up{job="other"}', values: '1x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 11m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing", severity="critical"}', value: 1}
- name: EtcdBackupOperatorDown fires where it goes away
  interval: 1m
  input_series:
  - {series: 'etcd_backup_operator_ready{pod="a"}', values: '1x30 stale'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="a"}', values: '0x30 stale'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 35m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 43m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing", severity="critical"}', value: 1}
- name: EtcdBackupOperatorDown fires where a new pod is never ready
  interval: 1m
  input_series:
  - {series: 'etcd_backup_operator_ready{pod="a"}', values: '1x20 stale'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="a"}', values: '0x20 stale'}
  - {series: 'etcd_backup_operator_ready{pod="b"}', values: '_x22 0x600'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="b"}', values: '_x22 1300x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 20m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 35m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing", severity="critical"}', value: 1}
- name: EtcdBackupOperatorDown fires where it is ready for a moment and begins again
  interval: 1m
  input_series:
  - {series: 'etcd_backup_operator_ready{pod="a"}', values: '1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _ 1 stale _ _ _'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="a"}', values: '0 stale _ _ _ 300 stale _ _ _ 600 stale _ _ _ 900 stale _ _ _ 1200 stale _ _ _ 1500 stale _ _ _ 1800 stale _ _ _ 2100 stale _ _ _ 2400 stale _ _ _ 2700 stale _ _ _ 3000 stale _ _ _ 3300 stale _ _ _ 3600 stale _ _ _ 3900 stale _ _ _ 4200 stale _ _ _ 4500 stale _ _ _ 4800 stale _ _ _ 5100 stale _ _ _ 5400 stale _ _ _ 5700 stale _ _ _'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing", severity="critical"}', value: 1}
- name: EtcdBackupOperatorDown fires where it begins each ten minutes and is ready between
  interval: 1m
  input_series:
  - {series: 'etcd_backup_operator_ready{pod="a"}', values: '1x600'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="a"}', values: '0x9 600x9 1200x9 1800x9 2400x9 3000x9 3600x9 4200x9 4800x9 5400x9 6000x9 6600x9 7200x9 7800x9 8400x9 9000x9 9600x9 10200x9 10800x9 11400x9'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 45m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 60m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing", severity="critical"}', value: 1}
- name: EtcdBackupOperatorDown is quiet while it is ready, from the first scrape on
  interval: 1m
  input_series:
  - {series: 'etcd_backup_operator_ready{pod="a"}', values: '1x600'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="a"}', values: '0x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 6m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 8m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 300m
    exp_samples: []
- name: EtcdBackupOperatorDown is quiet while one pod takes the place of another
  interval: 1m
  input_series:
  - {series: 'etcd_backup_operator_ready{pod="a"}', values: '1x60 stale'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="a"}', values: '0x60 stale'}
  - {series: 'etcd_backup_operator_ready{pod="b"}', values: '_x63 0 0 1x600'}
  - {series: 'etcd_backup_operator_start_timestamp_seconds{pod="b"}', values: '_x63 3780x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 66m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 70m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupOperatorDown", alertstate="firing"}
    eval_time: 75m
    exp_samples: []
- name: EtcdNodeBackupOverdue fires where a file grows old, whoever was to write it
  interval: 1m
  input_series:
  - {series: 'rekindle_keep_due_timestamp_seconds{instance="m1", store="file:///var/lib/rekindle/"}', values: '600x600'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupOverdue", alertstate="firing"}
    eval_time: 77m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdNodeBackupOverdue", alertstate="firing", severity="critical", instance="m1", store="file:///var/lib/rekindle/"}', value: 1}
- name: EtcdNodeBackupOverdue is quiet while backups come, and for an hour after one is due
  interval: 1m
  input_series:
  - {series: 'rekindle_keep_due_timestamp_seconds{instance="m1", store="file:///var/lib/rekindle/"}', values: '3600x60 7200x60 10800x60'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupOverdue", alertstate="firing"}
    eval_time: 180m
    exp_samples: []
- name: EtcdNodeBackupNotRunning fires where no pod runs
  interval: 1m
  input_series:
  - {series: 'kube_daemonset_status_number_available{namespace="rekindle-nodes", daemonset="rekindle-keep"}', values: '0x30'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupNotRunning", alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdNodeBackupNotRunning", alertstate="firing", severity="critical", namespace="rekindle-nodes"}', value: 1}
- name: EtcdNodeBackupNotRunning is quiet where pods come after some minutes
  interval: 1m
  input_series:
  - {series: 'kube_daemonset_status_number_available{namespace="rekindle-nodes", daemonset="rekindle-keep"}', values: '0x10 3x20'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupNotRunning", alertstate="firing"}
    eval_time: 20m
    exp_samples: []
- name: EtcdBackupAdmissionPolicyMissing fires at once
  interval: 1m
  input_series:
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-access"}', values: '1 1 0 0'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupAdmissionPolicyMissing", alertstate="firing"}
    eval_time: 2m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupAdmissionPolicyMissing", alertstate="firing", severity="critical", policy="restore-access"}', value: 1}
- name: EtcdBackupAdmissionPolicyMissing is quiet once the policy is back
  interval: 1m
  input_series:
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-access"}', values: '0 0 1 1'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupAdmissionPolicyMissing", alertstate="firing"}
    eval_time: 3m
    exp_samples: []
- name: EtcdBackupMutatingPoliciesMissing fires instead of the critical alert after an upgrade to 1.36
  interval: 1m
  input_series:
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-access"}', values: '1 1'}
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-injection"}', values: '0 0'}
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-injection-trial"}', values: '0 0'}
  - {series: 'etcd_backup_admission_policy_enforced{policy="bootstrap-guard"}', values: '0 0'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupMutatingPoliciesMissing", alertstate="firing"}
    eval_time: 1m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupMutatingPoliciesMissing", alertstate="firing", severity="warning"}', value: 1}
  - expr: ALERTS{alertname="EtcdBackupAdmissionPolicyMissing", alertstate="firing"}
    eval_time: 1m
    exp_samples: []
- name: EtcdBackupMutatingPoliciesMissing is quiet if one policy was deleted, which is critical
  interval: 1m
  input_series:
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-access"}', values: '1 1'}
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-injection"}', values: '1 1'}
  - {series: 'etcd_backup_admission_policy_enforced{policy="restore-injection-trial"}', values: '1 1'}
  - {series: 'etcd_backup_admission_policy_enforced{policy="bootstrap-guard"}', values: '0 0'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupMutatingPoliciesMissing", alertstate="firing"}
    eval_time: 1m
    exp_samples: []
  - expr: ALERTS{alertname="EtcdBackupAdmissionPolicyMissing", alertstate="firing"}
    eval_time: 1m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupAdmissionPolicyMissing", alertstate="firing", severity="critical", policy="bootstrap-guard"}', value: 1}
- name: EtcdBackupNamespaceDominates fires for the large one of two
  interval: 1m
  input_series:
  - {series: 'etcd_backup_namespace_stored_bytes{destination="d", namespace="a"}', values: '12000000000x40'}
  - {series: 'etcd_backup_namespace_stored_bytes{destination="d", namespace="b"}', values: '1000000000x40'}
  - {series: 'etcd_backup_stored_bytes{destination="d"}', values: '13000000000x40'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNamespaceDominates", alertstate="firing"}
    eval_time: 35m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupNamespaceDominates", alertstate="firing", severity="info", destination="d", namespace="a"}', value: 1}
- name: EtcdBackupNamespaceDominates is quiet for a namespace that is alone
  interval: 1m
  input_series:
  - {series: 'etcd_backup_namespace_stored_bytes{destination="d", namespace="a"}', values: '13000000000x40'}
  - {series: 'etcd_backup_stored_bytes{destination="d"}', values: '13000000000x40'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNamespaceDominates", alertstate="firing"}
    eval_time: 35m
    exp_samples: []
- name: EtcdNodeBackupSilent fires for that node alone
  interval: 1m
  input_series:
  - {series: 'etcd_backup_node_last_report_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0x200'}
  - {series: 'etcd_backup_node_last_report_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m2"}', values: '0+60x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupSilent", alertstate="firing"}
    eval_time: 17m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdNodeBackupSilent", alertstate="firing", severity="warning", namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', value: 1}
- name: EtcdNodeBackupSilent is quiet during a reboot
  interval: 1m
  input_series:
  - {series: 'etcd_backup_node_last_report_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupSilent", alertstate="firing"}
    eval_time: 14m
    exp_samples: []
- name: EtcdNodeBackupFailing fires for that node alone
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '1x200'}
  - {series: 'etcd_backup_node_problem{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '1x200'}
  - {series: 'etcd_backup_node_problem{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m2"}', values: '0x200'}
  - {series: 'etcd_backup_node_last_report_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0+60x200'}
  - {series: 'etcd_backup_node_last_report_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m2"}', values: '0+60x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupFailing", alertstate="firing"}
    eval_time: 16m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdNodeBackupFailing", alertstate="firing", severity="warning", namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', value: 1}
- name: EtcdNodeBackupFailing is quiet for a silent node
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '1x200'}
  - {series: 'etcd_backup_node_problem{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '1x200'}
  - {series: 'etcd_backup_node_last_report_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupFailing", alertstate="firing"}
    eval_time: 30m
    exp_samples: []
- name: EtcdNodeBackupFailing is quiet after a retry that works
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '1x200'}
  - {series: 'etcd_backup_node_problem{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '1x10 0x30'}
  - {series: 'etcd_backup_node_last_report_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0+60x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupFailing", alertstate="firing"}
    eval_time: 16m
    exp_samples: []
- name: EtcdNodeBackupTooOld fires for that node alone
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '1x200'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '3600x200'}
  - {series: 'etcd_backup_node_last_success_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0x200'}
  - {series: 'etcd_backup_node_last_success_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m2"}', values: '0+60x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupTooOld", alertstate="firing"}
    eval_time: 137m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdNodeBackupTooOld", alertstate="firing", severity="warning", namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', value: 1}
- name: EtcdNodeBackupTooOld is quiet before two intervals
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '1x200'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '3600x200'}
  - {series: 'etcd_backup_node_last_success_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupTooOld", alertstate="firing"}
    eval_time: 119m
    exp_samples: []
- name: EtcdNodeBackupTooOld is quiet while suspended
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '0x200'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '3600x200'}
  - {series: 'etcd_backup_node_last_success_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '0x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupTooOld", alertstate="firing"}
    eval_time: 137m
    exp_samples: []
- name: EtcdNodeBackupCopyTooOld fires for that node alone
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '1x200'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '3600x200'}
  - {series: 'etcd_backup_node_last_copied_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1", destination="offsite"}', values: '0x200'}
  - {series: 'etcd_backup_node_last_copied_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m2", destination="offsite"}', values: '0+60x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupCopyTooOld", alertstate="firing"}
    eval_time: 197m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdNodeBackupCopyTooOld", alertstate="firing", severity="warning", namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1", destination="offsite"}', value: 1}
- name: EtcdNodeBackupCopyTooOld is quiet within the hour of grace
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '1x200'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '3600x200'}
  - {series: 'etcd_backup_node_last_copied_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1", destination="offsite"}', values: '0x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupCopyTooOld", alertstate="firing"}
    eval_time: 179m
    exp_samples: []
- name: EtcdNodeBackupCopyTooOld is quiet while suspended
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '0x200'}
  - {series: 'etcd_backup_schedule_interval_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane"}', values: '3600x200'}
  - {series: 'etcd_backup_node_last_copied_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1", destination="offsite"}', values: '0x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupCopyTooOld", alertstate="firing"}
    eval_time: 197m
    exp_samples: []
- name: EtcdNodeBackupCertificatesExpiring fires for that node alone
  interval: 1m
  input_series:
  - {series: 'etcd_backup_node_certificate_expiry_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '2500000x200'}
  - {series: 'etcd_backup_node_certificate_expiry_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m2"}', values: '2700000x200'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupCertificatesExpiring", alertstate="firing"}
    eval_time: 16m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdNodeBackupCertificatesExpiring", alertstate="firing", severity="warning", namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', value: 1}
- name: EtcdNodeBackupCertificatesExpiring is quiet after a backup with renewed ones
  interval: 1m
  input_series:
  - {series: 'etcd_backup_node_certificate_expiry_timestamp_seconds{namespace="rekindle-nodes", schedule="control-plane", cluster="control-plane", node="m1"}', values: '2500000x20 31536000x20'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdNodeBackupCertificatesExpiring", alertstate="firing"}
    eval_time: 25m
    exp_samples: []
- name: EtcdBackupNotRecording fires without a recorder
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="team-a", schedule="hourly", cluster="prod"}', values: '1x15'}
  - {series: 'etcd_backup_continuous_recording{namespace="team-a", schedule="hourly", cluster="prod"}', values: '0x15'}
  - {series: 'etcd_backup_continuous_lag_seconds{namespace="team-a", schedule="hourly", cluster="prod"}', values: '0x15'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNotRecording", alertstate="firing"}
    eval_time: 12m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupNotRecording", alertstate="firing", severity="warning", namespace="team-a", schedule="hourly", cluster="prod"}', value: 1}
- name: EtcdBackupNotRecording fires when reports stop
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="team-a", schedule="hourly", cluster="prod"}', values: '1x15'}
  - {series: 'etcd_backup_continuous_recording{namespace="team-a", schedule="hourly", cluster="prod"}', values: '1x15'}
  - {series: 'etcd_backup_continuous_lag_seconds{namespace="team-a", schedule="hourly", cluster="prod"}', values: '360+60x15'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNotRecording", alertstate="firing"}
    eval_time: 12m
    exp_samples:
    - {labels: 'ALERTS{alertname="EtcdBackupNotRecording", alertstate="firing", severity="warning", namespace="team-a", schedule="hourly", cluster="prod"}', value: 1}
- name: EtcdBackupNotRecording is quiet after a short outage
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="team-a", schedule="hourly", cluster="prod"}', values: '1x15'}
  - {series: 'etcd_backup_continuous_recording{namespace="team-a", schedule="hourly", cluster="prod"}', values: '0x5 1x10'}
  - {series: 'etcd_backup_continuous_lag_seconds{namespace="team-a", schedule="hourly", cluster="prod"}', values: '0+60x5 4x10'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNotRecording", alertstate="firing"}
    eval_time: 12m
    exp_samples: []
- name: EtcdBackupNotRecording is quiet while suspended
  interval: 1m
  input_series:
  - {series: 'etcd_backup_schedule_enabled{namespace="team-a", schedule="hourly", cluster="prod"}', values: '0x15'}
  - {series: 'etcd_backup_continuous_recording{namespace="team-a", schedule="hourly", cluster="prod"}', values: '0x15'}
  - {series: 'etcd_backup_continuous_lag_seconds{namespace="team-a", schedule="hourly", cluster="prod"}', values: '360+60x15'}
  promql_expr_test:
  - expr: ALERTS{alertname="EtcdBackupNotRecording", alertstate="firing"}
    eval_time: 12m
    exp_samples: []
