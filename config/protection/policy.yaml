# Every hour, for every EtcdCluster and every StatefulSet or Deployment that is labelled as etcd. At most 24 snapshots of each etcd stay: of the last twelve hours, seven days and four weeks.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupPolicy
metadata:
  name: default
spec:
  namespaces:
    from: All
  destination:
    name: default
  retention:
    keepHourly: 12
    keepDaily: 7
    keepWeekly: 4
    minAge: 12h
    # Add makesRoom: true to delete the oldest of these when the volume is full. It is not set here, because upgrades apply this file too.
