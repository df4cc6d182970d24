# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackupdestinations.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: rekindle.dev
  names:
    kind: EtcdBackupDestination
    categories:
    - rekindle
    plural: etcdbackupdestinations
    shortNames:
    - ebd
    singular: etcdbackupdestination
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
    - jsonPath: .status.location
      name: Location
      type: string
    - jsonPath: .status.lastProbeTime
      name: Checked
      type: date
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      priority: 1
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: Reason
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              compression:
                default: None
                description: Snapshot compression. Plain etcdutl restores only snapshots that are neither compressed nor encrypted.
                enum:
                - Gzip
                - None
                type: string
              controlPlane:
                description: "Lets the control plane's nodes copy their backups to this bucket. With it, every change of the destination needs the verb backup-control-plane."
                properties:
                  recipients:
                    description: "Public keys that the nodes encrypt for. Keep every private key outside the cluster. Example: {\"primaryKeyId\": 1, \"key\": []}."
                    items:
                      maxLength: 8192
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^\\s*[{][\\s\\S]+[}]\\s*$')"
                        message: "must be a public key from rekindle key generate, in JSON"
                        reason: FieldValueInvalid
                    maxItems: 8
                    minItems: 2
                    type: array
                    x-kubernetes-validations:
                    - message: "contains a private key, which others may now have read; generate new keys and provide only the public ones"
                      reason: FieldValueInvalid
                      rule: "self.all(key, !key.contains('ASYMMETRIC_PRIVATE'))"
                    x-kubernetes-list-type: set
                  signingSecretName:
                    description: "Name of a Secret in rekindle-nodes whose privateKey (Ed25519, PEM) signs the copies. Example: offsite-signing."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                  trustedKeys:
                    description: "Public keys (Ed25519, PEM) of that key and of earlier ones. Retention deletes only copies that they verify. Example: -----BEGIN PUBLIC KEY-----."
                    items:
                      maxLength: 8192
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^-----BEGIN PUBLIC KEY-----\\n[\\s\\S]+-----END PUBLIC KEY-----\\s*$')"
                        message: "must be a public key in PEM: -----BEGIN PUBLIC KEY-----"
                        reason: FieldValueInvalid
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                required:
                - recipients
                - signingSecretName
                - trustedKeys
                type: object
              discovery:
                description: "Creates EtcdBackups for stored backups that have none, for example after losing the cluster. Disabled if unset."
                properties:
                  interval:
                    default: 1h
                    description: "Interval between scans, from 1m to 168h. Example: 1h."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration from 1m to 168h, such as 90s, 10m or 1h30m"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('168h')"
                  limit:
                    default: 100
                    description: "Maximum number of backups to examine for each etcd, newest first by the time in their names. Example: 100."
                    maximum: 1000
                    minimum: 1
                    type: integer
                    format: int32
                type: object
              encryption:
                description: "Client-side encryption. If unset, only the store's own encryption applies."
                properties:
                  privateKeySecret:
                    description: "Secret whose privateKey belongs to a recipient; required to restore. Without it, Rekindle can write backups but not read them."
                    properties:
                      name:
                        description: "Name of the Secret, in this resource's namespace or, for a cluster-scoped resource, in Rekindle's. Example: prod-client-tls."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                    required:
                    - name
                    type: object
                  recipients:
                    description: "Public keys of the recipients, from rekindle key generate. Use at least two different keys, and keep one private key offline. Example: {\"primaryKeyId\": 1, \"key\": []}."
                    items:
                      maxLength: 8192
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^\\s*[{][\\s\\S]+[}]\\s*$')"
                        message: "must be a public key from rekindle key generate, in JSON"
                        reason: FieldValueInvalid
                    maxItems: 8
                    minItems: 2
                    type: array
                    x-kubernetes-validations:
                    - message: "contains a private key, which others may now have read; generate new keys and provide only the public ones"
                      reason: FieldValueInvalid
                      rule: "self.all(key, !key.contains('ASYMMETRIC_PRIVATE'))"
                    x-kubernetes-list-type: set
                required:
                - recipients
                type: object
              gcs:
                description: A Google Cloud Storage bucket.
                properties:
                  bucket:
                    description: "Name of the bucket, without gs://. Cannot be changed. Example: acme-etcd-backups."
                    maxLength: 222
                    minLength: 3
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]$')"
                      message: "must be a bucket's name: lower-case letters, digits, '-', '_' and '.'"
                      reason: FieldValueInvalid
                  certificateAuthority:
                    description: CA certificates to trust in addition to the default ones.
                    properties:
                      configMap:
                        description: ConfigMap key that holds the certificates.
                        properties:
                          key:
                            description: "Key within the object. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object in Rekindle's namespace. Example: store-ca."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                              message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                              reason: FieldValueInvalid
                        required:
                        - key
                        - name
                        type: object
                      pem:
                        description: "Certificates in PEM. Example: -----BEGIN CERTIFICATE-----."
                        maxLength: 65536
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^-----BEGIN CERTIFICATE-----\\n[\\s\\S]+-----END CERTIFICATE-----\\s*$')"
                          message: "must be certificates in PEM: -----BEGIN CERTIFICATE-----"
                          reason: FieldValueInvalid
                      secret:
                        description: Secret key that holds the certificates.
                        properties:
                          key:
                            description: "Key within the object. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object in Rekindle's namespace. Example: store-ca."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                              message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                              reason: FieldValueInvalid
                        required:
                        - key
                        - name
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: "set exactly one of pem, configMap and secret"
                      reason: FieldValueInvalid
                      rule: "[has(self.pem), has(self.configMap), has(self.secret)].filter(given, given).size() == 1"
                  credentials:
                    description: Credentials for Google Cloud.
                    properties:
                      from:
                        description: "Ambient: the credentials of Rekindle's pod, such as workload identity. Secret: a service account key in secret. None: for emulators."
                        enum:
                        - Ambient
                        - None
                        - Secret
                        type: string
                      secret:
                        description: "Secret with serviceAccountJSON, in Rekindle's namespace."
                        properties:
                          name:
                            description: "Name of the Secret, in this resource's namespace or, for a cluster-scoped resource, in Rekindle's. Example: prod-client-tls."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                              message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                              reason: FieldValueInvalid
                        required:
                        - name
                        type: object
                    required:
                    - from
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .secret
                      message: secret must be set if and only if from is Secret
                      reason: FieldValueInvalid
                      rule: has(self.secret) == (self.from == 'Secret')
                  customerKeySecret:
                    description: "Secret with a customer-supplied encryption key in the entry key: 32 bytes in Base64. Google does not keep it, so losing it loses the backups. Each restore copies it to a Secret in its namespace, so prefer encryption.recipients for a shared destination."
                    properties:
                      name:
                        description: "Name of the Secret, in this resource's namespace or, for a cluster-scoped resource, in Rekindle's. Example: prod-client-tls."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                    required:
                    - name
                    type: object
                  endpoint:
                    description: "Custom endpoint, instead of Google's public one. Example: https://storage-backup.p.googleapis.com."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?/?$')"
                      message: "must be http:// or https:// and a host, with an optional port, and nothing else: no user, path or query"
                      reason: FieldValueInvalid
                  kmsKey:
                    description: "Cloud KMS key for server-side encryption. Example: projects/acme/locations/europe-west3/keyRings/backup/cryptoKeys/etcd."
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^projects/[^/]+/locations/[^/]+/keyRings/[^/]+/cryptoKeys/[^/]+$')"
                      message: "must be a key of Cloud KMS: projects/P/locations/L/keyRings/R/cryptoKeys/K"
                      reason: FieldValueInvalid
                  prefix:
                    description: "Prefix of all object keys. Cannot be changed. Example: production/."
                    maxLength: 512
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+/)+$')"
                      message: "must be relative, ending in '/', without empty segments, backslashes and control characters, such as etcd/"
                      reason: FieldValueInvalid
                    - message: must not have a segment . or ..
                      reason: FieldValueInvalid
                      rule: "!self.split('/').exists(segment, segment == '..' || segment == '.')"
                  privateNetworks:
                    default: Refused
                    description: Whether the store may have a private address.
                    enum:
                    - Allowed
                    - Refused
                    type: string
                  project:
                    description: "Project that is billed for requests. Defaults to the project of the credentials. Example: acme-backup."
                    maxLength: 63
                    minLength: 6
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z][a-z0-9:.-]{4,61}[a-z0-9]$')"
                      message: "must be the id of a project: lower-case letters, digits and '-'"
                      reason: FieldValueInvalid
                  proxy:
                    description: "HTTP proxy, without credentials. Example: http://proxy.corp:3128."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^http://([A-Za-z0-9.-]+|[[][0-9A-Fa-f:.]+[]]):[0-9]{1,5}$')"
                      message: must be http://host:port without a user
                      reason: FieldValueInvalid
                  storageClass:
                    description: "Storage class of new objects. Defaults to the bucket's. Example: NEARLINE."
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[A-Z0-9_]+$')"
                      message: "must be a storage class: an upper-case word, such as STANDARD_IA"
                      reason: FieldValueInvalid
                required:
                - bucket
                - credentials
                type: object
                x-kubernetes-validations:
                - fieldPath: .bucket
                  message: "the bucket cannot be changed, because backups are stored in it; create another destination"
                  reason: FieldValueForbidden
                  rule: self.bucket == oldSelf.bucket
                - fieldPath: .prefix
                  message: "the prefix cannot be changed, because backups are stored under it; create another destination"
                  reason: FieldValueForbidden
                  rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                - fieldPath: .endpoint
                  message: "credentials are never sent unencrypted; an http:// endpoint is for emulators and requires credentials.from: None"
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || !self.endpoint.startsWith(''http://'') || self.credentials.from == ''None'''
                - fieldPath: .credentials
                  message: ambient credentials are sent only to Google's own hosts; use a Secret
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || self.credentials.from != ''Ambient'''
                - fieldPath: .customerKeySecret
                  message: set either kmsKey or customerKeySecret
                  reason: FieldValueInvalid
                  rule: '!(has(self.kmsKey) && has(self.customerKeySecret))'
              inheritedBackups:
                description: "Whether a namespace can use backups that are older than the namespace. Refuse them if namespace names pass between teams; allow them to recover a lost namespace or cluster. If unset, they are allowed with a warning."
                enum:
                - Allowed
                - Refused
                type: string
              jobs:
                description: "Pod settings for backups to this destination with execution: Job."
                properties:
                  cpu:
                    default: 100m
                    description: "CPU request of each pod. Example: 250m."
                    maxLength: 16
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([1-9][0-9]{0,3}|[1-9][0-9]{0,6}m)$')"
                      message: "must be an amount of CPU: cores, or millicores such as 250m"
                      reason: FieldValueInvalid
                  memory:
                    default: 384Mi
                    description: "Memory request and limit of each pod. Example: 512Mi."
                    maxLength: 16
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([1-9][0-9]{0,14}(k|Ki)?|[1-9][0-9]{0,11}(M|Mi)|[1-9][0-9]{0,8}(G|Gi)|[1-9][0-9]{0,5}(T|Ti))$')"
                      message: "must be a size in whole bytes, such as 500M or 100Gi"
                      reason: FieldValueInvalid
                  nodeSelector:
                    additionalProperties:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')"
                        message: "must be the value of a label: letters, digits, '-', '_' and '.'"
                        reason: FieldValueInvalid
                    description: "Node selector of the pods. Example: pool: backups."
                    type: object
                    maxProperties: 64
                  priorityClassName:
                    description: "PriorityClass of the pods. Example: backups."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                  tolerations:
                    description: Tolerations of the pods.
                    items:
                      properties:
                        effect:
                          description: Effect of the taint. Matches all effects if unset.
                          enum:
                          - NoExecute
                          - NoSchedule
                          - PreferNoSchedule
                          type: string
                        key:
                          description: "Key of the taint. Matches all keys if unset. Example: node-role.kubernetes.io/control-plane."
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')"
                            message: "must be the key of a label, such as node-role.kubernetes.io/control-plane"
                            reason: FieldValueInvalid
                        operator:
                          default: Equal
                          description: Equal matches key and value; Exists matches only the key.
                          enum:
                          - Equal
                          - Exists
                          type: string
                        value:
                          description: "Value of the taint. Example: etcd."
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')"
                            message: "must be the value of a label: letters, digits, '-', '_' and '.'"
                            reason: FieldValueInvalid
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .key
                        message: "a toleration without a key needs operator: Exists, and tolerates every taint"
                        reason: FieldValueInvalid
                        rule: has(self.key) || self.operator == 'Exists'
                      - fieldPath: .value
                        message: "value requires operator: Equal"
                        reason: FieldValueInvalid
                        rule: '!has(self.value) || self.operator == ''Equal'''
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  ttlAfterFinished:
                    default: 10m
                    description: "How long a finished Job is kept, from 1m to 24h. Example: 1h."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')"
                type: object
              namespaces:
                description: "Namespaces that may use this destination. Write access allows storing all keys of an etcd here, and read access allows restoring them."
                properties:
                  from:
                    description: How namespaces are selected.
                    enum:
                    - All
                    - Labels
                    - Names
                    type: string
                  matchLabels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                    description: "Labels that a namespace must all have, for from: Labels. Example: rekindle.dev/destination: offsite."
                    type: object
                    maxProperties: 64
                  names:
                    description: "Namespace names, for from: Names. Example: team-a."
                    items:
                      maxLength: 63
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                        reason: FieldValueInvalid
                    maxItems: 128
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                required:
                - from
                type: object
                x-kubernetes-validations:
                - fieldPath: .names
                  message: names must be set if and only if from is Names
                  reason: FieldValueInvalid
                  rule: has(self.names) == (self.from == 'Names')
                - fieldPath: .matchLabels
                  message: matchLabels must be set if and only if from is Labels
                  reason: FieldValueInvalid
                  rule: has(self.matchLabels) == (self.from == 'Labels')
              probeInterval:
                default: 5m
                description: "Interval between probes of the store, from 30s to 24h. Example: 5m."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 30s to 24h, such as 90s, 10m or 1h30m"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('30s') && duration(self) <= duration('24h')"
              pvc:
                description: "A volume in Rekindle's namespace. For a directory on a node, use a local PersistentVolume."
                properties:
                  claimName:
                    description: "Name of the PersistentVolumeClaim in Rekindle's namespace. A volume server pod mounts it and serves it to the controller and to pods being restored. Cannot be changed. Example: etcd-backups."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                  prefix:
                    description: "Directory on the volume. Cannot be changed. Example: production/."
                    maxLength: 512
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+/)+$')"
                      message: "must be relative, ending in '/', without empty segments, backslashes and control characters, such as etcd/"
                      reason: FieldValueInvalid
                    - message: must not have a segment . or ..
                      reason: FieldValueInvalid
                      rule: "!self.split('/').exists(segment, segment == '..' || segment == '.')"
                  tolerations:
                    description: "Tolerations of the volume server pod, for example for the only node that has the volume."
                    items:
                      properties:
                        effect:
                          description: Effect of the taint. Matches all effects if unset.
                          enum:
                          - NoExecute
                          - NoSchedule
                          - PreferNoSchedule
                          type: string
                        key:
                          description: "Key of the taint. Matches all keys if unset. Example: node-role.kubernetes.io/control-plane."
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')"
                            message: "must be the key of a label, such as node-role.kubernetes.io/control-plane"
                            reason: FieldValueInvalid
                        operator:
                          default: Equal
                          description: Equal matches key and value; Exists matches only the key.
                          enum:
                          - Equal
                          - Exists
                          type: string
                        value:
                          description: "Value of the taint. Example: etcd."
                          maxLength: 63
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')"
                            message: "must be the value of a label: letters, digits, '-', '_' and '.'"
                            reason: FieldValueInvalid
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .key
                        message: "a toleration without a key needs operator: Exists, and tolerates every taint"
                        reason: FieldValueInvalid
                        rule: has(self.key) || self.operator == 'Exists'
                      - fieldPath: .value
                        message: "value requires operator: Equal"
                        reason: FieldValueInvalid
                        rule: '!has(self.value) || self.operator == ''Equal'''
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - claimName
                type: object
                x-kubernetes-validations:
                - fieldPath: .claimName
                  message: "the volume cannot be changed, because backups are stored on it; create another destination"
                  reason: FieldValueForbidden
                  rule: self.claimName == oldSelf.claimName
                - fieldPath: .prefix
                  message: "the prefix cannot be changed, because backups are stored under it; create another destination"
                  reason: FieldValueForbidden
                  rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
              s3:
                description: A bucket in Amazon S3 or an S3-compatible store.
                properties:
                  addressing:
                    description: Bucket addressing style. Defaults to VirtualHost for Amazon S3 and Path for other stores.
                    enum:
                    - Path
                    - VirtualHost
                    type: string
                  bucket:
                    description: "Name of the bucket, or the ARN of an access point. Cannot be changed. Example: acme-etcd-backups."
                    maxLength: 255
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[A-Za-z0-9][A-Za-z0-9._:/-]{1,253}$')"
                      message: "must be a bucket's name: letters, digits, '.' and '-', or the ARN of an access point"
                      reason: FieldValueInvalid
                  certificateAuthority:
                    description: CA certificates to trust instead of the default ones.
                    properties:
                      configMap:
                        description: ConfigMap key that holds the certificates.
                        properties:
                          key:
                            description: "Key within the object. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object in Rekindle's namespace. Example: store-ca."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                              message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                              reason: FieldValueInvalid
                        required:
                        - key
                        - name
                        type: object
                      pem:
                        description: "Certificates in PEM. Example: -----BEGIN CERTIFICATE-----."
                        maxLength: 65536
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^-----BEGIN CERTIFICATE-----\\n[\\s\\S]+-----END CERTIFICATE-----\\s*$')"
                          message: "must be certificates in PEM: -----BEGIN CERTIFICATE-----"
                          reason: FieldValueInvalid
                      secret:
                        description: Secret key that holds the certificates.
                        properties:
                          key:
                            description: "Key within the object. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object in Rekindle's namespace. Example: store-ca."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                              message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                              reason: FieldValueInvalid
                        required:
                        - key
                        - name
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: "set exactly one of pem, configMap and secret"
                      reason: FieldValueInvalid
                      rule: "[has(self.pem), has(self.configMap), has(self.secret)].filter(given, given).size() == 1"
                  checksums:
                    default: Strict
                    description: "How corruption is detected. Strict: the store verifies checksums; if it cannot, objects are read back and status.findings reports it. Compatible: objects are always read back."
                    enum:
                    - Compatible
                    - Strict
                    type: string
                  createOnly:
                    default: Native
                    description: Rekindle always checks that a key is free before it publishes. Native also uses a conditional write; status.findings reports whether the store enforces it. HeadGuard does not.
                    enum:
                    - HeadGuard
                    - Native
                    type: string
                  credentials:
                    description: Credentials for the store.
                    properties:
                      from:
                        description: "Ambient: the credentials of Rekindle's pod, such as IRSA, Pod Identity or an instance role. WebIdentity: assumes roleArn with the pod's token. Secret: access keys in secret."
                        enum:
                        - Ambient
                        - Secret
                        - WebIdentity
                        type: string
                      roleArn:
                        description: "The role to assume. Example: arn:aws:iam::123456789012:role/etcd-backup."
                        maxLength: 2048
                        minLength: 20
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$')"
                          message: "must be the ARN of a role, such as arn:aws:iam::123456789012:role/etcd-backup"
                          reason: FieldValueInvalid
                      secret:
                        description: "Secret with accessKeyID, secretAccessKey and optionally sessionToken, in Rekindle's namespace."
                        properties:
                          name:
                            description: "Name of the Secret, in this resource's namespace or, for a cluster-scoped resource, in Rekindle's. Example: prod-client-tls."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                              message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                              reason: FieldValueInvalid
                        required:
                        - name
                        type: object
                    required:
                    - from
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .secret
                      message: secret must be set if and only if from is Secret
                      reason: FieldValueInvalid
                      rule: has(self.secret) == (self.from == 'Secret')
                    - fieldPath: .roleArn
                      message: roleArn must be set if and only if from is WebIdentity
                      reason: FieldValueInvalid
                      rule: has(self.roleArn) == (self.from == 'WebIdentity')
                  encryption:
                    description: Server-side encryption. Defaults to the bucket's setting.
                    properties:
                      bucketKey:
                        description: Whether to use an S3 Bucket Key instead of calling KMS for each object. Defaults to the bucket's setting.
                        enum:
                        - Disabled
                        - Enabled
                        type: string
                      customerKeySecret:
                        description: "Secret with the SSE-C key in the entry key: 32 bytes in Base64. Losing it loses the backups. Each restore copies it to a Secret in its namespace, so prefer encryption.recipients for a shared destination."
                        properties:
                          name:
                            description: "Name of the Secret, in this resource's namespace or, for a cluster-scoped resource, in Rekindle's. Example: prod-client-tls."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                              message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                              reason: FieldValueInvalid
                        required:
                        - name
                        type: object
                      kmsKeyId:
                        description: "KMS key for mode: KmsKey. Defaults to the account's default key. Example: arn:aws:kms:eu-west-1:123456789012:key/0d1c9f02-5d0e-4c7b-9a39-3f5f2f0d8c11."
                        maxLength: 2048
                        minLength: 1
                        type: string
                      mode:
                        description: "StoreKey is SSE-S3, KmsKey is SSE-KMS, and CustomerKey is SSE-C, whose key the store does not keep."
                        enum:
                        - CustomerKey
                        - KmsKey
                        - StoreKey
                        type: string
                    required:
                    - mode
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .kmsKeyId
                      message: "kmsKeyId and bucketKey require mode: KmsKey"
                      reason: FieldValueInvalid
                      rule: self.mode == 'KmsKey' || (!has(self.kmsKeyId) && !has(self.bucketKey))
                    - fieldPath: .customerKeySecret
                      message: customerKeySecret must be set if and only if mode is CustomerKey
                      reason: FieldValueInvalid
                      rule: has(self.customerKeySecret) == (self.mode == 'CustomerKey')
                  endpoint:
                    description: "Endpoint of an S3-compatible store. Example: https://minio.storage.svc:9000."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?/?$')"
                      message: "must be http:// or https:// and a host, with an optional port, and nothing else: no user, path or query"
                      reason: FieldValueInvalid
                  machineCredentials:
                    default: Withheld
                    description: Whether a store other than Amazon S3 may receive requests signed with ambient or web identity credentials.
                    enum:
                    - Sent
                    - Withheld
                    type: string
                  objectLock:
                    description: Locks every object against deletion. Defaults to the bucket's setting.
                    properties:
                      days:
                        description: "Lock duration in days. Example: 30."
                        maximum: 36500
                        minimum: 1
                        type: integer
                        format: int32
                      mode:
                        description: "Governance: users with a special permission can remove the lock. Compliance: nobody can until it expires."
                        enum:
                        - Compliance
                        - Governance
                        type: string
                    required:
                    - days
                    - mode
                    type: object
                  plainHttp:
                    default: Refused
                    description: Whether http:// is allowed.
                    enum:
                    - Allowed
                    - Refused
                    type: string
                  prefix:
                    description: "Prefix of all object keys. Cannot be changed. Example: production/."
                    maxLength: 512
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+/)+$')"
                      message: "must be relative, ending in '/', without empty segments, backslashes and control characters, such as etcd/"
                      reason: FieldValueInvalid
                    - message: must not have a segment . or ..
                      reason: FieldValueInvalid
                      rule: "!self.split('/').exists(segment, segment == '..' || segment == '.')"
                  privateNetworks:
                    default: Refused
                    description: "Whether the store may have a private address, for example inside this cluster."
                    enum:
                    - Allowed
                    - Refused
                    type: string
                  proxy:
                    description: "HTTP proxy, without credentials. Example: http://proxy.corp:3128."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^http://([A-Za-z0-9.-]+|[[][0-9A-Fa-f:.]+[]]):[0-9]{1,5}$')"
                      message: must be http://host:port without a user
                      reason: FieldValueInvalid
                  region:
                    default: us-east-1
                    description: "Region for request signing. Example: eu-west-1."
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[A-Za-z0-9-]{1,63}$')"
                      message: "must be a region: letters, digits and '-', such as eu-west-1"
                      reason: FieldValueInvalid
                  storageClass:
                    description: "Storage class of new objects. Defaults to the bucket's. Example: STANDARD_IA."
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[A-Z0-9_]+$')"
                      message: "must be a storage class: an upper-case word, such as STANDARD_IA"
                      reason: FieldValueInvalid
                required:
                - bucket
                - credentials
                type: object
                x-kubernetes-validations:
                - fieldPath: .bucket
                  message: "the bucket cannot be changed, because backups are stored in it; create another destination"
                  reason: FieldValueForbidden
                  rule: self.bucket == oldSelf.bucket
                - fieldPath: .prefix
                  message: "the prefix cannot be changed, because backups are stored under it; create another destination"
                  reason: FieldValueForbidden
                  rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                - fieldPath: .endpoint
                  message: "an endpoint with http:// needs plainHttp: Allowed; anyone on the network path can then read every key"
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || !self.endpoint.startsWith(''http://'') || self.plainHttp == ''Allowed'''
                - fieldPath: .credentials
                  message: "machine credentials are sent only to Amazon, unless machineCredentials is Sent and the endpoint uses https://; use a Secret"
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || self.credentials.from == ''Secret'' || (self.machineCredentials == ''Sent'' && self.endpoint.startsWith(''https://''))'
                - fieldPath: .machineCredentials
                  message: "machineCredentials applies only to a custom endpoint, and none is set"
                  reason: FieldValueInvalid
                  rule: has(self.endpoint) || self.machineCredentials == 'Withheld'
              signing:
                description: Signing and verification of manifests.
                properties:
                  keySecret:
                    description: "Secret whose privateKey (Ed25519, PEM) signs new manifests."
                    properties:
                      name:
                        description: "Name of the Secret, in this resource's namespace or, for a cluster-scoped resource, in Rekindle's. Example: prod-client-tls."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                    required:
                    - name
                    type: object
                  required:
                    default: false
                    description: Whether restores refuse a backup without a trusted signature.
                    type: boolean
                  trustedKeys:
                    description: "Public keys (Ed25519, PEM) whose signatures are trusted. Example: -----BEGIN PUBLIC KEY-----."
                    items:
                      maxLength: 8192
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^-----BEGIN PUBLIC KEY-----\\n[\\s\\S]+-----END PUBLIC KEY-----\\s*$')"
                        message: "must be a public key in PEM: -----BEGIN PUBLIC KEY-----"
                        reason: FieldValueInvalid
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                type: object
                x-kubernetes-validations:
                - fieldPath: .trustedKeys
                  message: "required needs trustedKeys, otherwise no signature would be trusted"
                  reason: FieldValueRequired
                  rule: '!self.required || has(self.trustedKeys)'
                - message: "set keySecret to sign, trustedKeys to verify, or both"
                  reason: FieldValueRequired
                  rule: has(self.keySecret) || has(self.trustedKeys)
            required:
            - namespaces
            type: object
            x-kubernetes-validations:
            - message: "set exactly one of s3, gcs and pvc"
              reason: FieldValueInvalid
              rule: "[has(self.s3), has(self.gcs), has(self.pvc)].filter(given, given).size() == 1"
            - message: "the kind of store cannot be changed, because backups refer to it; create another destination"
              reason: FieldValueForbidden
              rule: has(self.s3) == has(oldSelf.s3) && has(self.gcs) == has(oldSelf.gcs) && has(self.pvc) == has(oldSelf.pvc)
            - message: "controlPlane needs s3 or gcs, because a volume is lost with the cluster"
              reason: FieldValueInvalid
              rule: '!has(self.controlPlane) || !has(self.pvc)'
            description: The desired state.
          status:
            properties:
              clockSkewMilliseconds:
                description: "How far the store's clock is ahead of the controller's. Presigned URLs require a small skew. Example: 120."
                type: integer
                format: int64
              conditions:
                description: "Ready, Reconciling and Stalled; and PoliciesEnforced, which is false while an admission policy of Rekindle is missing or weakened."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed. Example: 2026-11-27T03:16:00Z."
                      format: date-time
                      type: string
                    message:
                      description: "Human-readable cause and next step. Example: the members etcd-0 and etcd-2 agree, etcd-1 differs; replace etcd-1."
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: "The metadata.generation that this condition is based on. Example: 1."
                      minimum: 0
                      type: integer
                      format: int64
                    reason:
                      description: "Reason code; see docs/reference/reasons.md. Example: SourceHashMismatch."
                      maxLength: 1024
                      minLength: 1
                      type: string
                    status:
                      description: Status of the condition.
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                      type: string
                    type:
                      description: "Condition type. Ready, Reconciling and Stalled follow kstatus: Ready=True means success, Stalled=True means a failure that needs user action. Example: Ready."
                      maxLength: 316
                      minLength: 1
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              discovery:
                description: Result of the last discovery run; see spec.discovery.
                properties:
                  created:
                    description: "Number of EtcdBackups created in the last run. Example: 100."
                    minimum: 0
                    type: integer
                    format: int64
                  durationMilliseconds:
                    description: "How long the last run took. Example: 840."
                    minimum: 0
                    type: integer
                    format: int64
                  elsewhere:
                    description: "Number of snapshots whose namespace does not exist, may not use this destination, or has not granted Rekindle access. Example: 12."
                    minimum: 0
                    type: integer
                    format: int64
                  foreign:
                    description: "Number of objects not recognized as backups of an EtcdBackup: unrelated files, and snapshots whose manifest is missing, unreadable, mismatched or not signed by a trusted key. Example: 2."
                    minimum: 0
                    type: integer
                    format: int64
                  found:
                    description: "Number of examined backups that are complete, trusted and belong to a permitted namespace. Example: 100."
                    minimum: 0
                    type: integer
                    format: int64
                  lastFailureTime:
                    description: "Time of the last failed run, which is retried soon. Absent after a successful run. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  lastRunTime:
                    description: "End time of the last complete run. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  listed:
                    description: "Number of objects that are named like snapshots. Example: 412."
                    minimum: 0
                    type: integer
                    format: int64
                  message:
                    description: "Summary of the last run. Example: 412 snapshots, 100 found, 100 created."
                    maxLength: 4096
                    type: string
                  notes:
                    description: "Examples of the objects counted in foreign and elsewhere, with reasons."
                    items:
                      properties:
                        message:
                          description: "Cause and next step. Example: there is no namespace team-b; create it."
                          maxLength: 4096
                          type: string
                        where:
                          description: "An object key, or a namespace followed by a slash. Example: team-b/."
                          maxLength: 4096
                          type: string
                      required:
                      - message
                      - where
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  observedGeneration:
                    description: "The metadata.generation that the last run was based on. Example: 1."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              findings:
                description: Results of the probe's checks.
                items:
                  properties:
                    check:
                      description: "Name of the check. Example: CreateOnly."
                      maxLength: 253
                      type: string
                    detail:
                      description: "Details and next step. Example: a taken key was refused."
                      maxLength: 4096
                      type: string
                    verdict:
                      description: Result of the check. Bad blocks backups; Warning does not.
                      enum:
                      - Bad
                      - Good
                      - Unknown
                      - Warning
                      type: string
                  required:
                  - check
                  - verdict
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - check
              lastProbeTime:
                description: "Time of the last probe. Example: 2026-11-27T03:16:00Z."
                format: date-time
                type: string
              location:
                description: "URL of the store, without credentials. Example: s3://acme-etcd-backups/production/."
                maxLength: 4096
                type: string
              message:
                description: "Summary of the last probe. Example: all operations that backups need work."
                maxLength: 4096
                type: string
              observedGeneration:
                description: "The metadata.generation that this status is based on. Example: 1."
                minimum: 0
                type: integer
                format: int64
            type: object
            description: The observed state. Only Rekindle writes it.
          apiVersion:
            type: string
            description: "Group and version. Example: rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: EtcdBackupDestination."
          metadata:
            type: object
        type: object
        x-kubernetes-validations:
        - message: "the name must have at most 63 characters, because it is used in labels and other objects"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        required:
        - spec
        description: "EtcdBackupDestination is a bucket or volume for backups, with its connection settings and the namespaces that may use it. Administrators manage it, because a snapshot contains every Secret of its cluster."
    served: true
    storage: true
    subresources:
      status: {}
