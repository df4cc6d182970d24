# A volume in Rekindle's namespace, with signed manifests. Only backups that the key below has signed are restored.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackupDestination
metadata:
  name: volume
spec:
  pvc:
    claimName: etcd-backups
  signing:
    keySecret:
      name: manifest-signing
    trustedKeys:
    - |
      -----BEGIN PUBLIC KEY-----
      MCowBQYDK2VwAyEARJi79JenEDPoAVA5iJBftWWCLtYoD407/IgqoVB4mvc=
      -----END PUBLIC KEY-----
    required: true
  namespaces:
    from: All
  compression: Gzip
