# Reports every obstacle in status.preflight.obstacles, and changes nothing.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: orders-rehearsal
spec:
  source:
    backup:
      name: orders-nightly
  target:
    statefulSet:
      name: etcd
    tls:
      secret:
        name: etcd-client-tls
    auth:
      secret:
        name: etcd-root
  existingData: Archive
  dryRun: true
