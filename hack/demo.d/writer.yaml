# Puts numbered keys until it is stopped, and logs those that etcd acknowledges.
apiVersion: v1
kind: Pod
metadata: {name: "@name@"}
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  containers:
  - name: writer
    image: "@writer@"
    args: [put, "--endpoints=http://etcd-0.etcd:2379,http://etcd-1.etcd:2379,http://etcd-2.etcd:2379", --prefix=/@name@/, --every=5ms]
