# A snapshot of an EtcdCluster. TLS settings are read from its pods. The first kubectl wait returns on success and on failure, the second fails on failure:
#   kubectl wait etcdbackups.rekindle.dev/prod-before-upgrade --for=jsonpath='{.status.terminal}'=true --timeout=1h &&
#     kubectl wait etcdbackups.rekindle.dev/prod-before-upgrade --for=condition=Ready --timeout=0
apiVersion: rekindle.dev/v1alpha1
kind: EtcdBackup
metadata:
  name: prod-before-upgrade
spec:
  source:
    etcdCluster:
      name: prod
  destination:
    name: aws
