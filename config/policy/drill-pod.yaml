# Pins the pod of a drill, which controller-only.yaml leaves to these policies. They are always installed, so the right of config/drills never exists without them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: controller-drill.rekindle.dev
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchLabels:
        app.kubernetes.io/name: rekindle-drill
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  # Set by kustomization.yaml.
  - name: the-controller
    expression: request.userInfo.username == 'system:serviceaccount:unset:unset'
  variables:
  # Set by kustomization.yaml; never read from an object.
  - name: image
    expression: "'rekindle/localize:unset'"
  - name: controllerImage
    expression: "'rekindle/controller:unset'"
  # With etcd's labels, its Services and NetworkPolicies would select the pod. Add those that your webhooks set.
  - name: labels
    expression: "['app.kubernetes.io/name', 'rekindle.dev/drill']"
  # An annotation can attach a network or a cloud's identity. These are what Kubernetes, OpenShift and GKE set; add those of your webhooks.
  - name: annotations
    expression: >-
      ['kubernetes.io/limit-ranger', 'openshift.io/scc', 'security.openshift.io/validated-scc-subject-type', 'seccomp.security.alpha.kubernetes.io/pod',
        'autopilot.gke.io/resource-adjustment', 'autopilot.gke.io/warden-version']
  # The controller sets none. Add the one that your webhooks set.
  - name: runtimeClasses
    expression: "['']"
  # The images that etcd's container may have, in full. With none, it may have any.
  - name: etcdImages
    expression: "[]"
  - name: drill
    expression: object.metadata.labels[?'rekindle.dev/drill'].orValue('')
  - name: containers
    expression: dyn(object.spec.?initContainers.orValue([]) + object.spec.containers)
  - name: arguments
    expression: >-
      variables.containers.map(c, c.?args.orValue([]).map(a, a.matches('^--(token|quota-backend-bytes)=[-.a-z0-9]+$') ? a.split('=')[0] : a))
  - name: flags
    expression: >-
      ['--name=drill', '--data-dir=/rekindle/data/etcd', '--listen-client-urls=http://127.0.0.1:2379', '--advertise-client-urls=http://127.0.0.1:2379',
        '--listen-peer-urls=http://127.0.0.1:2380', '--initial-advertise-peer-urls=http://127.0.0.1:2380', '--initial-cluster=drill=http://127.0.0.1:2380']
  - name: pod
    expression: "'the pod of a drill has a fixed shape, so exempt it from mutating webhooks; this one '"
  validations:
  - expression: authorizer.group('rekindle.dev').resource('etcdrestoredrills').namespace(request.namespace).check('run').allowed()
    message: "drills need config/drills: kubectl rekindle install --drills"
    reason: Forbidden
  - expression: namespaceObject.metadata.?labels[?'rekindle.dev/restore'].orValue('') == 'enabled'
    message: Rekindle's controller runs drills only in namespaces with the label rekindle.dev/restore=enabled
    reason: Forbidden
  - expression: >-
      object.metadata.?ownerReferences.orValue([]).map(o, o.apiVersion == 'v1' && o.kind == 'Pod' && !o.?controller.orValue(false) && !o.?blockOwnerDeletion.orValue(false)) == [true]
    messageExpression: variables.pod + 'does not belong to one pod alone'
    reason: Forbidden
  - expression: object.metadata.name.startsWith(variables.drill + '-drill-') && object.metadata.labels.all(label, label in variables.labels)
    messageExpression: variables.pod + 'has another name, or labels that the variable labels of this policy lacks'
    reason: Forbidden
  - expression: variables.containers.map(c, c.name) == ['restore-localize', 'etcd', 'check'] && object.spec.containers.size() == 2
    messageExpression: variables.pod + 'has other containers than restore-localize, etcd and check'
    reason: Forbidden
  - expression: variables.containers[0].image == variables.image && variables.containers[2].image == variables.controllerImage
    messageExpression: variables.pod + 'has other images than ' + variables.image + ' and ' + variables.controllerImage + ', which config/policy/values.yaml names'
    reason: Forbidden
  - expression: >-
      variables.arguments == [
        ['--restore=' + variables.drill, '--token', '--role=Seed', '--ticket-dir=/rekindle/ticket', '--', 'etcd'] + variables.flags,
        variables.flags + ['--quota-backend-bytes'],
        ['check-drill']]
      && variables.containers.all(c,
        (c.name == 'etcd' ? c.?command.orValue([]).size() == 1 && c.command[0].matches('^(/|/.*/)?etcd$') : !has(c.command))
        && c.all(field, field in ['name', 'image', 'imagePullPolicy', 'command', 'args', 'resources', 'resizePolicy', 'securityContext', 'volumeMounts',
          'terminationMessagePath', 'terminationMessagePolicy']))
    messageExpression: variables.pod + 'has other commands, variables, probes or ports'
    reason: Forbidden
  # A data source, volume name, selector or annotation could give a new claim the data of another.
  - expression: >-
      !object.spec.?automountServiceAccountToken.orValue(true) && object.spec.?serviceAccountName.orValue('default') == 'default'
      && object.spec.?volumes.orValue([]).map(v, v.name) == ['rekindle-ticket', 'data']
      && object.spec.volumes[0].?secret.?secretName.orValue('') == object.metadata.name + '-ticket'
      && (has(object.spec.volumes[1].emptyDir) || (has(object.spec.volumes[1].ephemeral)
        && !object.spec.volumes[1].ephemeral.volumeClaimTemplate.?metadata.?annotations.hasValue()
        && dyn(object.spec.volumes[1].ephemeral.volumeClaimTemplate.spec).all(field, field in ['accessModes', 'resources', 'storageClassName', 'volumeMode'])))
    messageExpression: variables.pod + 'has an account, a token, or other volumes than its ticket and an empty one'
    reason: Forbidden
  - expression: >-
      variables.containers.all(c, c.?volumeMounts.orValue([]).all(m,
        m.name == 'data' ? m.mountPath in ['/rekindle/data', '/tmp'] : m.mountPath == '/rekindle/ticket' && c.name != 'etcd'))
    messageExpression: variables.pod + 'mounts a volume where a program may be'
    reason: Forbidden
  - expression: >-
      object.spec.restartPolicy == 'Never' && object.spec.?priorityClassName.orValue('') == 'rekindle-drill' && !has(object.spec.nodeName)
      && has(object.spec.activeDeadlineSeconds) && object.spec.activeDeadlineSeconds <= 21600 && object.spec.terminationGracePeriodSeconds <= 1
    messageExpression: variables.pod + 'could run for longer, or displace other pods'
    reason: Forbidden
  - expression: >-
      !object.spec.?hostNetwork.orValue(false) && !object.spec.?hostPID.orValue(false) && !object.spec.?hostIPC.orValue(false)
      && !object.spec.?shareProcessNamespace.orValue(false) && !has(object.spec.resourceClaims)
      && object.spec.?securityContext.?runAsNonRoot.hasValue() && has(object.spec.securityContext.seccompProfile)
      && variables.containers.all(c, !c.?securityContext.?allowPrivilegeEscalation.orValue(true) && c.securityContext.?capabilities.orValue({}) == {'drop': ['ALL']})
      && ([dyn(object.spec)] + variables.containers).map(c, c.securityContext).all(s,
        s.?runAsNonRoot.orValue(true) && !s.?privileged.orValue(false) && !has(s.procMount) && !has(s.sysctls) && !s.?seLinuxOptions.?type.hasValue()
        && ['seccompProfile', 'appArmorProfile'].all(profile, s[?profile].?type.orValue('RuntimeDefault') == 'RuntimeDefault'))
    messageExpression: variables.pod + 'has privileges'
    reason: Forbidden
  - expression: object.metadata.?annotations.orValue({}).all(annotation, annotation in variables.annotations)
    messageExpression: variables.pod + 'has annotations that the variable annotations of this policy lacks'
    reason: Forbidden
  - expression: object.spec.?runtimeClassName.orValue('') in variables.runtimeClasses
    messageExpression: variables.pod + 'has a runtime class that the variable runtimeClasses of this policy lacks'
    reason: Forbidden
  - expression: variables.etcdImages.size() == 0 || variables.containers[1].image in variables.etcdImages
    messageExpression: >-
      'drills may not run the image ' + string(variables.containers[1].image) + '; add it to the variable etcdImages of this policy, which is drills.images in the chart'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: controller-drill.rekindle.dev
spec:
  policyName: controller-drill.rekindle.dev
  validationActions: [Deny]
---
# Runs once for each pod of the namespace, so it cannot require that the owner exists. The garbage collector deletes a pod whose owner does not.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: controller-drill-image.rekindle.dev
spec:
  paramKind:
    apiVersion: v1
    kind: Pod
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchLabels:
        app.kubernetes.io/name: rekindle-drill
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
  matchConditions:
  # Set by kustomization.yaml.
  - name: the-controller
    expression: request.userInfo.username == 'system:serviceaccount:unset:unset'
  - name: the-owner
    expression: object.metadata.?ownerReferences.orValue([]).exists(o, o.uid == params.metadata.uid)
  validations:
  - expression: >-
      params.metadata.?labels[?'app.kubernetes.io/name'].orValue('') != 'rekindle-drill'
      && object.spec.containers.all(c, c.name != 'etcd' || params.spec.containers.exists(own, own.image == c.image))
    messageExpression: "'a drill runs only an image of the etcd pod that owns it, and ' + params.metadata.name + ' is no such pod'"
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: controller-drill-image.rekindle.dev
spec:
  policyName: controller-drill-image.rekindle.dev
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
