# Adds and removes the finalizer in the same write as the annotation. So an annotated cluster is never unprotected, and removing the annotation unblocks
# deletion even without a controller.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: final-backup.rekindle.dev
spec:
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules:
    - apiGroups: [operator.etcd.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdclusters]
  matchConditions:
  # An object that is being deleted accepts no new finalizer.
  - name: annotation-and-finalizer-differ
    expression: >-
      'rekindle.dev/final-backup' in object.metadata.?annotations.orValue({})
      ? !('rekindle.dev/final-backup' in object.metadata.?finalizers.orValue([])) && !has(object.metadata.deletionTimestamp)
      : 'rekindle.dev/final-backup' in object.metadata.?finalizers.orValue([])
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{
          op: "add",
          path: "/metadata/finalizers",
          value: 'rekindle.dev/final-backup' in object.metadata.?annotations.orValue({})
            ? object.metadata.?finalizers.orValue([]) + ['rekindle.dev/final-backup']
            : object.metadata.finalizers.filter(f, f != 'rekindle.dev/final-backup')
        }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: final-backup.rekindle.dev
spec:
  policyName: final-backup.rekindle.dev
---
# The controller takes the backup, so the user who requests it needs the right to take it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: final-backup-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [operator.etcd.io]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdclusters]
  matchConditions:
  - name: asked-for-now
    expression: >-
      'rekindle.dev/final-backup' in object.metadata.?annotations.orValue({})
      && (oldObject == null
        || oldObject.metadata.?annotations['rekindle.dev/final-backup'].orValue('')
          != object.metadata.annotations['rekindle.dev/final-backup'])
  validations:
  - expression: >-
      authorizer.group('operator.etcd.io').resource('etcdclusters').namespace(request.namespace).name(object.metadata.name)
        .check('backup').allowed()
    messageExpression: >-
      'a snapshot shows everything that this etcd holds: ' + request.userInfo.username + ' needs the verb backup on etcdclusters.operator.etcd.io '
      + object.metadata.name + ' in namespace ' + request.namespace
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: final-backup-access.rekindle.dev
spec:
  policyName: final-backup-access.rekindle.dev
  validationActions: [Deny]
---
# Foreground deletion removes the members first, and leaves nothing to back up. So does an operator with EtcdMembers, which has this finalizer. There the
# controller keeps the name of a backup of the last ten minutes in an annotation.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: final-backup-order.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [operator.etcd.io]
      apiVersions: ["*"]
      operations: [DELETE]
      resources: [etcdclusters]
  matchConditions:
  - name: asks-for-a-final-backup
    expression: "'rekindle.dev/final-backup' in oldObject.metadata.?annotations.orValue({})"
  # Kubernetes itself would retry forever.
  - name: by-a-person
    expression: "!request.userInfo.username.startsWith('system:serviceaccount:kube-system:')"
  validations:
  - expression: "!has(request.options.propagationPolicy) || request.options.propagationPolicy != 'Foreground'"
    messageExpression: >-
      'EtcdCluster ' + request.name + ' needs a final backup, and --cascade=foreground deletes its members first; delete it without that'
    reason: Invalid
  - expression: >-
      !('operator.etcd.io/cluster-cleanup' in oldObject.metadata.?finalizers.orValue([]))
      || has(oldObject.metadata.deletionTimestamp) || 'rekindle.dev/final-backup-found' in oldObject.metadata.annotations
    messageExpression: >-
      'EtcdCluster ' + oldObject.metadata.name + ' needs a final backup, and its operator deletes the volumes at once; take one, and delete the cluster within ten minutes: '
      + 'kubectl rekindle backup etcdcluster/' + oldObject.metadata.name + ' --wait -n ' + request.namespace
    reason: Invalid
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: final-backup-order.rekindle.dev
spec:
  policyName: final-backup-order.rekindle.dev
  validationActions: [Deny]
