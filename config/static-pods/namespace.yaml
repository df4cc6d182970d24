# hostPath and hostNetwork need the level privileged, so run nothing else here.
apiVersion: v1
kind: Namespace
metadata:
  name: rekindle-nodes
  labels:
    pod-security.kubernetes.io/enforce: privileged
