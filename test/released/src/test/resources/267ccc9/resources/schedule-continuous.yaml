# Takes a full backup every six hours and records every change in between, so that any second of the last two days can be restored.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupSchedule
metadata:
  name: prod-continuous
spec:
  schedule: "7 */6 * * *"
  continuous:
    window: 2d
  template:
    source:
      etcdCluster:
        name: prod
    destination:
      name: minio
  retention:
    keepDaily: 14
