# One pod at a time, without leader election: what is right must not hang on a lease, least of all on the night when the API server's etcd is
# sick. Two at once are safe (every claim is made by compare-and-swap), and no use.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rekindle-controller
  namespace: rekindle-system
  labels:
    app.kubernetes.io/name: rekindle-controller
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: rekindle-controller
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rekindle-controller
    spec:
      serviceAccountName: rekindle-controller
      # Longer than the 20 s in which it ends backups that are under way.
      terminationGracePeriodSeconds: 30
      priorityClassName: rekindle-controller
      # By default the pod of a lost node is replaced after five minutes, and a restore would wait as long.
      tolerations:
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
      # No user: the image has one, and OpenShift assigns its own.
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: controller
        # config/default sets this, the images below and the pull secret from config/policy/values.yaml.
        image: rekindle/controller:0.1.0-SNAPSHOT
        imagePullPolicy: IfNotPresent
        env:
        - name: REKINDLE_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        # Its own, for the pods that serve volumes.
        - name: REKINDLE_IMAGE
          value: rekindle/controller:0.1.0-SNAPSHOT
        - name: REKINDLE_PULL_SECRET
          value: ""
        # The init container: to try it before a restore, and for templates of StatefulSets where the API server acts on no mutating policy.
        - name: REKINDLE_LOCALIZE_IMAGE
          value: rekindle/localize:0.1.0-SNAPSHOT
        - name: REKINDLE_LOCALIZE_ROOT_IMAGE
          value: rekindle/localize:0.1.0-SNAPSHOT-root
        ports:
        - name: http
          containerPort: 8080
        startupProbe:
          httpGet:
            path: /livez
            port: http
          periodSeconds: 1
          failureThreshold: 120
        livenessProbe:
          httpGet:
            path: /livez
            port: http
          periodSeconds: 10
          failureThreshold: 6
        readinessProbe:
          httpGet:
            path: /readyz
            port: http
          periodSeconds: 5
        resources:
          requests:
            cpu: 100m
            memory: 256Mi
          limits:
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: tmp
          mountPath: /tmp
      volumes:
      # Certificates of etcds and stores while they are used; in memory, as keys are among them.
      - name: tmp
        emptyDir:
          medium: Memory
          sizeLimit: 16Mi
