# Retention applies to each node's disk.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupSchedule
metadata:
  name: control-plane
  namespace: rekindle-nodes
spec:
  schedule: 17 * * * *
  template:
    source:
      controlPlane: {}
    destination:
      name: node
  retention:
    keepLast: 24
    keepDaily: 7
    minAge: 0s
