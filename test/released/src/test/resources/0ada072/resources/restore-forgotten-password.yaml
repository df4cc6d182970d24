# For an etcd with authentication whose password of then is forgotten: the user in the Secret, who needs the role root in the backup, gets the
# password in the Secret. Authentication stays on, and all other users have the passwords that they had when the backup was taken.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: orders-new-password
spec:
  source:
    backup:
      name: orders-nightly
  target:
    statefulSet:
      name: etcd
    auth:
      secret:
        name: etcd-root
      reset: true
  existingData: Archive
