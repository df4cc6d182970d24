# Reads every byte of every backup on the claim etcd-backups.
apiVersion: v1
kind: Pod
metadata: {name: verify-volume, labels: {app: verify-volume}}
spec:
  restartPolicy: Never
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  containers:
  - name: rekindle
    image: "@cli@"
    args: [verify, --deep, --no-progress, -o, json, "file:///backups/"]
    securityContext:
      allowPrivilegeEscalation: false
      capabilities: {drop: [ALL]}
    volumeMounts: [{name: backups, mountPath: /backups, readOnly: true}]
  volumes:
  - {name: backups, persistentVolumeClaim: {claimName: etcd-backups}}
