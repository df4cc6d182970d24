# Any pod may connect, since the namespace of an Ingress or proxy is not known here. Without a token it gets only the sign-in page.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rekindle-console
  namespace: rekindle-console
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rekindle-console
  policyTypes:
  - Ingress
  ingress:
  - ports:
    - port: 8080
      protocol: TCP
