# Backs up the cluster's own etcd on its nodes, and shows the backups in the API. It needs config/default, and upgrades config/static-pods in place.
#   kubectl apply --server-side -k config/control-plane
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- rbac.yaml
- schedule.yaml
- daemon-set.yaml
# For its values.yaml alone: kustomize reads no single file of another directory.
- ../policy
patches:
- target: {group: admissionregistration.k8s.io}
  patch: '{$patch: delete, apiVersion: admissionregistration.k8s.io/v1, kind: any, metadata: {name: any}}'
components:
- ../images
- ../version
