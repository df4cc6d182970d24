# Made from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackups.rekindle.dev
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
                description: "Names of further destinations, up to four. Each is given a proved copy once the backup is complete, and status.copies tells of it. Cannot be changed. Example: elsewhere."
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
                description: "Whether the stored object stays when this resource is deleted. Delete removes exactly the version that this backup wrote, and its manifest. May be changed at any time."
                enum:
                - Delete
                - Retain
                type: string
              destination:
                description: Where to. Cannot be changed.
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
                description: "Where the work is done. Job is for large fleets: a pod for each attempt, so that as many run as the cluster has room for. Its resources and its place are the destination's to say. Cannot be changed."
                enum:
                - InProcess
                - Job
                type: string
              maxAttempts:
                default: 3
                description: "How often it is tried in all. What cannot heal ends the first attempt. Cannot be changed. Example: 3."
                maximum: 10
                minimum: 1
                type: integer
                format: int32
              memberComparison:
                default: Compare
                description: Whether every member's hash is compared with the snapshot's. Skip is for clusters where reading every database is too much. Cannot be changed.
                enum:
                - Compare
                - Skip
                type: string
              source:
                description: Which etcd. Cannot be changed.
                properties:
                  auth:
                    description: "A login, for an etcd whose authentication is on."
                    properties:
                      secret:
                        description: "Secret with username and password of a user that has etcd's role root, without which etcd gives no snapshot."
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
                    - secret
                    type: object
                  endpoints:
                    description: "Members by their client URLs, wherever they run."
                    properties:
                      discovery:
                        default: Advertised
                        description: "Which members are spoken to: those that members advertise too, or the named ones only."
                        enum:
                        - Advertised
                        - NamedOnly
                        type: string
                      name:
                        description: "What this etcd is called; its backups lie under this name. Example: edge."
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
                      message: either all URLs begin with https:// or all with http://
                      reason: FieldValueInvalid
                      rule: "!(self.urls.exists(url, url.startsWith('https://')) && self.urls.exists(url, url.startsWith('http://')))"
                  etcdCluster:
                    description: An EtcdCluster of etcd-operator (operator.etcd.io).
                    properties:
                      name:
                        description: "Its name, in the namespace of this object. Example: prod."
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
                  statefulSet:
                    description: A StatefulSet whose pods are the members.
                    properties:
                      container:
                        default: etcd
                        description: "The container that etcd runs in. Example: etcd."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      name:
                        description: "Its name, in the namespace of this object. Example: etcd."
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
                    description: "TLS towards etcd. Left out, it is found in what the pods show."
                    properties:
                      secret:
                        description: "Secret with ca.crt and, where etcd asks for a client certificate, tls.crt and tls.key."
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
                      serverName:
                        description: "The name that etcd's certificate must carry, where it is not the host of the URL. Example: etcd.prod.svc."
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
                - message: "name exactly one of etcdCluster, statefulSet and endpoints"
                  reason: FieldValueInvalid
                  rule: "[has(self.etcdCluster), has(self.statefulSet), has(self.endpoints)].filter(given, given).size() == 1"
                - fieldPath: .tls
                  message: "tls is for https:// URLs alone, and endpoints.urls has one with http://"
                  reason: FieldValueInvalid
                  rule: "!has(self.endpoints) || !has(self.tls) || !self.endpoints.urls.exists(url, url.startsWith('http://'))"
              survivor:
                description: "For an etcd that has lost its quorum: the one member to save, by the name of its pod, or by its URL of source.endpoints. Nobody can confirm that it has the newest data; status.source.withoutQuorum says so, and latest never chooses such a backup. Example: etcd-0."
                maxLength: 300
                minLength: 1
                type: string
              timeout:
                default: 1h
                description: "The longest that all attempts may take together, from 1m to 24h. Cannot be changed. Example: 1h30m."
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
              message: a copy lies in another destination than the backup itself; leave destination.name out of copies
              reason: FieldValueInvalid
              rule: '!has(self.copies) || !(self.destination.name in self.copies)'
            - fieldPath: .copies
              message: the copies of a backup cannot be changed; rekindle copy makes a further one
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
            description: What is asked for.
          status:
            properties:
              attempts:
                description: "The last ten attempts, oldest first."
                items:
                  properties:
                    endTime:
                      description: "When it ended; absent while it runs. Example: 2026-11-27T03:17:12Z."
                      format: date-time
                      type: string
                    id:
                      description: "Stands in the object's metadata, so that it is found again if this status was lost. Example: 5f3a9c1e-1."
                      maxLength: 253
                      type: string
                    key:
                      description: "The key that it writes. Example: team-a/prod/nightly-20261127T031600Z.db."
                      maxLength: 4096
                      type: string
                    member:
                      description: "The member that it reads from. Example: prod-1."
                      maxLength: 253
                      type: string
                    message:
                      description: "The same for people. Example: etcd https://10.0.0.1:2379: no byte for 30 s."
                      maxLength: 4096
                      type: string
                    number:
                      description: "Counted from 1. Example: 1."
                      minimum: 1
                      type: integer
                      format: int32
                    reason:
                      description: "Why it failed, of the list in docs/reference/reasons.md. Example: StreamStalled."
                      maxLength: 253
                      type: string
                    startTime:
                      description: "When it began. Example: 2026-11-27T03:16:00Z."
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
                description: "What the etcd is called. Example: prod."
                maxLength: 253
                type: string
              completionTime:
                description: "When it was over. Example: 2026-11-27T03:17:12Z."
                format: date-time
                type: string
              conditions:
                description: "What is so: Ready, Reconciling and Stalled; and Copied, where copies were asked for."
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
              copies:
                description: "What became of each copy that was asked for, once the backup is complete."
                items:
                  properties:
                    attempts:
                      description: "How often it was tried. Example: 1."
                      minimum: 0
                      type: integer
                      format: int32
                    destination:
                      description: "The EtcdBackupDestination. Example: elsewhere."
                      maxLength: 253
                      type: string
                    endTime:
                      description: "When it ended; absent while it runs. Example: 2026-11-27T03:18:02Z."
                      format: date-time
                      type: string
                    message:
                      description: "The same for people. Example: s3://elsewhere/: connection refused."
                      maxLength: 4096
                      type: string
                    object:
                      description: The object as it lies in that store.
                      properties:
                        checksum:
                          description: "As the store keeps it. Example: crc32c:e3069283."
                          maxLength: 253
                          type: string
                        destination:
                          description: "The EtcdBackupDestination. Example: offsite."
                          maxLength: 253
                          type: string
                        encrypted:
                          description: Whether it is encrypted for the destination's recipients.
                          type: boolean
                        key:
                          description: "Below the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db."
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
                          description: "Of all bytes in the store. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                          maxLength: 253
                          type: string
                        size:
                          description: "Bytes in the store. Example: 3865470566."
                          minimum: 1
                          type: integer
                          format: int64
                        version:
                          description: "Version id or generation, as the store told it. Example: 3HL4kqtJvjVBH40Nrjfkd."
                          maxLength: 4096
                          type: string
                      required:
                      - destination
                      - key
                      - sha256
                      - size
                      type: object
                    phase:
                      description: How it stands.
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
                      description: How far the running attempt is.
                      properties:
                        bytesDone:
                          description: "Bytes that are done. Example: 1073741824."
                          minimum: 0
                          type: integer
                          format: int64
                        bytesPerSecond:
                          description: "Lately. Example: 104857600."
                          minimum: 0
                          type: integer
                          format: int64
                        bytesTotal:
                          description: "Bytes that there are; absent where nobody knows yet. Example: 3865470566."
                          minimum: 0
                          type: integer
                          format: int64
                        percent:
                          description: "Of all bytes. Example: 27."
                          maximum: 100
                          minimum: 0
                          type: integer
                          format: int32
                        step:
                          description: "What is being done. Example: Stream."
                          maxLength: 253
                          type: string
                        time:
                          description: "When this was written. Example: 2026-11-27T03:16:05Z."
                          format: date-time
                          type: string
                      type: object
                    reason:
                      description: "Why there is none, of the list in docs/reference/reasons.md. Example: StoreUnavailable."
                      maxLength: 253
                      type: string
                    startTime:
                      description: "When the last attempt began. Example: 2026-11-27T03:17:13Z."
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
                description: Where discovery has made this resource for what lay in the store.
                properties:
                  backupUid:
                    description: "Uid of the EtcdBackup that took it, by its manifest. Example: 5f3a9c1e-0b44-4d0f-9a53-7f4b7d0a2c11."
                    maxLength: 253
                    type: string
                  time:
                    description: "When it was found. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  verifyAnswered:
                    description: "The value of annotation rekindle.dev/verify that was answered last; another value asks anew. Example: 2026-11-27."
                    maxLength: 4096
                    type: string
                  verifyTime:
                    description: "When that was. Example: 2026-11-27T03:18:00Z."
                    format: date-time
                    type: string
                required:
                - backupUid
                - time
                type: object
              displaySize:
                description: "Size of the snapshot for people. Example: 3.9 GB."
                maxLength: 253
                type: string
              message:
                description: "What happened last, in one sentence. Example: stored 3.9 GB at revision 81204, all 3 members agree."
                maxLength: 4096
                type: string
              object:
                description: The object as it lies in its store.
                properties:
                  checksum:
                    description: "As the store keeps it. Example: crc32c:e3069283."
                    maxLength: 253
                    type: string
                  destination:
                    description: "The EtcdBackupDestination. Example: offsite."
                    maxLength: 253
                    type: string
                  encrypted:
                    description: Whether it is encrypted for the destination's recipients.
                    type: boolean
                  key:
                    description: "Below the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db."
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
                    description: "Of all bytes in the store. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                    maxLength: 253
                    type: string
                  size:
                    description: "Bytes in the store. Example: 3865470566."
                    minimum: 1
                    type: integer
                    format: int64
                  version:
                    description: "Version id or generation, as the store told it. Example: 3HL4kqtJvjVBH40Nrjfkd."
                    maxLength: 4096
                    type: string
                required:
                - destination
                - key
                - sha256
                - size
                type: object
              observedGeneration:
                description: "The metadata.generation that this status is about. Example: 1."
                minimum: 0
                type: integer
                format: int64
              phase:
                description: The conditions in one word.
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
                description: How far the running attempt is.
                properties:
                  bytesDone:
                    description: "Bytes that are done. Example: 1073741824."
                    minimum: 0
                    type: integer
                    format: int64
                  bytesPerSecond:
                    description: "Lately. Example: 104857600."
                    minimum: 0
                    type: integer
                    format: int64
                  bytesTotal:
                    description: "Bytes that there are; absent where nobody knows yet. Example: 3865470566."
                    minimum: 0
                    type: integer
                    format: int64
                  percent:
                    description: "Of all bytes. Example: 27."
                    maximum: 100
                    minimum: 0
                    type: integer
                    format: int32
                  step:
                    description: "What is being done. Example: Stream."
                    maxLength: 253
                    type: string
                  time:
                    description: "When this was written. Example: 2026-11-27T03:16:05Z."
                    format: date-time
                    type: string
                type: object
              queuePosition:
                description: "How many backups come before this one; 0 is next. Example: 2."
                minimum: 0
                type: integer
                format: int32
              snapshot:
                description: "What the snapshot says about itself, as it was proved."
                properties:
                  alarms:
                    description: "Alarms that were raised. Example: NOSPACE."
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: set
                  authEnabled:
                    description: "Whether authentication was on, so that a restored etcd asks for a login."
                    type: boolean
                  clusterVersion:
                    description: "etcd's cluster version. Example: 3.6.0."
                    maxLength: 253
                    type: string
                  compactRevision:
                    description: "Up to which it was compacted; absent where it never was. Example: 80000."
                    type: integer
                    format: int64
                  hashKv:
                    description: "etcd's HashKV at the revision. Example: 5d1c9f02."
                    maxLength: 253
                    type: string
                  leases:
                    description: "Leases in it. Example: 120."
                    minimum: 0
                    type: integer
                    format: int64
                  liveKeys:
                    description: "Keys that can be read now. Example: 41010."
                    minimum: 0
                    type: integer
                    format: int64
                  revision:
                    description: "Of the last write in it. Example: 81204."
                    minimum: 0
                    type: integer
                    format: int64
                  sha256:
                    description: "Of the snapshot itself. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                    maxLength: 253
                    type: string
                  size:
                    description: "Bytes of the snapshot itself. Example: 3865470566."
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
                    description: "Keys as etcd counts them, revisions included. Example: 92110."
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
                description: "Where the snapshot came from, as the live cluster told it."
                properties:
                  clusterId:
                    description: "Id of the cluster. Example: cdf818194e3a8c32."
                    maxLength: 253
                    type: string
                  comparison:
                    description: "How the members stand to the snapshot: agreed, others-differ, not-compared. Example: agreed."
                    maxLength: 253
                    type: string
                  endpoint:
                    description: "Its URL. Example: https://prod-1.prod:2379."
                    maxLength: 4096
                    type: string
                  etcdVersion:
                    description: "Its version. Example: 3.6.16."
                    maxLength: 253
                    type: string
                  linearizableRevision:
                    description: "What the cluster had agreed on before the snapshot was taken. Example: 81200."
                    minimum: 0
                    type: integer
                    format: int64
                  memberId:
                    description: "Id of the member that was read. Example: 8e9e05c52164694d."
                    maxLength: 253
                    type: string
                  memberName:
                    description: "Its name. Example: prod-1."
                    maxLength: 253
                    type: string
                  members:
                    description: Every member that was there.
                    items:
                      properties:
                        etcdVersion:
                          description: "Its version. Example: 3.6.16."
                          maxLength: 253
                          type: string
                        hashKv:
                          description: "Its HashKV at the snapshot's revision. Example: 5d1c9f02."
                          maxLength: 253
                          type: string
                        id:
                          description: "Its id. Example: 8e9e05c52164694d."
                          maxLength: 253
                          type: string
                        learner:
                          description: Whether it does not vote yet.
                          type: boolean
                        name:
                          description: "Its name. Example: prod-0."
                          maxLength: 253
                          type: string
                        reason:
                          description: "Why it is not equal. Example: it did not answer within 10 m."
                          maxLength: 4096
                          type: string
                        verdict:
                          description: "What that means: equal, differs, unknown. Example: equal."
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
                    description: "True where the etcd had lost its quorum, so that nobody could confirm that this data is the newest."
                    type: boolean
                required:
                - clusterId
                - memberId
                type: object
              startTime:
                description: "When the first attempt began. Example: 2026-11-27T03:16:00Z."
                format: date-time
                type: string
              terminal:
                description: "Whether it is over, with success or without. A script that is to go on only after a success: kubectl wait etcdbackups.rekindle.dev/NAME --for=jsonpath='{.status.terminal}'=true --timeout=1h && kubectl wait etcdbackups.rekindle.dev/NAME --for=condition=Ready --timeout=0."
                type: boolean
              timings:
                description: How long each step took.
                properties:
                  choiceMilliseconds:
                    description: "Choosing a member. Example: 80."
                    minimum: 0
                    type: integer
                    format: int64
                  comparisonMilliseconds:
                    description: "Asking the other members. Example: 9000."
                    minimum: 0
                    type: integer
                    format: int64
                  queuedMilliseconds:
                    description: "Waiting for others. Example: 1200."
                    minimum: 0
                    type: integer
                    format: int64
                  storeMilliseconds:
                    description: "What the store took after the last byte, and the manifest. Example: 700."
                    minimum: 0
                    type: integer
                    format: int64
                  streamMilliseconds:
                    description: "From the first byte to the last. Example: 31000."
                    minimum: 0
                    type: integer
                    format: int64
                  totalMilliseconds:
                    description: "All of it. Example: 41900."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              verification:
                description: "What was proved, layer by layer."
                items:
                  properties:
                    detail:
                      description: "Details for people. Example: 3 of 3 members agree."
                      maxLength: 4096
                      type: string
                    layer:
                      description: What was looked at.
                      enum:
                      - HashKv
                      - Manifest
                      - Members
                      - Store
                      - Structure
                      - Trailer
                      type: string
                    result:
                      description: What was found.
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
            description: What became of it. Rekindle alone writes it.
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
        - message: "a name has up to 63 characters, since labels and other objects carry it"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        required:
        - spec
        description: "EtcdBackup is one snapshot of one etcd: taken once, proved while it streams, stored so that it is never replaced."
    served: true
    storage: true
    subresources:
      status: {}
