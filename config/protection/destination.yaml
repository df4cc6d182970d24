# A volume of the default StorageClass. It is lost with the cluster, so move to a bucket later. The policy's retention decides what is kept.
# The annotations keep Argo CD and Flux from deleting the backups when these objects leave the manifests.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: etcd-backups
  namespace: rekindle-system
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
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
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  pvc:
    claimName: etcd-backups
  namespaces:
    from: All
