# For an etcd in static pods, as with kubeadm. Each control-plane node backs up its member to its own disk, without the API server. To restore, see
# docs/how-to/static-pods.md.
#   kubectl apply -k config/static-pods
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- daemon-set.yaml
# For its values.yaml alone: kustomize reads no single file of another directory.
- ../policy
patches:
- target: {group: admissionregistration.k8s.io}
  patch: '{$patch: delete, apiVersion: admissionregistration.k8s.io/v1, kind: any, metadata: {name: any}}'
replacements:
- source: {kind: ConfigMap, name: rekindle-policy-values, fieldPath: data.cli-image}
  targets:
  - select: {kind: DaemonSet}
    fieldPaths:
    - spec.template.spec.containers.0.image
- source: {kind: ConfigMap, name: rekindle-policy-values, fieldPath: data.pull-secret}
  targets:
  - select: {kind: DaemonSet}
    fieldPaths:
    - spec.template.spec.imagePullSecrets.0.name
    - metadata.annotations.[rekindle.dev/pull-secret]
    options: {create: true}
# Removes the entry if no pull secret is set. A transformer runs after the replacements, a patch before them.
transformers:
- |
  apiVersion: builtin
  kind: PatchTransformer
  metadata: {name: no-empty-pull-secret}
  target: {kind: DaemonSet, annotationSelector: rekindle.dev/pull-secret=}
  patch: '[{"op": "remove", "path": "/spec/template/spec/imagePullSecrets"}, {"op": "remove", "path": "/metadata/annotations/rekindle.dev~1pull-secret"}]'
