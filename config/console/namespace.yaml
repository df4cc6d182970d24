# Not rekindle-system: the controller may create Deployments there, and the console handles users' tokens.
apiVersion: v1
kind: Namespace
metadata:
  name: rekindle-console
  labels:
    pod-security.kubernetes.io/enforce: restricted
