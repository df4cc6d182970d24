# The controller's cluster-wide rights, and roles for users. Each namespace grants access to its pods and Secrets with config/namespace.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- service-account.yaml
- controller.yaml
- install-namespace.yaml
- api-servers.yaml
- enabled-namespace.yaml
- people.yaml
components:
- ../version
