# Reads every byte of every backup in the store.
apiVersion: v1
kind: Pod
metadata: {name: verify-bucket, labels: {app: verify-bucket}}
spec:
  restartPolicy: Never
  containers:
  - name: rekindle
    image: "@cli@"
    args: [verify, --deep, --no-progress, -o, json, "s3://backups/?endpoint=http://store:9000"]
    envFrom: [{secretRef: {name: store}}]
