apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-final-backup
  annotations:
    kubernetes.io/description: >-
      Lets the controller take a final backup of EtcdClusters that ask for one.
rules:
# To see which EtcdClusters are being deleted, and to remove the finalizer.
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rekindle-final-backup
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rekindle-final-backup
subjects:
- kind: ServiceAccount
  name: rekindle-controller
  namespace: rekindle-system
