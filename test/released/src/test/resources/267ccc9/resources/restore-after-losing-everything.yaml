# Restores an object by its key, after the cluster and all EtcdBackups are lost. The digest is optional. The restore waits for your own tooling to create the
# EtcdCluster.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: prod-from-the-bucket
spec:
  source:
    object:
      destination:
        name: aws
      key: team-a/prod/prod-before-upgrade-20261127T020004Z.db
      sha256: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f
  target:
    etcdCluster:
      name: prod
      mode: Awaited
  revisionBump:
    mode: Fixed
    amount: 1000000000
