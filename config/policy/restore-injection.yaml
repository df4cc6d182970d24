# Adds the init container restore-localize to the pods that a RestoreInjection names. Only the controller writes those, and only this policy chooses the images.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: restore-injection.rekindle.dev
spec:
  paramKind:
    apiVersion: internal.rekindle.dev/v1alpha1
    kind: RestoreInjection
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  matchConstraints:
    # Not in the binding: while the parameter's CRD is missing, the API server ignores the binding's selectors and rejects every matching pod.
    namespaceSelector:
      matchLabels:
        rekindle.dev/restore: enabled
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
      scope: Namespaced
  # Evaluated once for each RestoreInjection in the pod's namespace.
  matchConditions:
  # A Deployment's pod has no name yet, and a ReplicaSet as its owner. An EtcdMember has the name of its pod.
  - name: pod-is-of-the-target
    expression: >-
      (params.spec.owner.kind == 'Deployment' || object.metadata.?name.orValue('') in params.spec.podNames)
      && object.metadata.?ownerReferences.orValue([]).exists(o,
           o.?controller.orValue(false)
           && (params.spec.owner.kind == 'Deployment'
             ? o.kind == 'ReplicaSet' && o.name == params.spec.owner.name + '-' + object.metadata.?labels[?'pod-template-hash'].orValue('')
             : o.kind == params.spec.owner.kind
               && (o.name == params.spec.owner.name || (o.kind == 'EtcdMember' && o.name in params.spec.podNames))
               && o.uid == params.spec.owner.?uid.orValue(o.uid)))
  # A pod without the container is left to restore-gate, which says what is wrong.
  - name: pod-has-the-etcd-container
    expression: object.spec.containers.exists(c, c.name == params.spec.container)
  # The policy is always called a second time. A container of this name that is somebody else's is found by restore-gate.
  - name: pod-is-not-yet-injected
    expression: "!object.spec.?initContainers.orValue([]).exists(c, c.name == 'restore-localize')"
  variables:
  # Set by kustomization.yaml; never read from an object.
  - name: image
    expression: "'rekindle/localize:unset'"
  - name: rootImage
    expression: "'rekindle/localize:unset-root'"
  - name: etcd
    expression: object.spec.containers.filter(c, c.name == params.spec.container)[0]
  - name: member
    expression: "params.spec.owner.kind == 'Deployment' ? params.spec.owner.name : object.metadata.name"
  - name: role
    expression: >-
      (params.spec.?roles.orValue([]).filter(r, r.pod == variables.member).map(r, r.role) + ['Member'])[0]
  # With OrderedReady, a probe that needs a quorum blocks the first pod forever. The pods are recreated with their probes later (docs/decisions/0013).
  - name: lifted
    expression: params.spec.?liftedProbes.orValue([])
  - name: etcdPath
    expression: "'/spec/containers/' + string(object.spec.containers.map(c, c.name).indexOf(params.spec.container))"
  # Uses the root image only if the pod lets etcd run as root (docs/decisions/0008).
  - name: mayBeRoot
    expression: >-
      !variables.etcd.?securityContext.?runAsUser.hasValue()
      && !object.spec.?securityContext.?runAsUser.hasValue()
      && !variables.etcd.?securityContext.?runAsNonRoot.or(object.spec.?securityContext.?runAsNonRoot).orValue(false)
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      # Adds an empty list first: kube-apiserver 1.36.3 panics if a patch adds a list of typed objects. The container comes last, since earlier ones may chown
      # the volume or provide the network. The ticket is optional: its Secret is deleted after the restore, and a rebooted node mounts the volume again.
      expression: >-
        (has(object.spec.volumes) ? [] : [JSONPatch{op: "add", path: "/spec/volumes", value: []}])
        + (has(object.spec.initContainers) ? [] : [JSONPatch{op: "add", path: "/spec/initContainers", value: []}])
        + [
          JSONPatch{op: "add", path: "/spec/volumes/-", value: Object.spec.volumes{
            name: "rekindle-ticket",
            secret: Object.spec.volumes.secret{
              secretName: params.spec.ticketSecret,
              defaultMode: 292,
              optional: true
            }
          }},
          JSONPatch{op: "add", path: "/spec/initContainers/-", value: Object.spec.initContainers{
            name: "restore-localize",
            image: variables.mayBeRoot ? variables.rootImage : variables.image,
            imagePullPolicy: "IfNotPresent",
            args: ["--restore=" + params.spec.restore,
                   "--token=" + params.spec.token,
                   "--role=" + string(variables.role),
                   "--ticket-dir=/rekindle/ticket"]
                  + params.spec.?options.orValue([]) + ["--"]
                  + variables.etcd.?command.orValue([]) + variables.etcd.?args.orValue([]),
            ?workingDir: variables.etcd.?workingDir,
            ?env: variables.etcd.?env,
            ?envFrom: variables.etcd.?envFrom,
            ?resources: variables.etcd.?resources,
            ?securityContext: variables.etcd.?securityContext,
            terminationMessagePolicy: "FallbackToLogsOnError",
            volumeMounts: variables.etcd.?volumeMounts.orValue([]) + [
              Object.spec.initContainers.volumeMounts{
                name: "rekindle-ticket",
                mountPath: "/rekindle/ticket",
                readOnly: true
              }
            ]
          }}
        ]
        + ('Readiness' in variables.lifted && has(variables.etcd.readinessProbe)
           ? [JSONPatch{op: "remove", path: variables.etcdPath + "/readinessProbe"}] : [])
        + ('Startup' in variables.lifted && has(variables.etcd.startupProbe)
           ? [JSONPatch{op: "remove", path: variables.etcdPath + "/startupProbe"}] : [])
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: restore-injection.rekindle.dev
spec:
  policyName: restore-injection.rekindle.dev
  paramRef:
    # Selects all RestoreInjections in the pod's namespace.
    selector: {}
    parameterNotFoundAction: Allow
---
# The controller creates a pod with this label in a dry run, to check that the API server applies mutating policies.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: restore-injection-trial.rekindle.dev
spec:
  failurePolicy: Ignore
  reinvocationPolicy: Never
  matchConstraints:
    objectSelector:
      matchExpressions:
      - key: rekindle.dev/restore-trial
        operator: Exists
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
      scope: Namespaced
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: >-
        Object{metadata: Object.metadata{annotations: {"rekindle.dev/restore-trial": "seen"}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: restore-injection-trial.rekindle.dev
spec:
  policyName: restore-injection-trial.rekindle.dev
