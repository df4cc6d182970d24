apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestoreDrill
metadata:
  name: prod
spec:
  source:
    latest:
      cluster: prod
