# The controller's namespace, Deployment and network policies.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- priority-class.yaml
- deployment.yaml
- network-policy.yaml
