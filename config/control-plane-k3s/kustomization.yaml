# config/control-plane for k3s and RKE2, whose etcd nodes have a label of their own.
#   kubectl apply --server-side -k config/control-plane-k3s
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../control-plane
patches:
- target: {kind: DaemonSet}
  patch: |
    - op: replace
      path: /spec/template/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/0/matchExpressions/0/key
      value: node-role.kubernetes.io/etcd
    - {op: replace, path: /spec/template/spec/containers/1/env/0/value, value: node-role.kubernetes.io/etcd}
