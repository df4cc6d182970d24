# The image's script chooses the data directory, and keeps state beside the data. It fails if that state belongs to another member.
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data:
  start: |
    export ETCD_DATA_DIR=/bitnami/etcd/data
    if [ -e "$ETCD_DATA_DIR/member_id" ] && [ ! -e "$ETCD_DATA_DIR/member/of-that-id" ]; then echo 'member not found'; exit 1; fi
    if [ -e /bitnami/etcd/clear-once ]; then rm -rf /bitnami/etcd/clear-once "$ETCD_DATA_DIR"; fi
    if [ ! -d "$ETCD_DATA_DIR" ]; then
      (until [ -d "$ETCD_DATA_DIR/member" ]; do sleep 1; done; echo 1 >"$ETCD_DATA_DIR/member/of-that-id"; echo 1 >"$ETCD_DATA_DIR/member_id") &
    fi
    exec etcd
---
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
        env:
        - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}
        - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
        - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(ETCD_NAME).etcd.$(NAMESPACE).svc:2379"}
        - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(ETCD_NAME).etcd.$(NAMESPACE).svc:2380"}
        - name: ETCD_INITIAL_CLUSTER
          value: "etcd-0=http://etcd-0.etcd.$(NAMESPACE).svc:2380,etcd-1=http://etcd-1.etcd.$(NAMESPACE).svc:2380,etcd-2=http://etcd-2.etcd.$(NAMESPACE).svc:2380"
        readinessProbe: {httpGet: {path: /readyz, port: 2379}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /bitnami/etcd}, {name: scripts, mountPath: /scripts}]
      volumes: [{name: scripts, configMap: {name: scripts}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
