# The controller's namespace, its one pod, and what may talk to it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- priority-class.yaml
- deployment.yaml
- network-policy.yaml
