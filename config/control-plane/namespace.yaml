# hostPath and hostNetwork need the level privileged, so run nothing else here. No GitOps tool may prune it: it has the keys that sign copies.
apiVersion: v1
kind: Namespace
metadata:
  name: rekindle-nodes
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    pod-security.kubernetes.io/enforce: privileged
