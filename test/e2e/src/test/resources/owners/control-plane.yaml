# A hosted control plane on the StatefulSet etcd. The test creates the Secret with the key for service accounts.
apiVersion: v1
kind: ConfigMap
metadata: {name: control-plane}
data:
  tokens.csv: 'hosted,admin,admin,"system:masters"'
  kubeconfig: |
    {apiVersion: v1, kind: Config, current-context: hosted, contexts: [{name: hosted, context: {cluster: hosted, user: admin}}],
     clusters: [{name: hosted, cluster: {server: "https://kube-apiserver:6443", insecure-skip-tls-verify: true}}], users: [{name: admin, user: {token: hosted}}]}
---
apiVersion: v1
kind: Service
metadata: {name: kube-apiserver}
spec: {selector: {app: kube-apiserver}, ports: [{port: 6443}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kube-apiserver}
spec:
  replicas: 2
  selector: {matchLabels: {app: kube-apiserver}}
  template:
    metadata: {labels: {app: kube-apiserver}}
    spec:
      containers:
      - name: kube-apiserver
        image: rekindle-test/kube-api:1.36.3
        command:
        - /usr/local/bin/kube-apiserver
        - --etcd-servers=http://etcd-0.etcd:2379,http://etcd-1.etcd:2379,http://etcd-2.etcd:2379
        - --cert-dir=/tmp/certs
        - --token-auth-file=/config/tokens.csv
        - --authorization-mode=RBAC
        - --service-cluster-ip-range=10.200.0.0/24
        - --service-account-issuer=https://hosted.invalid
        - --service-account-key-file=/key/sa.key
        - --service-account-signing-key-file=/key/sa.key
        readinessProbe: {httpGet: {path: /readyz, port: 6443, scheme: HTTPS}, periodSeconds: 2}
        volumeMounts: [{name: config, mountPath: /config}, {name: key, mountPath: /key}]
      volumes: [{name: config, configMap: {name: control-plane}}, {name: key, secret: {secretName: control-plane}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kube-controller-manager}
spec:
  selector: {matchLabels: {app: kube-controller-manager}}
  template:
    metadata: {labels: {app: kube-controller-manager}}
    spec:
      containers:
      - name: kube-controller-manager
        image: rekindle-test/kube-node:1.36.3
        command: [/usr/local/bin/kube-controller-manager, --kubeconfig=/config/kubeconfig, --secure-port=0, "--controllers=namespace,serviceaccount"]
        volumeMounts: [{name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: control-plane}}]
