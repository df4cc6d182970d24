# Plain HTTP. Reach it with kubectl port-forward, or through a proxy that adds TLS.
apiVersion: v1
kind: Service
metadata:
  name: rekindle-console
  namespace: rekindle-console
  labels:
    app.kubernetes.io/name: rekindle-console
spec:
  selector:
    app.kubernetes.io/name: rekindle-console
  ports:
  - {name: http, port: 8080, targetPort: http}
