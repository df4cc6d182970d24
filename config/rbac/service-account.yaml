apiVersion: v1
kind: ServiceAccount
metadata:
  name: rekindle-controller
  namespace: rekindle-system
---
# For volume servers. It has no rights, and its token is not mounted.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rekindle-volume
  namespace: rekindle-system
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
automountServiceAccountToken: false
