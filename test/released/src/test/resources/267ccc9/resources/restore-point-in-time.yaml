# Restores the second before an accident from the changes that schedule-continuous.yaml records. A Job builds the snapshot before any pod stops.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: prod-to-the-second
spec:
  source:
    pointInTime:
      cluster: prod
      # Or a revision. Without either, the last recorded change.
      time: "2026-11-27T03:15:59Z"
  target:
    etcdCluster:
      name: prod
      mode: Existing
  existingData: Archive
