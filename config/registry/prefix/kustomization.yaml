# A separate component, because it must run before config/images.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
replacements:
- source: {kind: ConfigMap, name: rekindle-policy-values, fieldPath: data.registry}
  targets:
  - select: {kind: ConfigMap, name: rekindle-policy-values}
    fieldPaths: [data.controller-image, data.cli-image, data.console-image, data.localize, data.localize-root]
    options: {delimiter: /, index: -1}
