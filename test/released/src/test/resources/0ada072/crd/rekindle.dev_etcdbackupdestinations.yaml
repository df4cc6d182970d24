# Made from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackupdestinations.rekindle.dev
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
                description: Whether snapshots are compressed; stock etcdutl restores only those that are neither compressed nor encrypted.
                enum:
                - Gzip
                - None
                type: string
              discovery:
                description: "Looks for backups that have no EtcdBackup, as after the loss of everything, and creates them. Left out, nobody looks."
                properties:
                  interval:
                    default: 1h
                    description: "How often, from 1m to 168h. Example: 1h."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration from 1m to 168h, such as 90s, 10m or 1h30m"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('168h')"
                  limit:
                    default: 100
                    description: "How many backups of each etcd are looked at, the newest by the times in their names. Example: 100."
                    maximum: 1000
                    minimum: 1
                    type: integer
                    format: int32
                type: object
              encryption:
                description: Encryption before anything leaves Rekindle; without it the store's own is used.
                properties:
                  privateKeySecret:
                    description: "Secret with privateKey of one of them, needed to restore; left out, Rekindle can write and cannot read."
                    properties:
                      name:
                        description: "Name of the Secret; there is no namespace to choose. Example: prod-client-tls."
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
                    description: "Public keys of those who can decrypt, as rekindle key generate makes them: at least two different ones, one of them kept offline. Example: {\"primaryKeyId\": 1, \"key\": []}."
                    items:
                      maxLength: 8192
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^\\s*[{][\\s\\S]+[}]\\s*$')"
                        message: "must be a public key as rekindle key generate makes it, in JSON"
                        reason: FieldValueInvalid
                    maxItems: 8
                    minItems: 2
                    type: array
                    x-kubernetes-validations:
                    - message: "holds a private key, which a backup does not need and must not have; give the public one, and make new keys, since others may have read this one"
                      reason: FieldValueInvalid
                      rule: "self.all(key, !key.contains('ASYMMETRIC_PRIVATE'))"
                    x-kubernetes-list-type: set
                required:
                - recipients
                type: object
              gcs:
                description: A bucket of Google Cloud Storage.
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
                    description: Whose certificates are trusted beside the usual ones.
                    properties:
                      configMap:
                        description: They lie in a ConfigMap.
                        properties:
                          key:
                            description: "Which of its values. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object; there is no namespace to choose. Example: store-ca."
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
                        description: They lie in a Secret.
                        properties:
                          key:
                            description: "Which of its values. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object; there is no namespace to choose. Example: store-ca."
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
                    - message: "give exactly one of pem, configMap and secret"
                      reason: FieldValueInvalid
                      rule: "[has(self.pem), has(self.configMap), has(self.secret)].filter(given, given).size() == 1"
                  credentials:
                    description: Who we are to Google.
                    properties:
                      from:
                        description: "Ambient: what Rekindle's pod has, such as workload identity. Secret: a service account's key in the Secret below. None: for emulators."
                        enum:
                        - Ambient
                        - None
                        - Secret
                        type: string
                      secret:
                        description: "Secret with serviceAccountJSON, in the namespace that Rekindle is installed in."
                        properties:
                          name:
                            description: "Name of the Secret; there is no namespace to choose. Example: prod-client-tls."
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
                      message: "secret belongs to from: Secret, which needs it"
                      reason: FieldValueInvalid
                      rule: has(self.secret) == (self.from == 'Secret')
                  customerKeySecret:
                    description: "Encrypts with the value key of this Secret, 32 bytes in Base64, that Google forgets. Who loses it has lost the backups."
                    properties:
                      name:
                        description: "Name of the Secret; there is no namespace to choose. Example: prod-client-tls."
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
                    description: "Another endpoint than Google's public one. Example: https://storage-backup.p.googleapis.com."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?/?$')"
                      message: "must be http:// or https:// and a host, with a port if need be, and nothing else: no user, path or query"
                      reason: FieldValueInvalid
                  kmsKey:
                    description: "Encrypts with this key of Cloud KMS. Example: projects/acme/locations/europe-west3/keyRings/backup/cryptoKeys/etcd."
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^projects/[^/]+/locations/[^/]+/keyRings/[^/]+/cryptoKeys/[^/]+$')"
                      message: "must be a key of Cloud KMS: projects/P/locations/L/keyRings/R/cryptoKeys/K"
                      reason: FieldValueInvalid
                  prefix:
                    description: "Everything lies below it. Cannot be changed. Example: production/."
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
                    description: "The project that pays for requests; left out, the credentials' own. Example: acme-backup."
                    maxLength: 63
                    minLength: 6
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z][a-z0-9:.-]{4,61}[a-z0-9]$')"
                      message: "must be the id of a project: lower-case letters, digits and '-'"
                      reason: FieldValueInvalid
                  proxy:
                    description: "A proxy on the way; its login cannot be given here. Example: http://proxy.corp:3128."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^http://([A-Za-z0-9.-]+|[[][0-9A-Fa-f:.]+[]]):[0-9]{1,5}$')"
                      message: must be http://host:port without a user
                      reason: FieldValueInvalid
                  storageClass:
                    description: "Storage class of new objects; left out, the bucket's. Example: NEARLINE."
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
                  message: "the bucket cannot be changed, since backups lie in it; create another destination"
                  reason: FieldValueForbidden
                  rule: self.bucket == oldSelf.bucket
                - fieldPath: .prefix
                  message: "the prefix cannot be changed, since backups lie below it; create another destination"
                  reason: FieldValueForbidden
                  rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                - fieldPath: .endpoint
                  message: "credentials are not sent in the clear; an endpoint with http:// is for an emulator, with credentials.from: None"
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || !self.endpoint.startsWith(''http://'') || self.credentials.from == ''None'''
                - fieldPath: .credentials
                  message: credentials of the machine are sent to Google's own hosts only; name a Secret
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || self.credentials.from != ''Ambient'''
                - fieldPath: .customerKeySecret
                  message: give either kmsKey or customerKeySecret
                  reason: FieldValueInvalid
                  rule: '!(has(self.kmsKey) && has(self.customerKeySecret))'
              jobs:
                description: "Pods of backups to this destination with execution: Job."
                properties:
                  cpu:
                    default: 100m
                    description: "How much CPU each asks for. Example: 250m."
                    maxLength: 16
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([1-9][0-9]{0,3}|[1-9][0-9]{0,6}m)$')"
                      message: "must be an amount of CPU: cores, or thousandths such as 250m"
                      reason: FieldValueInvalid
                  memory:
                    default: 384Mi
                    description: "How much memory each asks for, and may have at most. Example: 512Mi."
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
                    description: "Labels of the nodes that may run them. Example: pool: backups."
                    type: object
                    maxProperties: 64
                  priorityClassName:
                    description: "Name of their PriorityClass. Example: backups."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                  tolerations:
                    description: Taints that they bear.
                    items:
                      properties:
                        effect:
                          description: "Effect of the taint; left out: any."
                          enum:
                          - NoExecute
                          - NoSchedule
                          - PreferNoSchedule
                          type: string
                        key:
                          description: "Key of the taint; left out: any. Example: node-role.kubernetes.io/control-plane."
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')"
                            message: "must be the key of a label, such as node-role.kubernetes.io/control-plane"
                            reason: FieldValueInvalid
                        operator:
                          default: Equal
                          description: "Whether the value has to be the same, or the key is enough."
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
                        message: "a toleration without a key needs operator: Exists, and bears every taint"
                        reason: FieldValueInvalid
                        rule: has(self.key) || self.operator == 'Exists'
                      - fieldPath: .value
                        message: "value belongs to operator: Equal"
                        reason: FieldValueInvalid
                        rule: '!has(self.value) || self.operator == ''Equal'''
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  ttlAfterFinished:
                    default: 10m
                    description: "How long a Job that is over stays to be looked at, from 1m to 24h. Example: 1h."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')"
                type: object
              namespaces:
                description: "Which namespaces may name this destination. Whoever may write to one can keep every key of an etcd in it, and whoever may read can restore them."
                properties:
                  from:
                    description: How they are chosen.
                    enum:
                    - All
                    - Labels
                    - Names
                    type: string
                  matchLabels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                    description: "For from: Labels, namespaces that carry all of these. Example: rekindle.dev/destination: offsite."
                    type: object
                    maxProperties: 64
                  names:
                    description: "For from: Names, these. Example: team-a."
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
                  message: "names belongs to from: Names, which needs it"
                  reason: FieldValueInvalid
                  rule: has(self.names) == (self.from == 'Names')
                - fieldPath: .matchLabels
                  message: "matchLabels belongs to from: Labels, which needs it"
                  reason: FieldValueInvalid
                  rule: has(self.matchLabels) == (self.from == 'Labels')
              probeInterval:
                default: 5m
                description: "How often it is looked whether the store works, from 30s to 24h. Example: 5m."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 30s to 24h, such as 90s, 10m or 1h30m"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('30s') && duration(self) <= duration('24h')"
              pvc:
                description: "A volume in the namespace that Rekindle is installed in. A directory of a node is one, too, as a PersistentVolume of kind local."
                properties:
                  claimName:
                    description: "Name of the PersistentVolumeClaim, in the namespace that Rekindle is installed in. A pod that Rekindle starts there mounts it and serves it to the controller and to pods that are restored. Cannot be changed. Example: etcd-backups."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                  prefix:
                    description: "Directory on it. Cannot be changed. Example: production/."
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
                    description: "Taints that the pod bears which serves the volume, such as those of the only node that has it."
                    items:
                      properties:
                        effect:
                          description: "Effect of the taint; left out: any."
                          enum:
                          - NoExecute
                          - NoSchedule
                          - PreferNoSchedule
                          type: string
                        key:
                          description: "Key of the taint; left out: any. Example: node-role.kubernetes.io/control-plane."
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')"
                            message: "must be the key of a label, such as node-role.kubernetes.io/control-plane"
                            reason: FieldValueInvalid
                        operator:
                          default: Equal
                          description: "Whether the value has to be the same, or the key is enough."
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
                        message: "a toleration without a key needs operator: Exists, and bears every taint"
                        reason: FieldValueInvalid
                        rule: has(self.key) || self.operator == 'Exists'
                      - fieldPath: .value
                        message: "value belongs to operator: Equal"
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
                  message: "the volume cannot be changed, since backups lie on it; create another destination"
                  reason: FieldValueForbidden
                  rule: self.claimName == oldSelf.claimName
                - fieldPath: .prefix
                  message: "the prefix cannot be changed, since backups lie below it; create another destination"
                  reason: FieldValueForbidden
                  rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
              s3:
                description: "A bucket of Amazon S3, or of a store that speaks its language."
                properties:
                  addressing:
                    description: "How the bucket is named in a request. Left out, it is VirtualHost at Amazon and Path elsewhere."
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
                    description: "Whose certificates are trusted, in place of the usual ones."
                    properties:
                      configMap:
                        description: They lie in a ConfigMap.
                        properties:
                          key:
                            description: "Which of its values. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object; there is no namespace to choose. Example: store-ca."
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
                        description: They lie in a Secret.
                        properties:
                          key:
                            description: "Which of its values. Example: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - rule: "self.matches(r'^[-._a-zA-Z0-9]+$')"
                              message: "must be a key of a Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                              reason: FieldValueInvalid
                          name:
                            description: "Name of the object; there is no namespace to choose. Example: store-ca."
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
                    - message: "give exactly one of pem, configMap and secret"
                      reason: FieldValueInvalid
                      rule: "[has(self.pem), has(self.configMap), has(self.secret)].filter(given, given).size() == 1"
                  checksums:
                    default: Strict
                    description: "Who finds damage. Strict: the store; if it cannot, objects are read back, and status.findings says so. Compatible: objects are always read back."
                    enum:
                    - Compatible
                    - Strict
                    type: string
                  createOnly:
                    default: Native
                    description: "Rekindle always checks that a key is free before it publishes. Native: the store is told to refuse a taken key, too; status.findings says whether it does. HeadGuard: it is not."
                    enum:
                    - HeadGuard
                    - Native
                    type: string
                  credentials:
                    description: Who we are to the store.
                    properties:
                      from:
                        description: "Ambient: what Rekindle's pod has, such as IRSA, Pod Identity or an instance's role. WebIdentity: the role below, by the pod's token. Secret: keys in the Secret below."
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
                        description: "Secret with accessKeyID, secretAccessKey and, if need be, sessionToken, in the namespace that Rekindle is installed in."
                        properties:
                          name:
                            description: "Name of the Secret; there is no namespace to choose. Example: prod-client-tls."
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
                      message: "secret belongs to from: Secret, which needs it"
                      reason: FieldValueInvalid
                      rule: has(self.secret) == (self.from == 'Secret')
                    - fieldPath: .roleArn
                      message: "roleArn belongs to from: WebIdentity, which needs it"
                      reason: FieldValueInvalid
                      rule: has(self.roleArn) == (self.from == 'WebIdentity')
                  encryption:
                    description: "Who encrypts objects at rest; left out, it is as the bucket is set up."
                    properties:
                      bucketKey:
                        description: "Whether S3 asks the key service once for a bucket rather than once for an object; left out, as the bucket is set up."
                        enum:
                        - Disabled
                        - Enabled
                        type: string
                      customerKeySecret:
                        description: "Secret with key: 32 bytes in Base64. Who loses it has lost the backups."
                        properties:
                          name:
                            description: "Name of the Secret; there is no namespace to choose. Example: prod-client-tls."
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
                        description: "The key of KmsKey; left out, the account's default. Example: arn:aws:kms:eu-west-1:123456789012:key/0d1c9f02-5d0e-4c7b-9a39-3f5f2f0d8c11."
                        maxLength: 2048
                        minLength: 1
                        type: string
                      mode:
                        description: "StoreKey is SSE-S3, KmsKey is SSE-KMS, CustomerKey is SSE-C, with a key that the store forgets."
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
                      message: "kmsKeyId and bucketKey belong to mode: KmsKey"
                      reason: FieldValueInvalid
                      rule: self.mode == 'KmsKey' || (!has(self.kmsKeyId) && !has(self.bucketKey))
                    - fieldPath: .customerKeySecret
                      message: "customerKeySecret belongs to mode: CustomerKey, which needs it"
                      reason: FieldValueInvalid
                      rule: has(self.customerKeySecret) == (self.mode == 'CustomerKey')
                  endpoint:
                    description: "Another store than Amazon's. Example: https://minio.storage.svc:9000."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?/?$')"
                      message: "must be http:// or https:// and a host, with a port if need be, and nothing else: no user, path or query"
                      reason: FieldValueInvalid
                  machineCredentials:
                    default: Withheld
                    description: Whether another store than Amazon's may see requests signed with the machine's credentials.
                    enum:
                    - Sent
                    - Withheld
                    type: string
                  objectLock:
                    description: "Locks every object against deletion; left out, the bucket's own rule holds."
                    properties:
                      days:
                        description: "For how long, in days. Example: 30."
                        maximum: 36500
                        minimum: 1
                        type: integer
                        format: int32
                      mode:
                        description: "Who can lift it: users with a special permission (Governance), or nobody at all until it ends (Compliance)."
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
                    description: "Everything lies below it. Cannot be changed. Example: production/."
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
                    description: "Whether the store may have a private address, as one inside this cluster has."
                    enum:
                    - Allowed
                    - Refused
                    type: string
                  proxy:
                    description: "A proxy on the way; its login cannot be given here. Example: http://proxy.corp:3128."
                    maxLength: 300
                    minLength: 8
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^http://([A-Za-z0-9.-]+|[[][0-9A-Fa-f:.]+[]]):[0-9]{1,5}$')"
                      message: must be http://host:port without a user
                      reason: FieldValueInvalid
                  region:
                    default: us-east-1
                    description: "What requests are signed for. Example: eu-west-1."
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[A-Za-z0-9-]{1,63}$')"
                      message: "must be a region: letters, digits and '-', such as eu-west-1"
                      reason: FieldValueInvalid
                  storageClass:
                    description: "Storage class of new objects; left out, the bucket's. Example: STANDARD_IA."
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
                  message: "the bucket cannot be changed, since backups lie in it; create another destination"
                  reason: FieldValueForbidden
                  rule: self.bucket == oldSelf.bucket
                - fieldPath: .prefix
                  message: "the prefix cannot be changed, since backups lie below it; create another destination"
                  reason: FieldValueForbidden
                  rule: has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)
                - fieldPath: .endpoint
                  message: "an endpoint with http:// needs plainHttp: Allowed; who is on the way can then read every key"
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || !self.endpoint.startsWith(''http://'') || self.plainHttp == ''Allowed'''
                - fieldPath: .credentials
                  message: "credentials of the machine go to Amazon only, unless machineCredentials is Sent and the endpoint has https://; name a Secret"
                  reason: FieldValueInvalid
                  rule: '!has(self.endpoint) || self.credentials.from == ''Secret'' || (self.machineCredentials == ''Sent'' && self.endpoint.startsWith(''https://''))'
                - fieldPath: .machineCredentials
                  message: "machineCredentials is about an endpoint that is not Amazon's, and none is given"
                  reason: FieldValueInvalid
                  rule: has(self.endpoint) || self.machineCredentials == 'Withheld'
              signing:
                description: Signatures of manifests.
                properties:
                  keySecret:
                    description: Secret with privateKey in PEM (Ed25519) that new manifests are signed with.
                    properties:
                      name:
                        description: "Name of the Secret; there is no namespace to choose. Example: prod-client-tls."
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
                    description: Whether a backup without a signature that is believed is refused by restores.
                    type: boolean
                  trustedKeys:
                    description: "Public keys in PEM (Ed25519) whose signatures are believed. Example: -----BEGIN PUBLIC KEY-----."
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
                  message: "required needs trustedKeys, or every signature would be a stranger's"
                  reason: FieldValueRequired
                  rule: '!self.required || has(self.trustedKeys)'
                - message: "give keySecret to sign, trustedKeys to check, or both"
                  reason: FieldValueRequired
                  rule: has(self.keySecret) || has(self.trustedKeys)
            required:
            - namespaces
            type: object
            x-kubernetes-validations:
            - message: "give exactly one of s3, gcs and pvc"
              reason: FieldValueInvalid
              rule: "[has(self.s3), has(self.gcs), has(self.pvc)].filter(given, given).size() == 1"
            - message: "a destination cannot become another kind of store, since backups name it; create another one"
              reason: FieldValueForbidden
              rule: has(self.s3) == has(oldSelf.s3) && has(self.gcs) == has(oldSelf.gcs) && has(self.pvc) == has(oldSelf.pvc)
            description: What is asked for.
          status:
            properties:
              clockSkewMilliseconds:
                description: "By how much the store's clock is ahead of ours; presigned URLs need it to be small. Example: 120."
                type: integer
                format: int64
              conditions:
                description: "What is so: Ready, Reconciling and Stalled."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed. Example: 2026-11-27T03:16:00Z."
                      format: date-time
                      type: string
                    message:
                      description: "The same for people: what, where, expected and found, what to do next. Example: the members etcd-0 and etcd-2 agree, etcd-1 differs; replace etcd-1."
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: "The metadata.generation that this was said of. Example: 1."
                      minimum: 0
                      type: integer
                      format: int64
                    reason:
                      description: "Why, in one word of the list in docs/reference/reasons.md. Example: SourceHashMismatch."
                      maxLength: 1024
                      minLength: 1
                      type: string
                    status:
                      description: Whether it is so.
                      enum:
                      - "False"
                      - "True"
                      - Unknown
                      type: string
                    type:
                      description: "What is so. Ready, Reconciling and Stalled are as kstatus defines them: Ready=True is success, Stalled=True is a failure for good. Example: Ready."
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
                description: "What was found when it was last looked through, as spec.discovery asks."
                properties:
                  created:
                    description: "EtcdBackups that were created for them in the last run. Example: 100."
                    minimum: 0
                    type: integer
                    format: int64
                  durationMilliseconds:
                    description: "How long the last run took. Example: 840."
                    minimum: 0
                    type: integer
                    format: int64
                  elsewhere:
                    description: "Snapshots of namespaces that are not there, may not use this destination, or do not let Rekindle work in them. Example: 12."
                    minimum: 0
                    type: integer
                    format: int64
                  foreign:
                    description: "What is no backup that an EtcdBackup has made: without a manifest, with one that is unreadable, of another object or signed by nobody that is trusted, or another file. Example: 2."
                    minimum: 0
                    type: integer
                    format: int64
                  found:
                    description: "Of the newest of each etcd: backups that are whole, trusted and of this destination's namespaces. Example: 100."
                    minimum: 0
                    type: integer
                    format: int64
                  lastFailureTime:
                    description: "When a run last broke off; it is tried again soon. Absent after one that did not. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  lastRunTime:
                    description: "When the last run came to its end. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  listed:
                    description: "Snapshots that lie there by their names. Example: 412."
                    minimum: 0
                    type: integer
                    format: int64
                  message:
                    description: "What came of it. Example: 412 snapshots, 100 found, 100 created."
                    maxLength: 4096
                    type: string
                  notes:
                    description: "Some of the foreign and the elsewhere, and why."
                    items:
                      properties:
                        message:
                          description: "Why, and what to do. Example: there is no namespace team-b; create it."
                          maxLength: 4096
                          type: string
                        where:
                          description: "A key, or a namespace and /. Example: team-b/."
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
                    description: "The metadata.generation that the last run was about. Example: 1."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              findings:
                description: What the store can and cannot do.
                items:
                  properties:
                    check:
                      description: "What was tried. Example: CreateOnly."
                      maxLength: 253
                      type: string
                    detail:
                      description: "Details, and what to do. Example: a taken key was refused."
                      maxLength: 4096
                      type: string
                    verdict:
                      description: "What was found: Bad stands in the way of backups, Warning is for a person to know."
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
                description: "When the store was last tried. Example: 2026-11-27T03:16:00Z."
                format: date-time
                type: string
              location:
                description: "Where it is, without secrets. Example: s3://acme-etcd-backups/production/."
                maxLength: 4096
                type: string
              message:
                description: "What was found last, in one sentence. Example: everything that a backup needs works."
                maxLength: 4096
                type: string
              observedGeneration:
                description: "The metadata.generation that this status is about. Example: 1."
                minimum: 0
                type: integer
                format: int64
            type: object
            description: What became of it. Rekindle alone writes it.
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
        - message: "a name has up to 63 characters, since labels and other objects carry it"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        required:
        - spec
        description: "EtcdBackupDestination is a place where backups live: a bucket or a volume, how to reach it, and which namespaces may use it. It belongs to administrators, since a snapshot holds every Secret of its cluster."
    served: true
    storage: true
    subresources:
      status: {}
