# Scrape configuration and alerts for the Prometheus operator. config/manager/network-policy.yaml says from which namespaces Prometheus may scrape. Run: kubectl
# apply --server-side -k config/prometheus
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- service.yaml
- service-monitor.yaml
- rules.yaml
components:
- ../version
