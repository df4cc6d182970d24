# Resets a forgotten password: the user in the Secret gets the password in the Secret. That user needs the role root in the backup. Authentication stays on, and
# other users keep their passwords from the backup.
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
