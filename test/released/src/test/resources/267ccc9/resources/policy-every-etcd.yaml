# Gives every etcd in the labelled namespaces a nightly schedule, at a minute derived from its name. To opt out, annotate the etcd with rekindle.dev/backup:
# disabled. Needs config/protection/role.yaml.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupPolicy
metadata:
  name: every-etcd
spec:
  namespaces:
    from: Labels
    matchLabels:
      rekindle.dev/destination: aws
  schedule: H 3 * * *
  timeZone: Europe/Berlin
  destination:
    name: aws
  retention:
    keepDaily: 14
    keepWeekly: 8
    minVerified: 3
