# The whole install: kubectl apply --server-side -k config/default
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../crd
- ../manager
- ../rbac
- ../policy
replacements:
- source: {kind: ConfigMap, name: rekindle-policy-values, fieldPath: data.controller-image}
  targets:
  - select: {kind: Deployment}
    fieldPaths:
    - spec.template.spec.containers.0.image
    - spec.template.spec.containers.0.env.[name=REKINDLE_IMAGE].value
- source: {kind: ConfigMap, name: rekindle-policy-values, fieldPath: data.localize}
  targets:
  - select: {kind: Deployment}
    fieldPaths:
    - spec.template.spec.containers.0.env.[name=REKINDLE_LOCALIZE_IMAGE].value
- source: {kind: ConfigMap, name: rekindle-policy-values, fieldPath: data.localize-root}
  targets:
  - select: {kind: Deployment}
    fieldPaths:
    - spec.template.spec.containers.0.env.[name=REKINDLE_LOCALIZE_ROOT_IMAGE].value
- source: {kind: ConfigMap, name: rekindle-policy-values, fieldPath: data.pull-secret}
  targets:
  - select: {kind: Deployment}
    fieldPaths:
    - spec.template.spec.containers.0.env.[name=REKINDLE_PULL_SECRET].value
    - spec.template.spec.imagePullSecrets.0.name
    - metadata.annotations.[rekindle.dev/pull-secret]
    options: {create: true}
# Removes the entry if no pull secret is set. A transformer runs after the replacements, a patch before them.
transformers:
- |
  apiVersion: builtin
  kind: PatchTransformer
  metadata: {name: no-empty-pull-secret}
  target: {kind: Deployment, annotationSelector: rekindle.dev/pull-secret=}
  patch: '[{"op": "remove", "path": "/spec/template/spec/imagePullSecrets"}, {"op": "remove", "path": "/metadata/annotations/rekindle.dev~1pull-secret"}]'
