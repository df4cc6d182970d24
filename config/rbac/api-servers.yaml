apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rekindle-api-servers
  namespace: default
  annotations:
    kubernetes.io/description: >-
      Lets the controller find the API servers.
rules:
# To ask each API server whether it injects the init container.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rekindle-api-servers
  namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rekindle-api-servers
subjects:
- kind: ServiceAccount
  name: rekindle-controller
  namespace: rekindle-system
