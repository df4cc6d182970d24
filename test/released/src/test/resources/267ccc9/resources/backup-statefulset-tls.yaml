# A snapshot of a StatefulSet whose etcd requires a client certificate. The Secret is in the same namespace, with ca.crt, tls.crt and tls.key. With
# deletionPolicy: Delete, deleting this resource also deletes the object version that it wrote.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: orders-nightly
spec:
  source:
    statefulSet:
      name: etcd
      container: etcd
    tls:
      secret:
        name: etcd-client-tls
  destination:
    name: minio
  deletionPolicy: Delete
  maxAttempts: 5
  timeout: 2h
