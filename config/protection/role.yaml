# To find etcds everywhere, and to let itself into the namespaces that have one, as config/namespace does by hand. With this the controller could let itself into
# any namespace, and read Secrets there by name; it does so where it gives an etcd a schedule, and nowhere else (docs/decisions/0021).
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-protection
rules:
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [list]
# Those of cozystack only to name them as unprotected.
- apiGroups: [operator.etcd.io, etcd-operator.cozystack.io]
  resources: [etcdclusters]
  verbs: [list]
- apiGroups: [rekindle.dev]
  resources: [etcdbackupschedules]
  verbs: [create, update]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [create]
# The one role that it may give away.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: [rekindle-enabled-namespace]
  verbs: [bind]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rekindle-protection
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rekindle-protection
subjects:
- kind: ServiceAccount
  name: rekindle-controller
  namespace: rekindle-system
---
# To say, where it has found nothing, that the cluster's own etcd runs in static pods, which config/static-pods backs up. Nothing else needs it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rekindle-protection
  namespace: kube-system
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rekindle-protection
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rekindle-protection
subjects:
- kind: ServiceAccount
  name: rekindle-controller
  namespace: rekindle-system
