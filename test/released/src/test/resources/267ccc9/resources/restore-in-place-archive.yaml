# Restores in place. The existing data is archived on its volume until you delete it. If the restored data does not start or fails verification, the restore
# rolls back, and keeps the failed data too.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: prod-after-accident
spec:
  source:
    latest:
      cluster: prod
      # The time of the accident. Later backups are ignored.
      before: "2026-11-27T03:00:00Z"
  target:
    etcdCluster:
      name: prod
      mode: Existing
  existingData: Archive
  rollback: Automatic
  timeout: 1h
