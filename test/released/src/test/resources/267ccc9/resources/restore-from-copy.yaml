# Restores from a copy, for when the primary store is unavailable.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: prod-from-copy
spec:
  source:
    backup:
      name: prod-twice
      from: minio
  target:
    etcdCluster:
      name: prod
      mode: Existing
  existingData: Archive
