# A snapshot contains all of an etcd's data, and a restore replaces it. So creating an EtcdBackup or EtcdRestore also needs a verb on each object that it names.
# What they name is immutable, so only CREATE is checked, and the updates that undo a restore or delete its archives.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: backup-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [etcdbackups]
  matchConditions:
  # control-plane.yaml decides on those.
  - name: not-the-control-plane
    expression: "!has(object.spec.source.controlPlane)"
  variables:
  - name: source
    expression: object.spec.source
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
  name: backup-access.rekindle.dev
spec:
  policyName: backup-access.rekindle.dev
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: restore-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [etcdrestores]
  matchConditions:
  # control-plane.yaml decides on those.
  - name: not-the-control-plane
    expression: "!has(object.spec.target.controlPlane)"
  variables:
  - name: target
    expression: object.spec.target
  - name: source
    expression: object.spec.source
  - name: group
    expression: >-
      has(variables.target.etcdCluster) ? 'operator.etcd.io'
      : has(variables.target.statefulSet) ? 'apps'
      : variables.target.owner.apiVersion.contains('/') ? variables.target.owner.apiVersion.split('/')[0]
      : ''
  - name: kind
    expression: "has(variables.target.owner) ? variables.target.owner.kind.lowerAscii() : ''"
  # The plural of an owner's kind as Kubernetes itself guesses it (apimachinery, meta.UnsafeGuessKindToResource); a wrong guess lets nobody in.
  - name: resource
    expression: >-
      has(variables.target.etcdCluster) ? 'etcdclusters'
      : has(variables.target.statefulSet) ? 'statefulsets'
      : variables.kind.endsWith('s') ? variables.kind + 'es'
      : variables.kind.endsWith('y') ? variables.kind.substring(0, variables.kind.size() - 1) + 'ies'
      : variables.kind + 's'
  - name: name
    expression: >-
      has(variables.target.etcdCluster) ? variables.target.etcdCluster.name
      : has(variables.target.statefulSet) ? variables.target.statefulSet.name
      : variables.target.owner.name
  - name: secrets
    expression: >-
      [variables.target.?tls.?secret.?name, variables.target.?auth.?secret.?name].filter(n, n.hasValue()).map(n, n.value())
  - name: sourceNamespace
    expression: variables.source.?latest.?namespace.orValue(variables.source.?pointInTime.?namespace.orValue(request.namespace))
  # A key can belong to any namespace, so it needs a right on the destination. The latest backup can be any of its namespace.
  - name: mayRead
    expression: >-
      has(variables.source.object)
      ? authorizer.group('rekindle.dev').resource('etcdbackupdestinations').name(variables.source.object.destination.name)
          .check('restore').allowed()
      : has(variables.source.backup)
      ? authorizer.group('rekindle.dev').resource('etcdbackups').namespace(request.namespace).name(variables.source.backup.name)
          .check('restore').allowed()
      : authorizer.group('rekindle.dev').resource('etcdbackups').namespace(variables.sourceNamespace).check('restore').allowed()
  - name: read
    expression: >-
      has(variables.source.object) ? 'etcdbackupdestinations.rekindle.dev ' + variables.source.object.destination.name
      : has(variables.source.backup) ? 'etcdbackups.rekindle.dev ' + variables.source.backup.name + ' in namespace ' + request.namespace
      : 'all etcdbackups.rekindle.dev in namespace ' + variables.sourceNamespace
  # The verb restore includes a target that the restore creates; restore-existing does not.
  - name: mayRestore
    expression: >-
      authorizer.group(variables.group).resource(variables.resource).namespace(request.namespace).name(variables.name)
        .check('restore').allowed()
  - name: asksForFinalBackup
    expression: variables.target.?etcdCluster.?template.?annotations[?'rekindle.dev/final-backup'].hasValue()
  validations:
  - expression: >-
      variables.mayRestore
      || authorizer.group(variables.group).resource(variables.resource).namespace(request.namespace).name(variables.name)
        .check('restore-existing').allowed()
    messageExpression: >-
      'a restore decides what this etcd holds: ' + request.userInfo.username + ' needs the verb restore on '
      + variables.resource + '.' + variables.group + ' ' + variables.name + ' in namespace ' + request.namespace
    reason: Forbidden
  # The controller creates the cluster, so the author needs what it would take to create it without the controller.
  - expression: >-
      variables.target.?etcdCluster.?mode.orValue('') != 'Created' || variables.mayRestore
      || (authorizer.group('operator.etcd.io').resource('etcdclusters').namespace(request.namespace).check('create').allowed()
        && (!variables.asksForFinalBackup
          || authorizer.group('operator.etcd.io').resource('etcdclusters').namespace(request.namespace).name(variables.name).check('backup').allowed()))
    messageExpression: >-
      'mode: Created makes an EtcdCluster: ' + request.userInfo.username + ' needs the verb create' + (variables.asksForFinalBackup ? ' and the verb backup' : '')
      + ' on etcdclusters.operator.etcd.io in namespace ' + request.namespace + '; or use mode: Awaited, and let somebody else create it'
    reason: Forbidden
  - expression: >-
      object.spec.?backupBefore.orValue('Never') == 'Never'
      || authorizer.group(variables.group).resource(variables.resource).namespace(request.namespace).name(variables.name).check('backup').allowed()
    messageExpression: >-
      'backupBefore takes a snapshot of what this etcd holds: ' + request.userInfo.username + ' needs the verb backup on '
      + variables.resource + '.' + variables.group + ' ' + variables.name + ' in namespace ' + request.namespace + '; or set backupBefore: Never'
    reason: Forbidden
  # Whoever follows the restore with the plugin creates this pod.
  - expression: >-
      !variables.target.?etcdCluster.?memberPod.hasValue() || authorizer.group('').resource('pods').namespace(request.namespace).check('create').allowed()
    messageExpression: >-
      'etcd-operator does not create the pods of this etcd again: ' + request.userInfo.username + ' needs the verb create on pods in namespace ' + request.namespace
    reason: Forbidden
  # The controller tells by this rule that the policy knows pointInTime.namespace, and refuses that field without it.
  - expression: "!has(variables.source.pointInTime) || variables.mayRead"
    messageExpression: >-
      'whoever restores a point in time can read it: ' + request.userInfo.username + ' needs the verb restore on ' + variables.read
    reason: Forbidden
  - expression: variables.mayRead
    messageExpression: >-
      'whoever restores a snapshot can read it: ' + request.userInfo.username + ' needs the verb restore on ' + variables.read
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
  name: restore-access.rekindle.dev
spec:
  policyName: restore-access.rekindle.dev
  validationActions: [Deny]
---
# The controller scales and pauses for whoever starts or undoes a restore, who therefore needs the same rights. The cost limit of an expression allows two checks.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: client-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdrestores]
  matchConditions:
  - name: starts-or-undoes
    expression: oldObject == null || (object.spec.?undo.orValue(false) && !oldObject.spec.?undo.orValue(false))
  variables:
  - name: clients
    expression: object.spec.?clients.orValue([])
  - name: pause
    expression: object.spec.?pause.orValue([])
  - name: refusal
    expression: >-
      request.userInfo.username + ' needs the verb patch on the subresource scale of the clients that this stops: ' + variables.clients.map(c, c.kind + ' ' + c.name).join(', ')
  validations:
  - expression: >-
      [0, 1].filter(i, i < variables.clients.size()).map(i, variables.clients[i]).all(c,
        authorizer.group('apps').resource(c.kind.lowerAscii() + 's').subresource('scale').namespace(request.namespace).name(c.name).check('patch').allowed())
    messageExpression: variables.refusal
    reason: Forbidden
  - expression: >-
      [2, 3].filter(i, i < variables.clients.size()).map(i, variables.clients[i]).all(c,
        authorizer.group('apps').resource(c.kind.lowerAscii() + 's').subresource('scale').namespace(request.namespace).name(c.name).check('patch').allowed())
    messageExpression: variables.refusal
    reason: Forbidden
  - expression: >-
      [4, 5].filter(i, i < variables.clients.size()).map(i, variables.clients[i]).all(c,
        authorizer.group('apps').resource(c.kind.lowerAscii() + 's').subresource('scale').namespace(request.namespace).name(c.name).check('patch').allowed())
    messageExpression: variables.refusal
    reason: Forbidden
  - expression: >-
      [6, 7].filter(i, i < variables.clients.size()).map(i, variables.clients[i]).all(c,
        authorizer.group('apps').resource(c.kind.lowerAscii() + 's').subresource('scale').namespace(request.namespace).name(c.name).check('patch').allowed())
    messageExpression: variables.refusal
    reason: Forbidden
  - expression: >-
      variables.pause.all(p,
        authorizer.group(p.kind == 'Cluster' ? 'kubermatic.k8c.io' : 'hypershift.openshift.io').resource(p.kind.lowerAscii() + 's')
          .namespace(p.?namespace.orValue('')).name(p.name).check('patch').allowed())
    messageExpression: >-
      request.userInfo.username + ' needs the verb patch on the owners that this pauses: ' + variables.pause.map(p, p.kind + ' ' + p.name).join(', ')
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: client-access.rekindle.dev
spec:
  policyName: client-access.rekindle.dev
  validationActions: [Deny]
---
# The controller does not know a restore's author, so only admission can tell whether the backup before it is allowed.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: backup-before-restore.rekindle.dev
spec:
  failurePolicy: Ignore
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [etcdrestores]
  matchConditions:
  # control-plane.yaml decides on those.
  - name: not-the-control-plane
    expression: "!has(object.spec.target.controlPlane)"
  - name: replaces-data-and-does-not-choose
    expression: object.spec.?existingData.orValue('') == 'Archive' && !object.spec.?dryRun.orValue(false) && !has(object.spec.backupBefore)
  - name: author-may-back-up
    expression: >-
      has(object.spec.target.statefulSet)
      ? authorizer.group('apps').resource('statefulsets').namespace(request.namespace).name(object.spec.target.statefulSet.name).check('backup').allowed()
      : has(object.spec.target.owner)
      ? object.spec.target.owner.apiVersion.contains('/')
        && authorizer.group(object.spec.target.owner.apiVersion.split('/')[0]).resource(object.spec.target.owner.kind.lowerAscii() + 's')
          .namespace(request.namespace).name(object.spec.target.owner.name).check('backup').allowed()
      : authorizer.group('operator.etcd.io').resource('etcdclusters').namespace(request.namespace).name(object.spec.target.etcdCluster.name)
          .check('backup').allowed()
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{op: "add", path: "/spec/backupBefore", value: "Preferred"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: backup-before-restore.rekindle.dev
spec:
  policyName: backup-before-restore.rekindle.dev
---
# An undo decides what etcd holds, and deleting the archives makes a restore final. Both need the verb that the restore needed on its target.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: undo-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [UPDATE]
      resources: [etcdrestores]
  matchConditions:
  - name: the-request-changes
    expression: >-
      object.spec.?undo.orValue(false) != oldObject.spec.?undo.orValue(false)
      || object.spec.?deleteArchives.orValue(false) != oldObject.spec.?deleteArchives.orValue(false)
  variables:
  - name: target
    expression: oldObject.spec.target
  - name: group
    expression: >-
      has(variables.target.etcdCluster) ? 'operator.etcd.io'
      : has(variables.target.statefulSet) ? 'apps'
      : variables.target.owner.apiVersion.contains('/') ? variables.target.owner.apiVersion.split('/')[0]
      : ''
  - name: kind
    expression: "has(variables.target.owner) ? variables.target.owner.kind.lowerAscii() : ''"
  # The plural of an owner's kind as Kubernetes itself guesses it (apimachinery, meta.UnsafeGuessKindToResource); a wrong guess lets nobody in.
  - name: resource
    expression: >-
      has(variables.target.etcdCluster) ? 'etcdclusters'
      : has(variables.target.statefulSet) ? 'statefulsets'
      : variables.kind.endsWith('s') ? variables.kind + 'es'
      : variables.kind.endsWith('y') ? variables.kind.substring(0, variables.kind.size() - 1) + 'ies'
      : variables.kind + 's'
  - name: name
    expression: >-
      has(variables.target.etcdCluster) ? variables.target.etcdCluster.name
      : has(variables.target.statefulSet) ? variables.target.statefulSet.name
      : variables.target.owner.name
  validations:
  - expression: >-
      ['restore', 'restore-existing'].exists(verb,
        authorizer.group(variables.group).resource(variables.resource).namespace(request.namespace).name(variables.name).check(verb).allowed())
    messageExpression: >-
      'undo and deleteArchives decide what this etcd holds: ' + request.userInfo.username + ' needs the verb restore on '
      + variables.resource + '.' + variables.group + ' ' + variables.name + ' in namespace ' + request.namespace
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: undo-access.rekindle.dev
spec:
  policyName: undo-access.rekindle.dev
  validationActions: [Deny]
---
# A token of Google and a customer key travel to the store as they are. Whoever chooses the host, or the authority that vouches for it, can read them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: destination-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [etcdbackupdestinations]
  matchConditions:
  - name: the-store-changes
    expression: oldObject == null || object.spec.?s3 != oldObject.spec.?s3 || object.spec.?gcs != oldObject.spec.?gcs
  variables:
  # Set by kustomization.yaml.
  - name: controller
    expression: "'system:serviceaccount:unset:unset'"
  - name: installNamespace
    expression: variables.controller.split(':')[2]
  - name: otherHost
    expression: >-
      object.spec.?s3.?endpoint.hasValue() || object.spec.?s3.?certificateAuthority.hasValue() || object.spec.?gcs.?certificateAuthority.hasValue()
      || !object.spec.?gcs.?endpoint.orValue('https://storage.googleapis.com').matches('^https://[a-z0-9.-]+[.]googleapis[.]com(:443)?/?$')
  - name: secrets
    expression: >-
      [object.spec.?gcs.?credentials.?secret.?name, object.spec.?gcs.?customerKeySecret.?name, object.spec.?s3.?encryption.?customerKeySecret.?name]
        .filter(n, n.hasValue()).map(n, n.value())
  - name: sendsAny
    expression: authorizer.group('rekindle.dev').resource('etcdbackupdestinations').name(object.metadata.name).check('send-secrets').allowed()
  validations:
  - expression: >-
      !variables.otherHost || variables.sendsAny
      || variables.secrets.all(n, authorizer.group('').resource('secrets').namespace(variables.installNamespace).name(n).check('get').allowed())
    messageExpression: >-
      'this store would receive a key: ' + request.userInfo.username + ' needs the verb get on these Secrets in namespace '
      + variables.installNamespace + ': ' + variables.secrets.join(', ')
    reason: Forbidden
  - expression: >-
      object.spec.?gcs.?credentials.?from.orValue('') != 'Ambient' || !variables.otherHost || variables.sendsAny
    messageExpression: >-
      "with this certificateAuthority another host could receive the controller's token of Google: " + request.userInfo.username
      + ' needs the verb send-secrets on etcdbackupdestinations.rekindle.dev'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: destination-access.rekindle.dev
spec:
  policyName: destination-access.rekindle.dev
  validationActions: [Deny]
