# A directory on one node, for clusters without a StorageClass or bucket. Create the directory, and replace NODE with the node's kubernetes.io/hostname
# (docs/how-to/volumes.md). The backups are lost with the node, so keep a copy elsewhere.
apiVersion: v1
kind: PersistentVolume
metadata:
  name: node-backups
spec:
  capacity:
    storage: 20Gi
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: ""
  claimRef:
    namespace: rekindle-system
    name: node-backups
  local:
    path: /var/lib/etcd-backups
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values: [NODE]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: node-backups
  namespace: rekindle-system
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: ""
  resources:
    requests:
      storage: 20Gi
---
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupDestination
metadata:
  name: node
spec:
  pvc:
    claimName: node-backups
    tolerations:
    - key: node-role.kubernetes.io/control-plane
      operator: Exists
      effect: NoSchedule
  namespaces:
    from: All
