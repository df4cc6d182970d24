# For an owner that Rekindle does not know, you assign the roles. Use one Seed and Joiners if it starts one member and adds the others. Use only Members if it
# starts all at once.
apiVersion: rekindle.dev/v1alpha1
kind: EtcdRestore
metadata:
  name: tenant-7
spec:
  source:
    latest:
      cluster: tenant-7
      destination:
        name: minio
  target:
    owner:
      apiVersion: etcd.example.com/v1
      kind: EtcdCluster
      name: tenant-7
    roles:
    - pod: tenant-7-0
      role: Seed
    - pod: tenant-7-1
      role: Joiner
    - pod: tenant-7-2
      role: Joiner
  existingData: Archive
  bootstrapGuard: Auto
