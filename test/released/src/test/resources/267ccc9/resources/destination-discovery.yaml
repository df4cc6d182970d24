# For disaster recovery: discovery recreates an EtcdBackup for each stored backup. The Secret aws-keys in Rekindle's namespace has accessKeyID and
# secretAccessKey.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupDestination
metadata:
  name: offsite
spec:
  s3:
    bucket: acme-etcd-backups
    prefix: production/
    region: eu-west-1
    credentials:
      from: Secret
      secret:
        name: aws-keys
  namespaces:
    from: Names
    names:
    - team-a
  discovery:
    interval: 1h
    limit: 100
