apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rekindle-controller
  namespace: rekindle-system
  labels:
    app.kubernetes.io/name: rekindle-controller
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: rekindle-controller
  endpoints:
  - port: http
    path: /metrics
    interval: 30s
    # Keeps the schedule's namespace label. Prometheus would replace it with the controller's.
    honorLabels: true
