# Checks one writer's log against etcd: every key acknowledged up to the backup's revision exists, and no later one.
apiVersion: v1
kind: Pod
metadata: {name: "@name@"}
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  containers:
  - name: writer
    image: "@writer@"
    args: [check, "--endpoints=http://etcd-0.etcd:2379,http://etcd-1.etcd:2379,http://etcd-2.etcd:2379", --prefix=/@writer-log@/, --log=/log/log, --revision=@revision@]
    volumeMounts: [{name: log, mountPath: /log}]
  volumes:
  - {name: log, configMap: {name: "@writer-log@"}}
