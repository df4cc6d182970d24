# In: probes and metrics. Out: names, pods of this cluster, and any TCP port. API servers (MicroK8s: 16443), stores, and the services that hand out credentials
# have ports of their own everywhere. The program itself checks the addresses of stores.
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
# Jobs of backups: what the controller reaches, and nobody reaches them.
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
# Pods that serve volumes: asked by the controller and by pods that are restored, each request signed; they ask nobody.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rekindle-volume
  namespace: rekindle-system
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
# Nothing else in this namespace talks to anybody, until somebody says so.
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
