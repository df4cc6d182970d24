# Takes a final backup before an annotated EtcdCluster is deleted. Needs config/default and Kubernetes 1.36. Remove all such annotations before you uninstall it
# (docs/how-to/final-backup.md). Run: kubectl apply --server-side -k config/final-backup
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- policy.yaml
- role.yaml
components:
- ../version
