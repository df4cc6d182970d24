# Lets a restore stop its etcd's clients (spec.clients and spec.pause). Needs config/default, whose policies limit these rights.
# Run: kubectl apply --server-side -k config/clients
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- role.yaml
components:
- ../version
