apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-enabled-namespace
  annotations:
    kubernetes.io/description: >-
      What a namespace grants the controller with config/namespace. It reads every Secret there by name. Admission policies narrow its
      writes, and only those of the controller: anybody else with this role can act as each ServiceAccount of the namespace.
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
# To check the size of members' volumes.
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
# To lock a target with an annotation, and before Kubernetes 1.36 to put the init container into its template.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, patch]
# To lock an EtcdCluster, and to create one for mode: Created.
- apiGroups: [operator.etcd.io]
  resources: [etcdclusters]
  verbs: [get, list, create, patch]
# Certificates and logins of etcds, by the names that resources give, and the tickets of restores, which are deleted when these end.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, update, delete]
