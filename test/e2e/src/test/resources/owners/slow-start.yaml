# Delays each restored pod of one namespace, as a large snapshot does.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: slow-start}
spec:
  reinvocationPolicy: IfNeeded
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "NAMESPACE"}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  matchConditions:
  - name: is-restored
    expression: object.spec.?initContainers.orValue([]).map(c, c.name) == ['restore-localize']
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{op: "add", path: "/spec/initContainers/0",
          value: Object.spec.initContainers{name: "slow", image: "rekindle-test/bitnami-etcd:v3.6.16", command: ["sleep", "SECONDS"]}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: slow-start}
spec: {policyName: slow-start}
