# One snapshot in two stores. It is Completed as soon as the first has it; the copy follows, proved on its way, and is tried for a day:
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
