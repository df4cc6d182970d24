# Restores the newest backup of a schedule now and every Monday, and checks its data. Needs config/drills.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestoreDrill
metadata:
  name: prod-weekly
spec:
  source:
    latest:
      schedule: prod-hourly
  schedule: "0 4 * * 1"
  # The class of etcd's claims gives a realistic time. Without one, the data goes to an emptyDir.
  storageClassName: fast
  checks:
  - key: /config/version
    matches: ^v[0-9]+$
  - prefix: /tenants/
    minKeys: 1000
