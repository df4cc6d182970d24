# Copies the images and the account from values.yaml into the policies. Edit values.yaml itself: a patch in an overlay is applied too late.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- values.yaml
- restore-injection.yaml
- restore-gate.yaml
- controller-only.yaml
- controller-limits.yaml
- access.yaml
- schedule-access.yaml
- retention-warning.yaml
- bootstrap-guard.yaml
replacements:
- source:
    kind: ConfigMap
    name: rekindle-policy-values
    fieldPath: data.localize
  targets:
  - select:
      kind: (Mutating|Validating)AdmissionPolicy
      name: (restore-injection|restore-gate|restore-gate-label|controller-dry-run|controller-statefulsets).rekindle.dev
    fieldPaths:
    - spec.variables.[name=image].expression
    options:
      delimiter: "'"
      index: 1
- source:
    kind: ConfigMap
    name: rekindle-policy-values
    fieldPath: data.localize-root
  targets:
  - select:
      kind: (Mutating|Validating)AdmissionPolicy
      name: (restore-injection|restore-gate|restore-gate-label|controller-dry-run|controller-statefulsets).rekindle.dev
    fieldPaths:
    - spec.variables.[name=rootImage].expression
    options:
      delimiter: "'"
      index: 1
- source:
    kind: ConfigMap
    name: rekindle-policy-values
    fieldPath: data.controller
  targets:
  - select:
      kind: ValidatingAdmissionPolicy
      name: (controller-only|restore-lock|schedule-marks|destination-access).rekindle.dev
    fieldPaths:
    - spec.variables.[name=controller].expression
    options:
      delimiter: "'"
      index: 1
  - select:
      kind: ValidatingAdmissionPolicy
      name: controller-(dry-run|secrets|statefulsets|etcdclusters|pod-deletion|bindings|services).rekindle.dev
    fieldPaths:
    - spec.matchConditions.[name=the-controller].expression
    options:
      delimiter: "'"
      index: 1
