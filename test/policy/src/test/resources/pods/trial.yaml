# A trial of restore-localize before the restore "back", as the controller creates it.
apiVersion: v1
kind: Pod
metadata:
  name: back-trial-1a2b3c4d
  labels: {app.kubernetes.io/name: rekindle-trial}
  ownerReferences:
  - {apiVersion: rekindle.dev/v1alpha1, kind: EtcdRestore, name: back, uid: 55555555-5555-5555-5555-555555555555, controller: true}
spec:
  restartPolicy: Never
  serviceAccountName: default
  automountServiceAccountToken: false
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchFields: [{key: metadata.name, operator: In, values: [node-1]}]
  containers:
  - name: restore-localize
    image: rekindle/localize:0.3.0-SNAPSHOT
    args: [--restore=back, --role=Trial, --ticket-dir=/rekindle/ticket]
    resources:
      requests: {cpu: 10m, memory: 64Mi}
      limits: {cpu: "1", memory: 512Mi}
    securityContext:
      runAsNonRoot: true
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
      seccompProfile: {type: RuntimeDefault}
    volumeMounts:
    - {name: rekindle-ticket, mountPath: /rekindle/ticket, readOnly: true}
  volumes:
  - name: rekindle-ticket
    secret: {secretName: back-ticket}
