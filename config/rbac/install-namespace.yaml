apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rekindle-controller
  namespace: rekindle-system
  annotations:
    kubernetes.io/description: >-
      What the controller may do in its own namespace, where the credentials of all destinations are.
rules:
# To read credentials and certificates of destinations by name.
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [get]
# To run the server of each destination on a volume.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, update]
- apiGroups: [""]
  resources: [services]
  verbs: [create, patch]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [create, patch]
# To run backups with execution: Job, to build the snapshot of a point in time, and to count the Jobs of each namespace.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, create, delete]
# To report why a Job or volume server does not start.
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rekindle-controller
  namespace: rekindle-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rekindle-controller
subjects:
- kind: ServiceAccount
  name: rekindle-controller
  namespace: rekindle-system
