# Limits how many resources one namespace can make the controller hold: kubectl apply -n team-a -k config/quota
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- quota.yaml
