# What a namespace grants that wants its etcds backed up and restored; it is bound there by config/namespace, and nowhere else.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-enabled-namespace
rules:
# Schedules take backups as the controller, which the policies ask for the same rights as a person (config/policy/access.yaml): only in namespaces that grant them.
- apiGroups: [rekindle.dev]
  resources: [etcdendpoints]
  verbs: [backup]
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [backup]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [backup]
# Members are found, and let start anew for a restore. Pods are created in a dry run, and to try the init container before a restore: a policy refuses anything else.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, create, delete]
# What the init container says, and the last words of an etcd that does not start.
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# Where an etcd's variables come from by reference (envFrom), read by name.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
# The list of the destinations that the namespace may use, written by server-side apply.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [rekindle-destinations]
  verbs: [create, patch]
# The lock is an annotation.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, patch]
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [get, list, create, patch]
# Certificates and logins of etcds, by the names that resources give, and the tickets of restores, which are deleted when these end.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, update, delete]
