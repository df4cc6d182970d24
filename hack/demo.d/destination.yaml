# An administrator creates the destination, and users refer to it by name. Its credentials are in the install namespace.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupDestination
metadata: {name: offsite}
spec:
  s3:
    bucket: backups
    endpoint: http://store.storage.svc:9000
    addressing: Path
    plainHttp: Allowed
    privateNetworks: Allowed
    credentials: {from: Secret, secret: {name: store}}
  namespaces: {from: Names, names: [team-a]}
