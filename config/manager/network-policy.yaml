# Ingress: metrics. Egress: DNS, pods, and any TCP port, since API servers (MicroK8s: 16443), stores and identity services use many ports. The controller checks
# the addresses of stores itself.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rekindle-controller
  namespace: rekindle-system
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rekindle-controller
  policyTypes:
  - Ingress
  - Egress
  ingress:
  - ports:
    - port: 8080
      protocol: TCP
    # Metrics name the namespaces and schedules of all teams. The kubelet's probes need no rule.
    from:
    - namespaceSelector:
        matchLabels:
          rekindle.dev/metrics: enabled
    - namespaceSelector:
        matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: [monitoring, prometheus, observability, kube-system, gmp-system, cattle-monitoring-system, openshift-monitoring, openshift-user-workload-monitoring]
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
  - to:
    - namespaceSelector: {}
  - ports:
    - protocol: TCP
---
# Jobs of backups and restores have the controller's egress, and no ingress.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rekindle-backup
  namespace: rekindle-system
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rekindle-backup
  policyTypes:
  - Ingress
  - Egress
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
  - to:
    - namespaceSelector: {}
  - ports:
    - protocol: TCP
---
# Volume servers accept signed requests from the controller and from restored pods. They have no egress.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rekindle-volume
  namespace: rekindle-system
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rekindle-volume
  policyTypes:
  - Ingress
  - Egress
  ingress:
  - ports:
    - port: 8443
      protocol: TCP
    # An etcd with hostNetwork needs a rule for the addresses of its nodes (docs/how-to/upgrade.md).
    from:
    - podSelector:
        matchExpressions:
        - {key: app.kubernetes.io/name, operator: In, values: [rekindle-controller, rekindle-backup]}
    - namespaceSelector:
        matchLabels:
          rekindle.dev/restore: enabled
---
# Denies all other traffic in this namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: rekindle-system
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
