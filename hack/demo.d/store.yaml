# An object store in one pod. Its bucket is a directory, which is deleted with the pod.
apiVersion: v1
kind: Namespace
metadata:
  name: storage
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: Service
metadata: {name: store, namespace: storage}
spec:
  selector: {app: store}
  ports: [{port: 9000}]
---
apiVersion: v1
kind: Pod
metadata: {name: store, namespace: storage, labels: {app: store}}
spec:
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    fsGroup: 65532
    seccompProfile: {type: RuntimeDefault}
  containers:
  - name: minio
    image: "@minio@"
    args: [server, --address=:9000, --certs-dir=/data/certificates, /data/drive]
    env:
    - {name: MINIO_BROWSER, value: "off"}
    - {name: MINIO_ROOT_USER, valueFrom: {secretKeyRef: {name: store, key: accessKeyID}}}
    - {name: MINIO_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: store, key: secretAccessKey}}}
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
    readinessProbe: {httpGet: {path: /minio/health/ready, port: 9000}, periodSeconds: 1}
    volumeMounts:
    - {name: data, mountPath: /data}
    - {name: data, mountPath: /bucket, subPath: drive/backups}
  volumes:
  - {name: data, emptyDir: {}}
