# The controller takes a schedule's backups, so the user who creates or changes the spec needs the right to take them. Suspending changes the spec too. A user
# who may only stop a schedule can get the right to delete it, which keeps its backups.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: schedule-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdbackupschedules]
  matchConditions:
  - name: the-spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  # control-plane.yaml decides on those.
  - name: not-the-control-plane
    expression: "!has(object.spec.template.source.controlPlane)"
  variables:
  - name: source
    expression: object.spec.template.source
  # URLs are not an object. The virtual resource etcdendpoints represents them by name.
  - name: group
    expression: >-
      has(variables.source.etcdCluster) ? 'operator.etcd.io'
      : has(variables.source.statefulSet) ? 'apps'
      : !has(variables.source.owner) ? 'rekindle.dev'
      : variables.source.owner.apiVersion.contains('/') ? variables.source.owner.apiVersion.split('/')[0]
      : ''
  - name: kind
    expression: variables.source.?owner.?kind.orValue('').lowerAscii()
  - name: resource
    expression: >-
      has(variables.source.etcdCluster) ? 'etcdclusters'
      : has(variables.source.statefulSet) ? 'statefulsets'
      : !has(variables.source.owner) ? 'etcdendpoints'
      : variables.kind.endsWith('s') ? variables.kind + 'es'
      : variables.kind.endsWith('y') ? variables.kind.substring(0, variables.kind.size() - 1) + 'ies'
      : variables.kind + 's'
  - name: name
    expression: >-
      has(variables.source.etcdCluster) ? variables.source.etcdCluster.name
      : has(variables.source.statefulSet) ? variables.source.statefulSet.name
      : has(variables.source.owner) ? variables.source.owner.name
      : variables.source.endpoints.name
  - name: secrets
    expression: >-
      [variables.source.?tls.?secret.?name, variables.source.?auth.?secret.?name].filter(n, n.hasValue()).map(n, n.value())
  validations:
  - expression: >-
      authorizer.group(variables.group).resource(variables.resource).namespace(request.namespace).name(variables.name)
        .check('backup').allowed()
    messageExpression: >-
      'a snapshot shows everything that this etcd holds: ' + request.userInfo.username + ' needs the verb backup on '
      + variables.resource + '.' + variables.group + ' ' + variables.name + ' in namespace ' + request.namespace
    reason: Forbidden
  - expression: >-
      variables.secrets.all(n,
        authorizer.group('').resource('secrets').namespace(request.namespace).name(n).check('get').allowed())
    messageExpression: >-
      request.userInfo.username + ' needs the verb get on the Secrets that this names in namespace ' + request.namespace + ': '
      + variables.secrets.join(', ')
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: schedule-access.rekindle.dev
spec:
  policyName: schedule-access.rekindle.dev
  validationActions: [Deny]
---
# Schedule labels decide what retention deletes and what latest.schedule restores. Only the controller sets them; anybody may remove them. Only the controller
# sets or removes discovery labels: without them it would back up the source that a manifest names, which no policy has checked.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: schedule-marks.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdbackups, etcdbackups/status]
  matchConditions:
  - name: a-mark-is-set
    expression: >-
      ['rekindle.dev/schedule', 'rekindle.dev/schedule-uid', 'rekindle.dev/discovered'].exists(mark,
        object.metadata.?labels[?mark].hasValue()
        && (oldObject == null || object.metadata.?labels[?mark] != oldObject.metadata.?labels[?mark]))
      || ['rekindle.dev/scheduled-time', 'rekindle.dev/taken-before', 'rekindle.dev/retention-removes', 'rekindle.dev/discovered-key', 'rekindle.dev/discovered-writer'].exists(mark,
        object.metadata.?annotations[?mark].hasValue()
        && (oldObject == null || object.metadata.?annotations[?mark] != oldObject.metadata.?annotations[?mark]))
      || (oldObject != null
        && (object.metadata.?labels[?'rekindle.dev/discovered'] != oldObject.metadata.?labels[?'rekindle.dev/discovered']
          || object.metadata.?annotations[?'rekindle.dev/discovered-key'] != oldObject.metadata.?annotations[?'rekindle.dev/discovered-key']))
  variables:
  # Set by kustomization.yaml.
  - name: controller
    expression: "'system:serviceaccount:unset:unset'"
  # The nodes' agents create the control plane's backups.
  - name: writer
    expression: >-
      has(object.spec.source.controlPlane)
      ? 'system:serviceaccount:rekindle-nodes:rekindle-node' : variables.controller
  validations:
  - expression: request.userInfo.username == variables.writer
    messageExpression: >-
      'labels and annotations that say which EtcdBackupSchedule has made a backup, or that it was discovered (rekindle.dev/schedule, rekindle.dev/schedule-uid, '
      + 'rekindle.dev/scheduled-time, rekindle.dev/taken-before, rekindle.dev/retention-removes, rekindle.dev/discovered, rekindle.dev/discovered-key, rekindle.dev/discovered-writer) are set by Rekindle ('
      + variables.writer + ') alone: leave them out, and those of discovery as they are'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: schedule-marks.rekindle.dev
spec:
  policyName: schedule-marks.rekindle.dev
  validationActions: [Deny]
