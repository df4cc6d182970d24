# The objects of hack/cluster check: a restricted pod that serves pages from a volume, and a policy that mutates ConfigMaps.
apiVersion: v1
kind: Service
metadata: {name: pages}
spec:
  selector: {app: pages}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pages}
spec:
  serviceName: pages
  selector: {matchLabels: {app: pages}}
  template:
    metadata: {labels: {app: pages}}
    spec:
      terminationGracePeriodSeconds: 0
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 4711
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: server
        image: rekindle.dev/check:1
        command: [sh, -c, 'date >>/data/starts; echo "serving as $(id -u)"; exec httpd -f -p 8080 -h /data']
        readinessProbe: {httpGet: {path: /starts, port: 8080}, periodSeconds: 1}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: pages}
spec:
  podSelector: {matchLabels: {app: pages}}
  ingress: [{ports: [{port: 8080}]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: rekindle-check}
spec:
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
  matchConstraints:
    namespaceSelector: {matchLabels: {rekindle-check: "yes"}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
  mutations:
  - patchType: JSONPatch
    jsonPatch: {expression: '[JSONPatch{op: "add", path: "/metadata/labels", value: {"added": "by-the-policy"}}]'}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: rekindle-check}
spec: {policyName: rekindle-check}
