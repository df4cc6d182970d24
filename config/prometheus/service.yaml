# For scraping. Without the Prometheus operator, a job with role endpoints finds it by name.
apiVersion: v1
kind: Service
metadata:
  name: rekindle-controller-metrics
  namespace: rekindle-system
  labels:
    app.kubernetes.io/name: rekindle-controller
spec:
  clusterIP: None
  # Metrics are served before the controller is ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: rekindle-controller
  ports:
  - name: http
    port: 8080
    targetPort: http
