# DNS lists pods before they are ready, because new members need each other to become ready.
apiVersion: v1
kind: Service
metadata: {name: etcd}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
# Flags configure etcd. The pods start together and are ready with a quorum. The data is in a subdirectory of the volume.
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
      containers:
      - name: etcd
        image: @etcd@
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        command:
        - /usr/local/bin/etcd
        - --name=$(POD)
        - --data-dir=/var/lib/etcd/data
        - --listen-client-urls=http://0.0.0.0:2379
        - --listen-peer-urls=http://0.0.0.0:2380
        - --advertise-client-urls=http://$(POD).etcd.$(NAMESPACE).svc:2379
        - --initial-advertise-peer-urls=http://$(POD).etcd.$(NAMESPACE).svc:2380
        - --initial-cluster=etcd-0=http://etcd-0.etcd.$(NAMESPACE).svc:2380,etcd-1=http://etcd-1.etcd.$(NAMESPACE).svc:2380,etcd-2=http://etcd-2.etcd.$(NAMESPACE).svc:2380
        - --initial-cluster-token=$(NAMESPACE)
        readinessProbe: {httpGet: {path: /readyz, port: 2379}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
