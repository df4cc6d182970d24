# The registry that has the images, such as registry.example.com/mirror. Leave it empty if they are loaded on the nodes. The digests are fixed.
registry: ""

images:
  # Names them REGISTRY/rekindle-controller and so on, for a registry without nested paths.
  flat: false

# A Secret in rekindle-system, and if they are used in rekindle-nodes and rekindle-console, to pull the images with. The init container of a restore is pulled with the secrets of etcd's pods.
pullSecret: ""

# Pins the controller's pod to the security context constraint restricted-v2.
openshift: false

# Requests and limits of the controller. Each replaces its default, for example: {limits: {memory: 2Gi}}
resources: {}

# Where the controller runs. The selector adds to the one that matches the images. The tolerations add to the default ones.
nodeSelector: {}
tolerations: []
affinity: {}
# Replaces the PriorityClass rekindle-controller.
priorityClassName: ""

# Labels for every object and for the chart's pods. They replace none of the chart's own.
commonLabels: {}
# For the controller's pod.
podLabels: {}
podAnnotations: {}
# Further variables of the controller, for example: [{name: REKINDLE_DENIED_NETWORKS, value: 10.0.0.0/8}]
extraEnv: []

serviceAccount:
  # For workload identity, such as eks.amazonaws.com/role-arn.
  annotations: {}

# A first EtcdBackupDestination. It is created if it has a spec, and Helm never deletes it.
destination:
  name: offsite
  # For example:
  #   s3: {bucket: acme-etcd-backups, region: eu-west-1, credentials: {from: Secret, secret: {name: offsite}}}
  #   namespaces: {from: All}
  spec: {}

protection:
  # Backs up every etcd hourly, to the destination above or else to a volume. The controller can then read Secrets in any namespace.
  enabled: false
  # Fields of the EtcdBackupPolicy's spec. Each replaces its default as a whole, for example: {retention: {keepDaily: 30}}
  policy: {}
  # Helm never deletes this claim. By default it has 20Gi of the default StorageClass.
  volume:
    size: ""
    storageClassName: ""

drills:
  # Lets the controller run the pods of EtcdRestoreDrills, in namespaces that are enabled for restores.
  enabled: false
  # The only images that a drill may run as etcd, in full. With none, it may run any.
  images: []

controlPlane:
  # Backs up the cluster's own etcd hourly to the disks of its nodes, and needs no StorageClass. A pod on each runs as root and mounts the node's /.
  enabled: false
  # The key of the label that those nodes have. By default node-role.kubernetes.io/control-plane; …/etcd on k3s and RKE2; …/master with openshift.
  nodeLabel: ""
  # Fields of the EtcdBackupSchedule's spec. Each replaces the existing or default one as a whole, for example: {retention: {keepLast: 48}}
  schedule: {}

# These two need the Prometheus operator. Set the labels that your Prometheus selects, such as {release: kube-prometheus-stack}.
serviceMonitor:
  enabled: false
  labels: {}
prometheusRule:
  enabled: false
  labels: {}

# A ConfigMap for the sidecar of Grafana's chart. It has the label grafana_dashboard: "1", and by default is in rekindle-system.
dashboard:
  enabled: false
  namespace: ""
  labels: {}

# The web console for a team, in rekindle-console.
console:
  enabled: false
  # The name on every page.
  clusterName: ""
  # The addresses of your Ingress or proxy. Without them, it answers only localhost.
  urls: []
