apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-clients
  annotations:
    kubernetes.io/description: >-
      Lets the controller stop the clients of a restored etcd. Admission policies allow it only to scale to zero and back, in namespaces
      with the label for restores, and to set one pause field of each owner. The author of the restore needs the same rights.
rules:
# To scale clients to zero, and back.
- apiGroups: [apps]
  resources: [deployments/scale, statefulsets/scale]
  verbs: [get, update]
# To pause the owners that would scale them up again.
- apiGroups: [kubermatic.k8c.io]
  resources: [clusters]
  verbs: [get, patch]
- apiGroups: [hypershift.openshift.io]
  resources: [hostedclusters]
  verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rekindle-clients
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rekindle-clients
subjects:
- kind: ServiceAccount
  name: rekindle-controller
  namespace: rekindle-system
