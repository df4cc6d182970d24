# Runs at 03:00 in Berlin, exactly once also when the clocks change. With dryRun, status.retention only reports what it would delete.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupSchedule
metadata:
  name: orders-nightly
spec:
  schedule: "0 3 * * *"
  timeZone: Europe/Berlin
  startingDeadline: 6h
  template:
    annotations:
      example.com/owner: team-a
    source:
      statefulSet:
        name: etcd
        container: etcd
      tls:
        secret:
          name: etcd-client-tls
    destination:
      name: minio
    timeout: 2h
  retention:
    keepLast: 7
    maxAge: 720h
    maxTotalSize: 100Gi
    dryRun: true
  failedHistoryLimit: 5
