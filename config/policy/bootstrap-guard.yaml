# Some operators start member 0 as a new cluster whenever its volume is empty, and then remove the other members. With a BootstrapGuard, pods start as members
# of the existing cluster. A member with data is not affected, since etcd ignores both settings if it finds a WAL.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: bootstrap-guard.rekindle.dev
spec:
  paramKind:
    apiVersion: internal.rekindle.dev/v1alpha1
    kind: BootstrapGuard
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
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
  - name: pod-is-of-the-guarded-cluster
    expression: >-
      object.metadata.?ownerReferences.orValue([]).exists(o,
        o.?controller.orValue(false)
        && o.kind == params.spec.owner.kind
        && o.name == params.spec.owner.name
        && o.uid == params.spec.owner.uid)
  - name: pod-has-the-etcd-container
    expression: object.spec.containers.exists(c, c.name == params.spec.container)
  variables:
  - name: index
    expression: object.spec.containers.map(c, c.name).indexOf(params.spec.container)
  - name: etcd
    expression: object.spec.containers.filter(c, c.name == params.spec.container)[0]
  - name: path
    expression: "'/spec/containers/' + string(variables.index)"
  - name: names
    expression: variables.etcd.?env.orValue([]).map(e, e.name)
  # A pod that the guard does not list is being added by its owner, with a member list that includes it.
  - name: members
    expression: >-
      params.spec.?initialCluster.orValue('').split(',').exists(m, m.startsWith(object.metadata.?name.orValue('') + '='))
      ? params.spec.initialCluster : ''
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      # Sets the variable, which overrides envFrom, and any flag, which overrides the variable. The last variable of a name wins.
      expression: >-
        (has(variables.etcd.env) ? [] : [JSONPatch{op: "add", path: variables.path + "/env", value: []}])
        + [JSONPatch{
            op: "ETCD_INITIAL_CLUSTER_STATE" in variables.names ? "replace" : "add",
            path: variables.path + "/env/" + ("ETCD_INITIAL_CLUSTER_STATE" in variables.names
              ? string(variables.names.lastIndexOf("ETCD_INITIAL_CLUSTER_STATE")) : "-"),
            value: Object.spec.containers.env{name: "ETCD_INITIAL_CLUSTER_STATE", value: "existing"}
          }]
        + (variables.members == "" ? [] : [JSONPatch{
            op: "ETCD_INITIAL_CLUSTER" in variables.names ? "replace" : "add",
            path: variables.path + "/env/" + ("ETCD_INITIAL_CLUSTER" in variables.names
              ? string(variables.names.lastIndexOf("ETCD_INITIAL_CLUSTER")) : "-"),
            value: Object.spec.containers.env{name: "ETCD_INITIAL_CLUSTER", value: variables.members}
          }])
        + (has(variables.etcd.command) ? [JSONPatch{op: "replace", path: variables.path + "/command",
            value: variables.etcd.command.transformList(i, a,
              a.matches('^--?initial-cluster-state=') ? '--initial-cluster-state=existing'
              : i > 0 && variables.etcd.command[i - 1].matches('^--?initial-cluster-state$') ? 'existing'
              : variables.members == '' ? a
              : a.matches('^--?initial-cluster=') ? '--initial-cluster=' + variables.members
              : i > 0 && variables.etcd.command[i - 1].matches('^--?initial-cluster$') ? variables.members
              : a)}] : [])
        + (has(variables.etcd.args) ? [JSONPatch{op: "replace", path: variables.path + "/args",
            value: variables.etcd.args.transformList(i, a,
              a.matches('^--?initial-cluster-state=') ? '--initial-cluster-state=existing'
              : i > 0 && variables.etcd.args[i - 1].matches('^--?initial-cluster-state$') ? 'existing'
              : variables.members == '' ? a
              : a.matches('^--?initial-cluster=') ? '--initial-cluster=' + variables.members
              : i > 0 && variables.etcd.args[i - 1].matches('^--?initial-cluster$') ? variables.members
              : a)}] : [])
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: bootstrap-guard.rekindle.dev
spec:
  policyName: bootstrap-guard.rekindle.dev
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
