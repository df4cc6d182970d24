# An etcd of one member to restore into.
apiVersion: v1
kind: Service
metadata: {name: spare}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: spare}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: spare}
spec:
  serviceName: spare
  selector: {matchLabels: {app: spare}}
  template:
    metadata: {labels: {app: spare}}
    spec:
      containers:
      - name: etcd
        image: "@etcd-3.6@"
        command:
        - /usr/local/bin/etcd
        - --name=spare-0
        - --data-dir=/var/lib/etcd/data
        - --listen-client-urls=http://0.0.0.0:2379
        - --listen-peer-urls=http://0.0.0.0:2380
        - --advertise-client-urls=http://spare-0.spare.@namespace@.svc:2379
        - --initial-advertise-peer-urls=http://spare-0.spare.@namespace@.svc:2380
        - --initial-cluster=spare-0=http://spare-0.spare.@namespace@.svc:2380
        readinessProbe: {httpGet: {path: /readyz, port: 2379}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
