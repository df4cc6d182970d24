# Restores a full snapshot of etcd-druid with the delta snapshots after it. The destination must be writable: it holds the result during the restore.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: prod-from-druid
spec:
  source:
    object:
      destination:
        name: minio
      key: etcd-main/v2/Full-00000000-00079000-1795748400.gz
      manifest: Optional
      replayIncrements: true
  target:
    etcdCluster:
      name: prod
      mode: Existing
  existingData: Archive
  foreignCluster: Allow
