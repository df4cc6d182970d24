apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rekindle-controller
  annotations:
    kubernetes.io/description: >-
      What the controller may do everywhere. It includes no Secret and no pod.
rules:
# To reconcile its own resources.
- apiGroups: [rekindle.dev]
  resources: [etcdbackups, etcdbackupschedules, etcdrestores, etcdbackupdestinations]
  verbs: [get, list, watch]
- apiGroups: [rekindle.dev]
  resources: [etcdbackuppolicies]
  verbs: [list, watch]
# What schedules ask for, and what their retention or their failed history does not keep.
- apiGroups: [rekindle.dev]
  resources: [etcdbackups]
  verbs: [create, delete]
# Finalizers are written on the object itself, and so is the deletion policy of what retention removes; the rest of a spec never changes.
- apiGroups: [rekindle.dev]
  resources: [etcdbackups, etcdrestores]
  verbs: [patch]
# To report results.
- apiGroups: [rekindle.dev]
  resources: [etcdbackups/status, etcdbackupschedules/status, etcdrestores/status, etcdbackupdestinations/status, etcdbackuppolicies/status]
  verbs: [update]
# An order is written once and taken away; a guard follows the size of its cluster.
- apiGroups: [internal.rekindle.dev]
  resources: [restoreinjections]
  verbs: [get, list, create, delete]
- apiGroups: [internal.rekindle.dev]
  resources: [bootstrapguards]
  verbs: [get, list, watch, create, update, delete]
# News for people; read by nobody here.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
# Which namespaces a destination is for, and which are enabled.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
# Which namespaces have let it in, to show them their destinations. It sees no binding of another name.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  resourceNames: [rekindle-controller]
  verbs: [list]
# Whether what is needed is installed.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingadmissionpolicies, mutatingadmissionpolicybindings]
  verbs: [get]
# To notice admission policies that are missing or weakened, whatever they are called.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies, validatingadmissionpolicybindings, mutatingadmissionpolicies, mutatingadmissionpolicybindings]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rekindle-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rekindle-controller
subjects:
- kind: ServiceAccount
  name: rekindle-controller
  namespace: rekindle-system
