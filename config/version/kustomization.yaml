# Labels each object with the release. Selectors cannot change in an upgrade, so they and the pod templates stay without the label.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
labels:
- pairs:
    app.kubernetes.io/version: 0.3.0-SNAPSHOT
