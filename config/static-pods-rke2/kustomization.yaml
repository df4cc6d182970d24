# config/static-pods for RKE2: on the nodes that run etcd, with the client certificate that the server has made.
#   kubectl apply -k config/static-pods-rke2
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../static-pods
patches:
- target: {kind: DaemonSet}
  patch: |
    - op: replace
      path: /spec/template/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/0/matchExpressions/0/key
      value: node-role.kubernetes.io/etcd
    - {op: replace, path: /spec/template/spec/volumes/0/hostPath/path, value: /var/lib/rancher/rke2/server/tls/etcd/server-ca.crt}
    - {op: replace, path: /spec/template/spec/volumes/1/hostPath/path, value: /var/lib/rancher/rke2/server/tls/etcd/client.crt}
    - {op: replace, path: /spec/template/spec/volumes/2/hostPath/path, value: /var/lib/rancher/rke2/server/tls/etcd/client.key}
