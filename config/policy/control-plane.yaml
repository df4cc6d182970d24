# A backup of the control plane is worth a cluster administrator. So every change needs a verb that no other role has, and that no namespace can grant.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: control-plane-access.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [etcdbackups, etcdbackupschedules, etcdbackupdestinations]
  matchConditions:
  # Any object in rekindle-nodes could take a name that the agents need.
  - name: concerns-the-control-plane
    expression: >-
      (has(request.namespace) && request.namespace == 'rekindle-nodes')
      || [dyn(object), dyn(oldObject)].exists(o, o != null && (
        has(o.spec.controlPlane) || o.spec.?template.orValue(o.spec).?source.?controlPlane.hasValue()))
  # Garbage collection and namespace deletion, as in controller-only.yaml.
  - name: not-a-collector
    expression: >-
      !(request.userInfo.username in [
          'system:serviceaccount:kube-system:generic-garbage-collector',
          'system:serviceaccount:kube-system:namespace-controller',
          'system:kube-controller-manager']
        && (request.operation == 'DELETE' || (request.operation == 'UPDATE' && object.spec == oldObject.spec)))
  # A storage version migration writes each object back as it is.
  - name: something-changes
    expression: >-
      request.operation != 'UPDATE' || object.spec != oldObject.spec
      || ['labels', 'annotations', 'ownerReferences', 'finalizers'].exists(field, dyn(object.metadata)[?field] != dyn(oldObject.metadata)[?field])
  variables:
  - name: setsSource
    expression: >-
      request.resource.resource == 'etcdbackups' ? request.operation == 'CREATE'
      : request.resource.resource == 'etcdbackupschedules' && object != null && (oldObject == null || object.spec != oldObject.spec)
  - name: isControlPlane
    expression: dyn(object.spec).?template.orValue(dyn(object.spec)).?source.?controlPlane.hasValue()
  # The agents are deleted with their namespace, so somebody else has to remove their finalizers.
  - name: endsWithNamespace
    expression: >-
      request.operation == 'UPDATE' && request.resource.resource == 'etcdbackups' && object.spec == oldObject.spec
      && has(dyn(oldObject.metadata).deletionTimestamp) && has(dyn(namespaceObject.metadata).deletionTimestamp)
  validations:
  - expression: variables.endsWithNamespace || authorizer.group('rekindle.dev').resource('controlplanes').check('backup-control-plane').allowed()
    messageExpression: >-
      "the control plane's backups hold every Secret and key of the cluster: " + request.userInfo.username
      + ' needs the verb backup-control-plane on controlplanes.rekindle.dev; bind the ClusterRole rekindle-control-plane-backup cluster-wide'
    reason: Forbidden
  - expression: "!variables.setsSource || variables.isControlPlane == (request.namespace == 'rekindle-nodes')"
    message: source.controlPlane belongs in the namespace rekindle-nodes, and no other source does; change the namespace
    reason: Forbidden
  - expression: "!variables.setsSource || request.resource.resource != 'etcdbackupschedules' || object.metadata.name == 'control-plane'"
    message: "the nodes follow only the schedule named control-plane; change that one: kubectl rekindle schedule control-plane"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: control-plane-access.rekindle.dev
spec:
  policyName: control-plane-access.rekindle.dev
  validationActions: [Deny]
---
# No EtcdRestore reads or replaces the control plane's etcd, whoever asks.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: control-plane-restore.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [rekindle.dev]
      apiVersions: ["*"]
      operations: [CREATE]
      resources: [etcdrestores]
  validations:
  - expression: "!has(object.spec.target.controlPlane)"
    message: >-
      the API server stops while its etcd is restored, so no EtcdRestore can do it. As root on one control-plane node, run: rekindle node restore --latest;
      it prints the command for the others. To get the commands filled in, run: kubectl rekindle restore --into control-plane
    reason: Forbidden
  - expression: dyn(object.spec.source).?pointInTime[?'namespace'].orValue('') != 'rekindle-nodes'
    message: >-
      the control plane's changes hold every Secret of the cluster, and are restored into no other etcd. To restore the control plane, run:
      kubectl rekindle restore --into control-plane
    reason: Forbidden
  - expression: >-
      request.namespace != 'rekindle-nodes' && dyn(object.spec.source).?latest[?'namespace'].orValue('') != 'rekindle-nodes'
      && !object.spec.source.?object.?key.orValue('').matches('(^|/)control_plane/[^/]+/[^/]+[.]enc$')
    message: >-
      the control plane's backups hold every Secret of the cluster, and are restored into no other etcd. To restore the control plane, run:
      kubectl rekindle restore --into control-plane
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: control-plane-restore.rekindle.dev
spec:
  policyName: control-plane-restore.rekindle.dev
  validationActions: [Deny]
