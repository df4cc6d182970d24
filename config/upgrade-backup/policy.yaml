# A validating policy must pass for every EtcdBackup, but one recent backup is enough (docs/decisions/0024). So a mutating policy records a suitable backup in
# an annotation, and a validating policy requires that annotation for this write.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: upgrade-backup-search.rekindle.dev
spec:
  paramKind:
    apiVersion: rekindle.dev/v1alpha1
    kind: EtcdBackup
  # If this policy fails, only annotated clusters are rejected.
  failurePolicy: Ignore
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules:
    - apiGroups: [operator.etcd.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [etcdclusters]
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [statefulsets]
  matchConditions:
  - name: asks-and-changes-its-version
    expression: >-
      'rekindle.dev/upgrade-backup' in object.metadata.?annotations.orValue({})
      && (request.kind.kind == 'EtcdCluster' ? dyn(object.spec).version != dyn(oldObject.spec).version
        : dyn(object.spec).template.spec.containers.exists(c, (c.name == 'etcd' || c.image.matches('etcd[^/]*$'))
            && dyn(oldObject.spec).template.spec.containers.exists(old, old.name == c.name && old.image != c.image)))
  # Excludes backups of an earlier cluster with the same name.
  - name: backup-is-of-this-cluster
    expression: >-
      (request.kind.kind == 'EtcdCluster' ? params.spec.source.?etcdCluster.?name : params.spec.source.?statefulSet.?name).orValue('') == object.metadata.name
      && !('rekindle.dev/before-restore' in params.metadata.?labels.orValue({}))
      && timestamp(params.metadata.creationTimestamp) >= timestamp(object.metadata.creationTimestamp)
  - name: backup-is-complete
    expression: params.?status.?phase.orValue('') == 'Completed'
  # CEL has no clock, but the API server sets the time in managedFields before admission.
  - name: backup-is-of-the-last-hour
    expression: >-
      object.metadata.?managedFields.orValue([]).size() > 0
      && object.metadata.managedFields.all(m,
           !has(m.time) || timestamp(m.time) - timestamp(params.status.completionTime) < duration('1h'))
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{
          op: "add",
          path: "/metadata/annotations/" + jsonpatch.escapeKey("rekindle.dev/upgrade-backup-found"),
          value: params.metadata.name + "@" + oldObject.metadata.resourceVersion
        }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: upgrade-backup-search.rekindle.dev
spec:
  policyName: upgrade-backup-search.rekindle.dev
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: upgrade-backup.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [operator.etcd.io]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [etcdclusters]
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [statefulsets]
  matchConditions:
  - name: asks-and-changes-its-version
    expression: >-
      'rekindle.dev/upgrade-backup' in object.metadata.?annotations.orValue({})
      && (request.kind.kind == 'EtcdCluster' ? dyn(object.spec).version != dyn(oldObject.spec).version
        : dyn(object.spec).template.spec.containers.exists(c, (c.name == 'etcd' || c.image.matches('etcd[^/]*$'))
            && dyn(oldObject.spec).template.spec.containers.exists(old, old.name == c.name && old.image != c.image)))
  variables:
  # Somebody pastes the command, and somebody else may have written the annotation.
  - name: destination
    expression: >-
      object.metadata.annotations['rekindle.dev/upgrade-backup'].matches('^[a-z0-9][-a-z0-9.]{0,252}$')
      ? object.metadata.annotations['rekindle.dev/upgrade-backup'] : 'DESTINATION'
  validations:
  - expression: >-
      object.metadata.annotations[?'rekindle.dev/upgrade-backup-found'].orValue('').endsWith('@' + oldObject.metadata.resourceVersion)
    messageExpression: >-
      request.kind.kind + ' ' + object.metadata.name + ' needs a backup before its version changes, and no EtcdBackup of it was completed within the last hour; '
      + 'take one, and change the version once it is complete: '
      + "echo '" + '{"apiVersion": "rekindle.dev/v1alpha1", "kind": "EtcdBackup", "metadata": {"generateName": "' + object.metadata.name + '-upgrade-"}, '
      + '"spec": {"source": {"' + (request.kind.kind == 'EtcdCluster' ? 'etcdCluster' : 'statefulSet') + '": {"name": "' + object.metadata.name + '"}}, '
      + '"destination": {"name": "' + variables.destination + '"}}}'
      + "' | kubectl -n " + request.namespace + " create -f -"
    reason: Invalid
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: upgrade-backup.rekindle.dev
spec:
  policyName: upgrade-backup.rekindle.dev
  validationActions: [Deny]
