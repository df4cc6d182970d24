# For clusters whose etcd runs as static pods, as kubeadm makes them: each control-plane node keeps backups of its own etcd on its own disk. It has no right in
# the API and asks it nothing; docs/how-to/static-pods.md has the way back.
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
# Without a pull secret the entry goes again. A transformer runs after the replacements, a patch before them.
transformers:
- |
  apiVersion: builtin
  kind: PatchTransformer
  metadata: {name: no-empty-pull-secret}
  target: {kind: DaemonSet, annotationSelector: rekindle.dev/pull-secret=}
  patch: '[{"op": "remove", "path": "/spec/template/spec/imagePullSecrets"}, {"op": "remove", "path": "/metadata/annotations/rekindle.dev~1pull-secret"}]'
