# config/default for an API server without MutatingAdmissionPolicy. It restores only StatefulSets without an owner (docs/decisions/0016), and has no bootstrap
# guard. Run: kubectl apply --server-side -k config/before-1.36
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../default
patches:
- target:
    kind: MutatingAdmissionPolicy(Binding)?
  patch: |
    $patch: delete
    apiVersion: admissionregistration.k8s.io/v1
    kind: any
    metadata:
      name: any
