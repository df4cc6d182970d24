# Runs as root without capabilities, since only root can read kubeadm's keys. It mounts three files and one directory of the node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: rekindle-keep
  namespace: rekindle-nodes
  labels:
    app.kubernetes.io/name: rekindle-keep
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: rekindle-keep
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rekindle-keep
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      hostNetwork: true
      priorityClassName: system-node-critical
      # config/images sets the architecture from config/policy/values.yaml.
      nodeSelector:
        kubernetes.io/os: linux
        kubernetes.io/arch: amd64
      # The label's value is empty with kubeadm, and "true" elsewhere.
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: node-role.kubernetes.io/control-plane
                operator: Exists
      # etcd runs whatever taints its node has.
      tolerations:
      - operator: Exists
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: keep
        image: rekindle/cli:0.3.0-SNAPSHOT
        imagePullPolicy: IfNotPresent
        args:
        - keep
        - --endpoints=https://127.0.0.1:2379
        - --cacert=/pki/ca.crt
        - --cert=/pki/client.crt
        - --key=/pki/client.key
        - --to=file:///var/lib/rekindle/
        - --schedule=17 * * * *
        - --keep-last=24
        - --keep-daily=7
        - --min-free=2GiB
        - --metrics-file=/var/lib/rekindle/.rekindle-keep.prom
        - --leave-program=/var/lib/rekindle/.rekindle-bin
        - --output=json
        # With a database of 776 MB it took 212 MB; each further GB takes some 8 MB (docs/decisions/0009).
        resources:
          requests:
            cpu: 50m
            memory: 128Mi
          limits:
            # Above the heap, which --continuous can fill while the store is away.
            memory: 768Mi
        securityContext:
          runAsUser: 0
          runAsGroup: 0
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: authority
          mountPath: /pki/ca.crt
          readOnly: true
        - name: certificate
          mountPath: /pki/client.crt
          readOnly: true
        - name: key
          mountPath: /pki/client.key
          readOnly: true
        - name: backups
          mountPath: /var/lib/rekindle
      volumes:
      # Single files, since the directory also holds the key of etcd's CA.
      - name: authority
        hostPath:
          path: /etc/kubernetes/pki/etcd/ca.crt
          type: File
      - name: certificate
        hostPath:
          path: /etc/kubernetes/pki/etcd/healthcheck-client.crt
          type: File
      - name: key
        hostPath:
          path: /etc/kubernetes/pki/etcd/healthcheck-client.key
          type: File
      - name: backups
        hostPath:
          path: /var/lib/rekindle
          type: DirectoryOrCreate
