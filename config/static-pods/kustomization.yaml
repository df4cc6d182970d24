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
components:
- ../images
- ../version
