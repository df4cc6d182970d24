# A volume of the default StorageClass. It is lost with the cluster, so move to a bucket later. The policy's retention decides what is kept.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-backups
  namespace: rekindle-system
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 20Gi
---
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupDestination
metadata:
  name: default
spec:
  pvc:
    claimName: etcd-backups
  namespaces:
    from: All
