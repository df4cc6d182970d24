# One pod, because sessions are kept in its memory.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rekindle-console
  namespace: rekindle-console
  labels:
    app.kubernetes.io/name: rekindle-console
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rekindle-console
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rekindle-console
    spec:
      # The console has no identity of its own. Each request uses the token of its user.
      automountServiceAccountToken: false
      # config/images sets the architecture from config/policy/values.yaml.
      nodeSelector:
        kubernetes.io/os: linux
        kubernetes.io/arch: amd64
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: console
        # The kustomization sets this and the pull secret from config/policy/values.yaml.
        image: rekindle/console:0.3.0-SNAPSHOT
        imagePullPolicy: IfNotPresent
        # REKINDLE_CONSOLE_CLUSTER_NAME and REKINDLE_CONSOLE_URLS. The ConfigMap is yours, so an upgrade keeps it.
        envFrom:
        - configMapRef: {name: rekindle-console, optional: true}
        ports:
        - {name: http, containerPort: 8080}
        readinessProbe:
          httpGet: {path: /healthz, port: http}
          periodSeconds: 2
        resources:
          requests: {cpu: 50m, memory: 192Mi}
          limits: {memory: 768Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: ca, mountPath: /etc/rekindle/ca, readOnly: true}
      volumes:
      - name: ca
        configMap: {name: kube-root-ca.crt}
