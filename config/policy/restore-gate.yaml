# Backs up restore-injection. While a RestoreInjection exists, a pod with one of its names needs exactly its init container and owner. Any other pod is
# rejected, and its owner retries.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: restore-gate.rekindle.dev
spec:
  paramKind:
    apiVersion: internal.rekindle.dev/v1alpha1
    kind: RestoreInjection
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels:
        rekindle.dev/restore: enabled
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
      scope: Namespaced
  matchConditions:
  # Matches any owner, since a StatefulSet adopts a pod with the right name and labels.
  - name: pod-has-a-name-of-the-target
    expression: >-
      params.spec.owner.kind == 'Deployment'
      ? object.metadata.?ownerReferences.orValue([]).exists(o,
          o.kind == 'ReplicaSet' && o.name == params.spec.owner.name + '-' + object.metadata.?labels[?'pod-template-hash'].orValue(''))
      : object.metadata.?name.orValue('') in params.spec.podNames
  variables:
  # Set by kustomization.yaml; never read from an object.
  - name: image
    expression: "'rekindle/localize:unset'"
  - name: rootImage
    expression: "'rekindle/localize:unset-root'"
  - name: etcd
    expression: object.spec.containers.filter(c, c.name == params.spec.container)
  - name: localize
    expression: object.spec.?initContainers.orValue([]).filter(c, c.name == 'restore-localize')
  - name: member
    expression: "params.spec.owner.kind == 'Deployment' ? params.spec.owner.name : object.metadata.name"
  - name: role
    expression: >-
      (params.spec.?roles.orValue([]).filter(r, r.pod == variables.member).map(r, r.role) + ['Member'])[0]
  - name: order
    expression: >-
      ['--restore=' + params.spec.restore, '--token=' + params.spec.token, '--role=' + string(variables.role), '--ticket-dir=/rekindle/ticket']
      + params.spec.?options.orValue([]) + ['--']
  - name: etcdCommand
    expression: variables.etcd[0].?command.orValue([]) + variables.etcd[0].?args.orValue([])
  - name: who
    expression: "'pod ' + object.metadata.name + ' is reserved by EtcdRestore ' + params.spec.restore"
  validations:
  - expression: >-
      params.spec.owner.kind == 'Deployment'
      || object.metadata.?ownerReferences.orValue([]).exists(o,
        o.?controller.orValue(false)
        && o.kind == params.spec.owner.kind
        && (o.name == params.spec.owner.name || (o.kind == 'EtcdMember' && o.name in params.spec.podNames))
        && o.uid == params.spec.owner.?uid.orValue(o.uid))
    messageExpression: >-
      variables.who + ' as one of ' + params.spec.owner.kind + ' ' + params.spec.owner.name
      + ', and this one is not: take another name, or wait until the restore has ended'
    reason: Forbidden
  # A joiner would archive its old data before the restored data is verified.
  - expression: "!(object.metadata.name in params.spec.?heldPods.orValue([]))"
    messageExpression: >-
      variables.who + ', and may start only after the first member is verified: its owner retries'
    reason: Forbidden
  - expression: variables.etcd.size() == 1
    messageExpression: >-
      variables.who + ', which expects etcd in container ' + params.spec.container + ', and its containers are '
      + object.spec.containers.map(c, c.name).join(', ') + ': name the right one in the EtcdRestore'
    reason: Forbidden
  # With another entrypoint, or as a sidecar, it would restore nothing.
  - expression: >-
      variables.etcd.size() != 1
      || (variables.localize.size() == 1
          && variables.localize[0].image in [variables.image, variables.rootImage]
          && !has(variables.localize[0].command)
          && !has(variables.localize[0].restartPolicy)
          && variables.localize[0].?args.orValue([]).size() >= variables.order.size()
          && [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].all(i, i >= variables.order.size() || variables.localize[0].args[i] == variables.order[i]))
    messageExpression: >-
      variables.who + ', and its init container restore-localize is '
      + (variables.localize.size() == 0 ? 'not there' : 'not the one of this restore')
      + ': recreate the pod; if that does not help, look for a webhook that changes init containers'
    reason: Forbidden
  # Only the bootstrap guard may change etcd's flags afterwards. restore-localize would miss the changes of a webhook.
  - expression: >-
      variables.etcd.size() != 1 || variables.localize.size() != 1
      || variables.localize[0].?args.orValue([]).size() < 5
      || variables.localize[0].args.filter(a, !a.contains('-initial-cluster') && !(a in variables.order))
         == variables.etcdCommand.filter(a, !a.contains('-initial-cluster') && !(a in variables.order))
    messageExpression: >-
      variables.who + ', and the command of container ' + params.spec.container
      + ' was changed after restore-localize had been given it: look for a webhook that changes etcd'
    reason: Forbidden
  - expression: >-
      variables.localize.size() != 1
      || (object.spec.?volumes.orValue([]).exists(v,
            v.name == 'rekindle-ticket' && v.?secret.?secretName.orValue('') == params.spec.ticketSecret)
          && variables.localize[0].?volumeMounts.orValue([]).exists(m,
            m.name == 'rekindle-ticket' && m.mountPath == '/rekindle/ticket' && !has(m.subPath) && !has(m.subPathExpr)))
    messageExpression: >-
      variables.who + ', and its ticket is not the Secret ' + params.spec.ticketSecret
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: restore-gate.rekindle.dev
spec:
  policyName: restore-gate.rekindle.dev
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
# For pod templates that carry the token. This needs no RestoreInjection, so it also works on an API server whose cache is behind.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: restore-gate-label.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchExpressions:
      - key: rekindle.dev/restore-gate
        operator: Exists
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
      scope: Namespaced
  variables:
  # Set by kustomization.yaml; never read from an object.
  - name: image
    expression: "'rekindle/localize:unset'"
  - name: rootImage
    expression: "'rekindle/localize:unset-root'"
  - name: token
    expression: object.metadata.labels['rekindle.dev/restore-gate']
  validations:
  - expression: >-
      object.spec.?initContainers.orValue([]).exists_one(c,
        c.name == 'restore-localize'
        && c.image in [variables.image, variables.rootImage]
        && !has(c.command)
        && !has(c.restartPolicy)
        && c.?args.orValue([]).size() >= 5
        && c.args[1] == '--token=' + variables.token)
    messageExpression: >-
      'label rekindle.dev/restore-gate keeps pod ' + object.metadata.?name.orValue(object.metadata.?generateName.orValue(''))
      + ' from starting before the restore with token ' + variables.token
      + ' is injected: it is tried again; take the label off the template when the restore has ended'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: restore-gate-label.rekindle.dev
spec:
  policyName: restore-gate-label.rekindle.dev
  validationActions: [Deny]
