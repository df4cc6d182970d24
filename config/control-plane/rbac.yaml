apiVersion: v1
kind: ServiceAccount
metadata:
  name: rekindle-node
  namespace: rekindle-nodes
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-node
  annotations:
    kubernetes.io/description: >-
      What the agents on the control-plane nodes may do everywhere.
rules:
# To know which nodes the schedule selects, and which are gone.
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
# To find the buckets for copies.
- apiGroups: [rekindle.dev]
  resources: [etcdbackupdestinations]
  verbs: [get]
# To write EtcdBackups. Admission checks an agent like any user.
- apiGroups: [rekindle.dev]
  resources: [controlplanes]
  verbs: [backup-control-plane]
# To follow no request while the admission policy that checks it is missing.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies, validatingadmissionpolicybindings, mutatingadmissionpolicies, mutatingadmissionpolicybindings]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rekindle-node
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rekindle-node
subjects:
- kind: ServiceAccount
  name: rekindle-node
  namespace: rekindle-nodes
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rekindle-node
  namespace: rekindle-nodes
  annotations:
    kubernetes.io/description: >-
      What the agents may do in rekindle-nodes.
rules:
# To mirror the node's disk, and to take requested backups.
- apiGroups: [rekindle.dev]
  resources: [etcdbackups]
  verbs: [get, list, watch, create, patch, delete]
# To follow the schedule.
- apiGroups: [rekindle.dev]
  resources: [etcdbackupschedules]
  verbs: [get, list, watch]
# To report results.
- apiGroups: [rekindle.dev]
  resources: [etcdbackups/status, etcdbackupschedules/status]
  verbs: [update]
# To read the key that signs copies.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
# To mount the node's files on OpenShift.
- apiGroups: [security.openshift.io]
  resources: [securitycontextconstraints]
  resourceNames: [privileged]
  verbs: [use]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rekindle-node
  namespace: rekindle-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rekindle-node
subjects:
- kind: ServiceAccount
  name: rekindle-node
  namespace: rekindle-nodes
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rekindle-node-stores
  namespace: rekindle-system
  annotations:
    kubernetes.io/description: >-
      What the agents may do in rekindle-system.
rules:
# To read credentials and certificates of destinations by name.
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rekindle-node-stores
  namespace: rekindle-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rekindle-node-stores
subjects:
- kind: ServiceAccount
  name: rekindle-node
  namespace: rekindle-nodes
