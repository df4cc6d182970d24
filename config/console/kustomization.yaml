# The web console for a whole team (docs/how-to/console.md). It needs config/default. Run: kubectl apply --server-side -k config/console
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- deployment.yaml
- service.yaml
- network-policy.yaml
# For its values.yaml alone: kustomize reads no single file of another directory.
- ../policy
patches:
- target: {group: admissionregistration.k8s.io}
  patch: '{$patch: delete, apiVersion: admissionregistration.k8s.io/v1, kind: any, metadata: {name: any}}'
components:
- ../images
- ../version
