# One snapshot in two stores. The backup is Completed once the first has it. The copy is verified on its way, and retried for a day:
#   kubectl wait etcdbackups.rekindle.dev/prod-twice --for=condition=Copied --timeout=24h
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: prod-twice
spec:
  source:
    etcdCluster:
      name: prod
  destination:
    name: aws
  copies:
  - minio
