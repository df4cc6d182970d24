apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-protection
  annotations:
    kubernetes.io/description: >-
      Lets the controller find etcds and bind rekindle-enabled-namespace to itself in any namespace but rekindle-nodes, kube-system too. So whoever has its
      account can read every Secret there by name, and use the credentials in it.
rules:
# To find etcds.
- apiGroups: [apps]
  resources: [statefulsets, deployments]
  verbs: [list]
# To find EtcdClusters.
- apiGroups: [operator.etcd.io, etcd-operator.cozystack.io]
  resources: [etcdclusters]
  verbs: [list]
# To give each etcd a schedule.
- apiGroups: [rekindle.dev]
  resources: [etcdbackupschedules]
  verbs: [create, update]
# To let itself into a namespace that has an etcd.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [create]
# The only role that it may bind.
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
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rekindle-protection
  namespace: kube-system
  annotations:
    kubernetes.io/description: >-
      Lets the controller see the static pods of the control plane.
rules:
# To say that the cluster's own etcd needs config/control-plane.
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
