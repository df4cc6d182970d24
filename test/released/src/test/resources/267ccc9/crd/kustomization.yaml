# The CRDs. A test in module api generates them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- internal.rekindle.dev_bootstrapguards.yaml
- internal.rekindle.dev_restoreinjections.yaml
- rekindle.dev_etcdbackupdestinations.yaml
- rekindle.dev_etcdbackuppolicies.yaml
- rekindle.dev_etcdbackups.yaml
- rekindle.dev_etcdbackupschedules.yaml
- rekindle.dev_etcdrestoredrills.yaml
- rekindle.dev_etcdrestores.yaml
components:
- ../version
