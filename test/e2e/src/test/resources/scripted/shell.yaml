# A shell computes the initial cluster, and each pod has a data directory of its own name.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  replicas: 3
  serviceName: etcd
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      securityContext: {fsGroup: 1001}
      containers:
      - name: etcd
        image: rekindle-test/bitnami-etcd:v3.6.16
        env: [{name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
        command:
        - /bin/sh
        - -ec
        - |
          for i in 0 1 2; do peers=${peers:+$peers,}node-etcd-$i=http://etcd-$i.etcd.$NAMESPACE.svc:2380; done
          exec etcd --name "node-$HOSTNAME" --data-dir "/data/pod_${HOSTNAME}/" --initial-cluster "$peers" \
            --listen-client-urls http://0.0.0.0:2379 --listen-peer-urls http://0.0.0.0:2380 \
            --advertise-client-urls "http://$HOSTNAME.etcd.$NAMESPACE.svc:2379" --initial-advertise-peer-urls "http://$HOSTNAME.etcd.$NAMESPACE.svc:2380"
        readinessProbe: {httpGet: {path: /readyz, port: 2379}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
