# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackups.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: rekindle.dev
  names:
    kind: EtcdBackup
    categories:
    - rekindle
    plural: etcdbackups
    shortNames:
    - eb
    singular: etcdbackup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.cluster
      name: Cluster
      type: string
    - jsonPath: .status.snapshot.revision
      name: Revision
      type: integer
    - jsonPath: .status.displaySize
      name: Size
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.destination.name
      name: Destination
      priority: 1
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Copied\")].status"
      name: Copied
      priority: 1
      type: string
    - jsonPath: .status.object.key
      name: Object
      priority: 1
      type: string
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
              copies:
                description: "Up to four additional destinations. Each receives a verified copy after the backup completes; see status.copies. Cannot be changed. Example: elsewhere."
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                  - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                    reason: FieldValueInvalid
                maxItems: 4
                type: array
                x-kubernetes-list-type: set
              deletionPolicy:
                default: Retain
                description: "Whether the stored object is kept when this resource is deleted. Delete removes exactly the version that this backup wrote, and its manifest. Can be changed at any time."
                enum:
                - Delete
                - Retain
                type: string
              destination:
                description: Where to store the backup. Cannot be changed.
                properties:
                  name:
                    description: "Name of an EtcdBackupDestination that this namespace may use. Example: offsite."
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
              execution:
                default: InProcess
                description: "Where the backup runs. Job uses a pod for each attempt, so large fleets scale with the cluster's capacity. The destination configures the pod's resources and placement. Cannot be changed."
                enum:
                - InProcess
                - Job
                type: string
              maxAttempts:
                default: 3
                description: "Maximum number of attempts for a backup. Permanent errors are not retried. Cannot be changed. Example: 3."
                maximum: 10
                minimum: 1
                type: integer
                format: int32
              memberComparison:
                default: Compare
                description: Whether to compare the snapshot with other members. Use Skip if streaming a second member's database is too expensive. Cannot be changed.
                enum:
                - Compare
                - Skip
                type: string
              source:
                description: The etcd to back up. Cannot be changed.
                properties:
                  auth:
                    description: "Credentials, if etcd authentication is enabled. Defaults to the root password of the pods."
                    properties:
                      secret:
                        description: "Secret with the keys username and password, or with root's password in one key such as etcd-root-password. The user needs etcd's root role to take a snapshot."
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
                    - secret
                    type: object
                  controlPlane:
                    description: "The cluster's own etcd, which its nodes back up to their disks. Only in the namespace rekindle-nodes, with the destination named node."
                    properties:
                      nodeCount:
                        description: "Selects only the first of the matching nodes by name. Unset or 0 selects all. Example: 2."
                        maximum: 32
                        minimum: 0
                        type: integer
                        format: int32
                      nodeName:
                        description: "Selects only this node. Example: m1."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                      nodeSelector:
                        additionalProperties:
                          maxLength: 63
                          type: string
                        description: "Labels that a control-plane node must all have. By default, every one is selected. Example: topology.kubernetes.io/zone: a."
                        type: object
                        maxProperties: 64
                    type: object
                  endpoints:
                    description: Members identified by their client URLs.
                    properties:
                      discovery:
                        default: Advertised
                        description: "Whether to also contact the URLs that members advertise, or only the listed ones."
                        enum:
                        - Advertised
                        - NamedOnly
                        type: string
                      name:
                        description: "Name under which the backups of this etcd are stored. Example: edge."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      urls:
                        description: "Client URLs of the members. Example: https://10.0.0.1:2379."
                        items:
                          maxLength: 300
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^https?://([A-Za-z0-9._-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')"
                            message: "must be http:// or https://, a host and a port, and nothing else: no user, path or query"
                            reason: FieldValueInvalid
                        maxItems: 16
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: set
                    required:
                    - name
                    - urls
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .urls
                      message: "all URLs must use the same scheme, https:// or http://"
                      reason: FieldValueInvalid
                      rule: "!(self.urls.exists(url, url.startsWith('https://')) && self.urls.exists(url, url.startsWith('http://')))"
                  etcdCluster:
                    description: An EtcdCluster of etcd-operator (operator.etcd.io).
                    properties:
                      name:
                        description: "Name of the EtcdCluster in this namespace. Example: prod."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                    required:
                    - name
                    type: object
                  owner:
                    description: "A Deployment with one replica, an EtcdCluster of cozystack's operator, or any other object that owns the pods directly."
                    properties:
                      apiVersion:
                        description: "Group and version of the owner. Example: apps/v1."
                        maxLength: 253
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9]+((alpha|beta)[0-9]+)?$')"
                          message: "must be an API version, such as apps/v1"
                          reason: FieldValueInvalid
                      container:
                        default: etcd
                        description: "Name of the etcd container. Example: etcd."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      kind:
                        description: "Kind of the owner. Example: Deployment."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[A-Z][A-Za-z0-9]*$')"
                          message: "must be a kind, such as StatefulSet"
                          reason: FieldValueInvalid
                      name:
                        description: "Name of the object in this namespace. Example: etcd."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                    required:
                    - apiVersion
                    - kind
                    - name
                    type: object
                  statefulSet:
                    description: A StatefulSet whose pods are the members.
                    properties:
                      container:
                        default: etcd
                        description: "Name of the etcd container. Example: etcd."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      name:
                        description: "Name of the StatefulSet in this namespace. Example: etcd."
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
                  tls:
                    description: TLS settings for etcd. By default they are detected from the pods.
                    properties:
                      secret:
                        description: "Secret with ca.crt and, if etcd requires a client certificate, tls.crt and tls.key. Without ca.crt, the CA that etcd's pods mount is trusted."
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
                      serverName:
                        description: "Name to verify in etcd's certificate, if it differs from the URL's host. Example: etcd.prod.svc."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$')"
                          message: must be a host name
                          reason: FieldValueInvalid
                    required:
                    - secret
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "set exactly one of etcdCluster, statefulSet, owner, endpoints and controlPlane"
                  reason: FieldValueInvalid
                  rule: "[has(self.etcdCluster), has(self.statefulSet), has(self.owner), has(self.endpoints), has(self.controlPlane)].filter(given, given).size() == 1"
                - fieldPath: .tls
                  message: "tls requires https:// URLs, but endpoints.urls contains an http:// URL"
                  reason: FieldValueInvalid
                  rule: "!has(self.endpoints) || !has(self.tls) || !self.endpoints.urls.exists(url, url.startsWith('http://'))"
                - message: the nodes use their own certificates; remove tls and auth
                  reason: FieldValueInvalid
                  rule: '!has(self.controlPlane) || !(has(self.tls) || has(self.auth))'
              survivor:
                description: "For an etcd that has lost its quorum: the member to back up, by pod name or by its URL in source.endpoints. Its data may not be the newest, so status.source.withoutQuorum is set and a restore of latest never selects the backup. Example: etcd-0."
                maxLength: 300
                minLength: 1
                type: string
              timeout:
                default: 1h
                description: "Time limit for all attempts of a backup, from 1m to 24h. Cannot be changed. Example: 1h30m."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')"
            required:
            - destination
            - source
            type: object
            x-kubernetes-validations:
            - fieldPath: .source
              message: the source of a backup cannot be changed; create another EtcdBackup
              reason: FieldValueForbidden
              rule: self.source == oldSelf.source
            - fieldPath: .destination
              message: the destination of a backup cannot be changed; create another EtcdBackup
              reason: FieldValueForbidden
              rule: self.destination == oldSelf.destination
            - fieldPath: .copies
              message: copies must not include the backup's own destination; remove destination.name from copies
              reason: FieldValueInvalid
              rule: '!has(self.copies) || !(self.destination.name in self.copies)'
            - fieldPath: .copies
              message: the copies of a backup cannot be changed; use rekindle copy to add one
              reason: FieldValueForbidden
              rule: has(self.copies) == has(oldSelf.copies) && (!has(self.copies) || self.copies == oldSelf.copies)
            - fieldPath: .memberComparison
              message: memberComparison cannot be changed; create another EtcdBackup
              reason: FieldValueForbidden
              rule: self.memberComparison == oldSelf.memberComparison
            - fieldPath: .execution
              message: execution cannot be changed; create another EtcdBackup
              reason: FieldValueForbidden
              rule: self.execution == oldSelf.execution
            - fieldPath: .maxAttempts
              message: maxAttempts cannot be changed; create another EtcdBackup
              reason: FieldValueForbidden
              rule: self.maxAttempts == oldSelf.maxAttempts
            - fieldPath: .timeout
              message: timeout cannot be changed; create another EtcdBackup
              reason: FieldValueForbidden
              rule: self.timeout == oldSelf.timeout
            - fieldPath: .survivor
              message: survivor cannot be changed; create another EtcdBackup
              reason: FieldValueForbidden
              rule: has(self.survivor) == has(oldSelf.survivor) && (!has(self.survivor) || self.survivor == oldSelf.survivor)
            - message: "a backup of the control plane is stored on its node and copied as the schedule says; set destination.name to node, and remove copies and survivor"
              reason: FieldValueInvalid
              rule: '!has(self.source.controlPlane) || (self.destination.name == ''node'' && !has(self.copies) && !has(self.survivor))'
            description: The desired state.
          status:
            properties:
              attempts:
                description: "The last ten attempts, oldest first."
                items:
                  properties:
                    endTime:
                      description: "End time; absent while the attempt runs. Example: 2026-11-27T03:17:12Z."
                      format: date-time
                      type: string
                    id:
                      description: "ID stored in the object's metadata, to find the object if a status update is lost. Example: 5f3a9c1e-1."
                      maxLength: 253
                      type: string
                    key:
                      description: "Object key that the attempt writes. Example: team-a/prod/nightly-20261127T031600Z.db."
                      maxLength: 4096
                      type: string
                    member:
                      description: "Member that the attempt reads from. Example: prod-1."
                      maxLength: 253
                      type: string
                    message:
                      description: "Human-readable failure message. Example: etcd https://10.0.0.1:2379: no byte for 30 s."
                      maxLength: 4096
                      type: string
                    number:
                      description: "Attempt number, starting at 1. Example: 1."
                      minimum: 1
                      type: integer
                      format: int32
                    reason:
                      description: "Failure reason; see docs/reference/reasons.md. Example: StreamStalled."
                      maxLength: 253
                      type: string
                    startTime:
                      description: "Start time. Example: 2026-11-27T03:16:00Z."
                      format: date-time
                      type: string
                  required:
                  - id
                  - number
                  - startTime
                  type: object
                maxItems: 10
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - number
              cluster:
                description: "Name of the etcd cluster. Example: prod."
                maxLength: 253
                type: string
              completionTime:
                description: "Time when the backup finished. Example: 2026-11-27T03:17:12Z."
                format: date-time
                type: string
              conditions:
                description: "Ready, Reconciling and Stalled; and Copied if copies were requested."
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
              copies:
                description: "State of each requested copy, after the backup has completed."
                items:
                  properties:
                    attempts:
                      description: "Number of attempts. Example: 1."
                      minimum: 0
                      type: integer
                      format: int32
                    destination:
                      description: "Name of the EtcdBackupDestination. Example: elsewhere."
                      maxLength: 253
                      type: string
                    endTime:
                      description: "End time of the last attempt; absent while it runs. Example: 2026-11-27T03:18:02Z."
                      format: date-time
                      type: string
                    message:
                      description: "Human-readable failure message. Example: s3://elsewhere/: connection refused."
                      maxLength: 4096
                      type: string
                    object:
                      description: The stored copy.
                      properties:
                        checksum:
                          description: "Checksum recorded by the store. Example: crc32c:e3069283."
                          maxLength: 253
                          type: string
                        destination:
                          description: "Name of the EtcdBackupDestination. Example: offsite."
                          maxLength: 253
                          type: string
                        encrypted:
                          description: Whether the object is encrypted for the destination's recipients.
                          type: boolean
                        key:
                          description: "Object key, relative to the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db."
                          maxLength: 4096
                          type: string
                        manifestKey:
                          description: "Key of the manifest. Example: team-a/prod/nightly-20261127T031600Z.manifest.json."
                          maxLength: 4096
                          type: string
                        manifestVersion:
                          description: "Version of the manifest. Example: 1764213432000000."
                          maxLength: 4096
                          type: string
                        sha256:
                          description: "SHA-256 of the stored bytes. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                          maxLength: 253
                          type: string
                        size:
                          description: "Stored size in bytes. Example: 3865470566."
                          minimum: 1
                          type: integer
                          format: int64
                        version:
                          description: "Version ID or generation reported by the store. Example: 3HL4kqtJvjVBH40Nrjfkd."
                          maxLength: 4096
                          type: string
                      required:
                      - destination
                      - key
                      - sha256
                      - size
                      type: object
                    phase:
                      description: Phase of the copy.
                      enum:
                      - Completed
                      - Deleting
                      - Failed
                      - Pending
                      - Queued
                      - Retrying
                      - Running
                      type: string
                    progress:
                      description: Progress of the running attempt.
                      properties:
                        bytesDone:
                          description: "Bytes processed. Example: 1073741824."
                          minimum: 0
                          type: integer
                          format: int64
                        bytesPerSecond:
                          description: "Recent throughput. Example: 104857600."
                          minimum: 0
                          type: integer
                          format: int64
                        bytesTotal:
                          description: "Total bytes; absent until known. Example: 3865470566."
                          minimum: 0
                          type: integer
                          format: int64
                        percent:
                          description: "Percentage of bytes processed. Example: 27."
                          maximum: 100
                          minimum: 0
                          type: integer
                          format: int32
                        step:
                          description: "Current step. Example: Stream."
                          maxLength: 253
                          type: string
                        time:
                          description: "Time of this update. Example: 2026-11-27T03:16:05Z."
                          format: date-time
                          type: string
                      type: object
                    reason:
                      description: "Why the copy is missing; see docs/reference/reasons.md. Example: StoreUnavailable."
                      maxLength: 253
                      type: string
                    startTime:
                      description: "Start time of the last attempt. Example: 2026-11-27T03:17:13Z."
                      format: date-time
                      type: string
                  required:
                  - attempts
                  - destination
                  - phase
                  type: object
                maxItems: 4
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - destination
              discovered:
                description: Set if discovery created this resource for an existing stored backup.
                properties:
                  backupUid:
                    description: "UID of the original EtcdBackup, from the manifest. Example: 5f3a9c1e-0b44-4d0f-9a53-7f4b7d0a2c11."
                    maxLength: 253
                    type: string
                  time:
                    description: "Time of discovery. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  verifyAnswered:
                    description: "Last handled value of the rekindle.dev/verify annotation; a new value triggers another verification. Example: 2026-11-27."
                    maxLength: 4096
                    type: string
                  verifyTime:
                    description: "Time of the last verification. Example: 2026-11-27T03:18:00Z."
                    format: date-time
                    type: string
                required:
                - backupUid
                - time
                type: object
              displaySize:
                description: "Human-readable snapshot size. Example: 3.9 GB."
                maxLength: 253
                type: string
              message:
                description: "Human-readable summary of the current state. Example: stored 3.9 GB at revision 81204, all 3 members agree."
                maxLength: 4096
                type: string
              node:
                description: "For the control plane: the node that takes or has the backup."
                properties:
                  certificatesExpire:
                    description: "When the first certificate among the saved files expires. Example: 2027-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  distribution:
                    description: "The node's Kubernetes distribution. Example: kubeadm."
                    maxLength: 253
                    type: string
                  files:
                    description: "The snapshot, then the archive of the control plane's files if the backup has one."
                    items:
                      properties:
                        path:
                          description: "Path on the node. Example: /var/lib/rekindle/backup-20261127T031600Z.db."
                          maxLength: 4096
                          type: string
                        size:
                          description: "Size in bytes. Example: 3865470566."
                          minimum: 0
                          type: integer
                          format: int64
                      required:
                      - path
                      - size
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  kubernetesVersion:
                    description: "The node's Kubernetes version. Example: v1.36.3."
                    maxLength: 253
                    type: string
                  name:
                    description: "Name of the node. Example: m1."
                    maxLength: 253
                    type: string
                required:
                - name
                type: object
              object:
                description: The stored object.
                properties:
                  checksum:
                    description: "Checksum recorded by the store. Example: crc32c:e3069283."
                    maxLength: 253
                    type: string
                  destination:
                    description: "Name of the EtcdBackupDestination. Example: offsite."
                    maxLength: 253
                    type: string
                  encrypted:
                    description: Whether the object is encrypted for the destination's recipients.
                    type: boolean
                  key:
                    description: "Object key, relative to the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db."
                    maxLength: 4096
                    type: string
                  manifestKey:
                    description: "Key of the manifest. Example: team-a/prod/nightly-20261127T031600Z.manifest.json."
                    maxLength: 4096
                    type: string
                  manifestVersion:
                    description: "Version of the manifest. Example: 1764213432000000."
                    maxLength: 4096
                    type: string
                  sha256:
                    description: "SHA-256 of the stored bytes. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                    maxLength: 253
                    type: string
                  size:
                    description: "Stored size in bytes. Example: 3865470566."
                    minimum: 1
                    type: integer
                    format: int64
                  version:
                    description: "Version ID or generation reported by the store. Example: 3HL4kqtJvjVBH40Nrjfkd."
                    maxLength: 4096
                    type: string
                required:
                - destination
                - key
                - sha256
                - size
                type: object
              observedGeneration:
                description: "The metadata.generation that this status is based on. Example: 1."
                minimum: 0
                type: integer
                format: int64
              phase:
                description: Summary of the conditions.
                enum:
                - Completed
                - Deleting
                - Failed
                - Pending
                - Queued
                - Retrying
                - Running
                type: string
              progress:
                description: Progress of the running attempt.
                properties:
                  bytesDone:
                    description: "Bytes processed. Example: 1073741824."
                    minimum: 0
                    type: integer
                    format: int64
                  bytesPerSecond:
                    description: "Recent throughput. Example: 104857600."
                    minimum: 0
                    type: integer
                    format: int64
                  bytesTotal:
                    description: "Total bytes; absent until known. Example: 3865470566."
                    minimum: 0
                    type: integer
                    format: int64
                  percent:
                    description: "Percentage of bytes processed. Example: 27."
                    maximum: 100
                    minimum: 0
                    type: integer
                    format: int32
                  step:
                    description: "Current step. Example: Stream."
                    maxLength: 253
                    type: string
                  time:
                    description: "Time of this update. Example: 2026-11-27T03:16:05Z."
                    format: date-time
                    type: string
                type: object
              queuePosition:
                description: "Number of backups ahead in the queue; 0 is next. Example: 2."
                minimum: 0
                type: integer
                format: int32
              snapshot:
                description: Verified properties of the snapshot.
                properties:
                  alarms:
                    description: "Active alarms. Example: NOSPACE."
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: set
                  authEnabled:
                    description: "Whether authentication was enabled, in which case the restored etcd requires credentials."
                    type: boolean
                  clusterVersion:
                    description: "etcd's cluster version. Example: 3.6.0."
                    maxLength: 253
                    type: string
                  compactRevision:
                    description: "Revision of the last compaction; absent if never compacted. Example: 80000."
                    type: integer
                    format: int64
                  hashKv:
                    description: "etcd's HashKV at the revision. Example: 5d1c9f02."
                    maxLength: 253
                    type: string
                  leases:
                    description: "Number of leases. Example: 120."
                    minimum: 0
                    type: integer
                    format: int64
                  liveKeys:
                    description: "Number of keys at the latest revision. Example: 41010."
                    minimum: 0
                    type: integer
                    format: int64
                  revision:
                    description: "Revision of the last write. Example: 81204."
                    minimum: 0
                    type: integer
                    format: int64
                  sha256:
                    description: "SHA-256 of the raw snapshot. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                    maxLength: 253
                    type: string
                  size:
                    description: "Size of the raw snapshot in bytes. Example: 3865470566."
                    minimum: 1
                    type: integer
                    format: int64
                  statusHash:
                    description: "The hash that etcdutl snapshot status shows. Example: a91c33b2."
                    maxLength: 253
                    type: string
                  storageVersion:
                    description: "etcd's storage version. Example: 3.6.0."
                    maxLength: 253
                    type: string
                  totalKeys:
                    description: "Number of keys as etcd counts them, including old revisions. Example: 92110."
                    minimum: 0
                    type: integer
                    format: int64
                required:
                - revision
                - sha256
                - size
                - totalKeys
                type: object
              source:
                description: "Origin of the snapshot, as reported by the live cluster."
                properties:
                  clusterId:
                    description: "Cluster ID. Example: cdf818194e3a8c32."
                    maxLength: 253
                    type: string
                  comparison:
                    description: "Result of comparing the members with the snapshot: agreed, others-differ or not-compared. Example: agreed."
                    maxLength: 253
                    type: string
                  endpoint:
                    description: "URL of the source member. Example: https://prod-1.prod:2379."
                    maxLength: 4096
                    type: string
                  etcdVersion:
                    description: "The member's etcd version. Example: 3.6.16."
                    maxLength: 253
                    type: string
                  linearizableRevision:
                    description: "Revision confirmed by a quorum before the snapshot was taken. Example: 81200."
                    minimum: 0
                    type: integer
                    format: int64
                  memberId:
                    description: "ID of the source member. Example: 8e9e05c52164694d."
                    maxLength: 253
                    type: string
                  memberName:
                    description: "Name of the source member. Example: prod-1."
                    maxLength: 253
                    type: string
                  members:
                    description: All members at the time of the backup.
                    items:
                      properties:
                        etcdVersion:
                          description: "The member's etcd version. Example: 3.6.16."
                          maxLength: 253
                          type: string
                        hashKv:
                          description: "The member's HashKV at the snapshot's revision. Example: 5d1c9f02."
                          maxLength: 253
                          type: string
                        id:
                          description: "Member ID. Example: 8e9e05c52164694d."
                          maxLength: 253
                          type: string
                        learner:
                          description: Whether the member is a non-voting learner.
                          type: boolean
                        name:
                          description: "Member name. Example: prod-0."
                          maxLength: 253
                          type: string
                        reason:
                          description: "Why the result is not equal. Example: it did not answer within 10 m."
                          maxLength: 4096
                          type: string
                        verdict:
                          description: "Comparison result: equal, differs or unknown. Example: equal."
                          maxLength: 253
                          type: string
                      required:
                      - id
                      - verdict
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - id
                  withoutQuorum:
                    description: "True if etcd had lost its quorum, so the data may not be the newest."
                    type: boolean
                required:
                - clusterId
                - memberId
                type: object
              startTime:
                description: "Start time of the first attempt. Example: 2026-11-27T03:16:00Z."
                format: date-time
                type: string
              terminal:
                description: "Whether the backup has finished, successfully or not. To continue a script only on success: kubectl wait etcdbackups.rekindle.dev/NAME --for=jsonpath='{.status.terminal}'=true --timeout=1h && kubectl wait etcdbackups.rekindle.dev/NAME --for=condition=Ready --timeout=0."
                type: boolean
              timings:
                description: How long each step took.
                properties:
                  choiceMilliseconds:
                    description: "Time to choose a member. Example: 80."
                    minimum: 0
                    type: integer
                    format: int64
                  comparisonMilliseconds:
                    description: "Time to compare the other members. Example: 9000."
                    minimum: 0
                    type: integer
                    format: int64
                  queuedMilliseconds:
                    description: "Time in the queue. Example: 1200."
                    minimum: 0
                    type: integer
                    format: int64
                  storeMilliseconds:
                    description: "Time to finish the upload and write the manifest after the last byte. Example: 700."
                    minimum: 0
                    type: integer
                    format: int64
                  streamMilliseconds:
                    description: "Time from the first byte to the last. Example: 31000."
                    minimum: 0
                    type: integer
                    format: int64
                  totalMilliseconds:
                    description: "Total duration. Example: 41900."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              verification:
                description: Verification results by layer.
                items:
                  properties:
                    detail:
                      description: "Human-readable details. Example: 3 of 3 members agree."
                      maxLength: 4096
                      type: string
                    layer:
                      description: The layer that was checked.
                      enum:
                      - HashKv
                      - Manifest
                      - Members
                      - Store
                      - Structure
                      - Trailer
                      type: string
                    result:
                      description: Result of the check.
                      enum:
                      - Failed
                      - Passed
                      - Skipped
                      type: string
                  required:
                  - layer
                  - result
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - layer
            type: object
            description: The observed state. Only Rekindle writes it.
          apiVersion:
            type: string
            description: "Group and version. Example: rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: EtcdBackup."
          metadata:
            type: object
        type: object
        x-kubernetes-validations:
        - message: "the name must have at most 63 characters, because it is used in labels and other objects"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        required:
        - spec
        description: "EtcdBackup is a single snapshot of an etcd cluster. It is verified while it streams, and its stored object is never overwritten."
    served: true
    storage: true
    subresources:
      status: {}
