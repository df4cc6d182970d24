# Allows a version change of an annotated EtcdCluster or StatefulSet only after a backup. Needs config/default and Kubernetes 1.36, and can be removed at any
# time. Run: kubectl apply --server-side -k config/upgrade-backup
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- policy.yaml
components:
- ../version
