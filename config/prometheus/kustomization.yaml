# How Prometheus finds the controller, and its alerts. Apart from config/default, since the kinds PrometheusRule and ServiceMonitor are the Prometheus
# operator's: kubectl apply --server-side -k config/prometheus
# config/manager/network-policy.yaml says from which namespaces Prometheus may scrape.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- service.yaml
- service-monitor.yaml
- rules.yaml
