# Roles to bind. The verbs backup and restore are asked for when a resource is created (config/policy/access.yaml); they are on the very etcd, so that a
# Role with resourceNames can let somebody back up one and no other.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-viewer
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [rekindle.dev]
  resources: [etcdbackups, etcdbackupschedules, etcdrestores]
  verbs: [get, list, watch]
---
# May take backups of every etcd of the namespaces where it is bound, now and by schedules.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-backup
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [rekindle-destinations]
  verbs: [get]
- apiGroups: [rekindle.dev]
  resources: [etcdbackups, etcdbackupschedules]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [rekindle.dev]
  resources: [etcdendpoints]
  verbs: [backup]
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [backup]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [backup]
---
# May restore every backup of the namespaces where it is bound into every etcd there.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-restore
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [rekindle-destinations]
  verbs: [get]
- apiGroups: [rekindle.dev]
  resources: [etcdrestores]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [rekindle.dev]
  resources: [etcdbackups]
  verbs: [get, list, watch, restore]
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [restore]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [restore]
---
# May see all destinations: their buckets, endpoints and namespaces, and why one is not ready. To be bound cluster-wide; nobody has it by default.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-destination-viewer
rules:
- apiGroups: [rekindle.dev]
  resources: [etcdbackupdestinations]
  verbs: [get, list, watch]
---
# May say where backups live, and which etcds are backed up by themselves; and restore any object by its key. To be bound cluster-wide, to few.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-destination-administrator
rules:
- apiGroups: [rekindle.dev]
  resources: [etcdbackupdestinations]
  verbs: [get, list, watch, create, update, patch, delete, restore]
- apiGroups: [rekindle.dev]
  resources: [etcdbackuppolicies]
  verbs: [get, list, watch, create, update, patch, delete]
