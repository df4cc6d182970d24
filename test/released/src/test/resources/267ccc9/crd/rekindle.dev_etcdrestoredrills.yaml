# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdrestoredrills.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: rekindle.dev
  names:
    kind: EtcdRestoreDrill
    categories:
    - rekindle
    plural: etcdrestoredrills
    shortNames:
    - erd
    singular: etcdrestoredrill
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.lastRun.result
      name: Result
      type: string
    - jsonPath: .status.lastSuccess.completionTime
      name: Last restored
      type: date
    - jsonPath: .status.backIn
      name: Back in
      type: string
    - jsonPath: .status.atRisk
      name: At risk
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      type: string
    - jsonPath: .status.nextScheduleTime
      name: Next
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              checks:
                description: What the restored etcd must contain.
                items:
                  properties:
                    key:
                      description: "A key that must exist. Example: /config/version."
                      maxLength: 512
                      minLength: 1
                      type: string
                    matches:
                      description: "A regular expression that must be found in the key's value. The value is never reported. Example: ^v[0-9]+$."
                      maxLength: 256
                      minLength: 1
                      type: string
                    minKeys:
                      description: "Lowest number of keys with the prefix. Defaults to 1. Example: 1000."
                      minimum: 1
                      type: integer
                      format: int64
                    prefix:
                      description: "A prefix whose keys are counted. Example: /tenants/."
                      maxLength: 512
                      minLength: 1
                      type: string
                  type: object
                  x-kubernetes-validations:
                  - message: set exactly one of key and prefix
                    reason: FieldValueInvalid
                    rule: has(self.key) != has(self.prefix)
                  - message: "matches belongs to key, and minKeys to prefix"
                    reason: FieldValueInvalid
                    rule: "has(self.key) ? !has(self.minKeys) : !has(self.matches)"
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              imageOfPod:
                description: "An etcd pod of this namespace whose image is used. Defaults to a member of the etcd that was backed up. Example: etcd-0."
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                  message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                  reason: FieldValueInvalid
              schedule:
                description: "Cron expression, as in an EtcdBackupSchedule. The first run starts at once. Without it, that is the only run. Example: 0 4 * * 1."
                maxLength: 120
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^((CRON_)?TZ=[A-Za-z0-9_+/:-]+ +)?(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|@every +([0-9]+([.][0-9]+)?(ms|s|m|h|d|w))+|[0-9A-Za-z*/,?-]+( [0-9A-Za-z*/,?-]+){4})$')"
                  message: "must be five fields joined by one space (minute, hour, day of the month, month, day of the week), such as 0 3 * * *, or @hourly, @daily, @weekly, @monthly or @yearly, or @every 20m"
                  reason: FieldValueInvalid
              source:
                description: The snapshot to restore. Each run looks it up again. Cannot be changed.
                properties:
                  backup:
                    description: An EtcdBackup.
                    properties:
                      from:
                        description: "Restores the copy in this destination, which must be in the backup's status.copies. Defaults to the backup's own destination. Example: elsewhere."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                      name:
                        description: "Name of an EtcdBackup in this namespace. Example: prod-before-upgrade."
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
                  latest:
                    description: The newest verified backup of a cluster or schedule.
                    properties:
                      before:
                        description: "Considers only backups completed before this time, such as the time of an incident. Example: 2026-11-27T03:00:00Z."
                        format: date-time
                        type: string
                      cluster:
                        description: "Name of the etcd, as recorded in its backups. Example: prod."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      destination:
                        description: "Searches this destination instead of the EtcdBackups, which may be lost."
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
                      namespace:
                        description: "Namespace in which the etcd was backed up, for a clone or after a rename. Requires the restore verb on that namespace's EtcdBackups, and foreignCluster: Allow. Defaults to this namespace. Example: shop."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      schedule:
                        description: "Name of an EtcdBackupSchedule. Example: prod-hourly."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                    type: object
                    x-kubernetes-validations:
                    - message: set exactly one of schedule and cluster
                      reason: FieldValueInvalid
                      rule: has(self.schedule) != has(self.cluster)
                    - fieldPath: .destination
                      message: destination can only be set with cluster; a schedule has its own
                      reason: FieldValueInvalid
                      rule: '!has(self.schedule) || !has(self.destination)'
                  object:
                    description: "Any object in a destination, for example after all resources were lost."
                    properties:
                      destination:
                        description: Destination that contains the object.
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
                      hashCheck:
                        default: Required
                        description: Whether an object without a manifest needs the SHA-256 that etcd appends to a snapshot. Use Skip for the db file of a stopped member.
                        enum:
                        - Required
                        - Skip
                        type: string
                      key:
                        description: "Object key, relative to the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db."
                        maxLength: 1024
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+(/[^/\\x00-\\x1f\\x7f-\\x{9f}\\\\]+)*$')"
                          message: "must be relative, without empty segments, backslashes and control characters, such as team-a/prod/daily.db"
                          reason: FieldValueInvalid
                        - message: must not have a segment . or ..
                          reason: FieldValueInvalid
                          rule: "!self.split('/').exists(segment, segment == '..' || segment == '.')"
                      manifest:
                        default: Required
                        description: "Whether the object needs a manifest. Use Optional for snapshots from other tools; gzip, zlib, LZW and single-file zip are unpacked."
                        enum:
                        - Optional
                        - Required
                        type: string
                      missingIncrements:
                        default: Refuse
                        description: Whether to restore a full etcd-druid snapshot without its later delta snapshots.
                        enum:
                        - Allow
                        - Refuse
                        type: string
                      replayIncrements:
                        description: "Whether to apply the delta snapshots that etcd-druid stored after this full snapshot. Example: true."
                        type: boolean
                      sha256:
                        description: "Expected SHA-256 of the object, from an independent source. A mismatch is refused. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                        maxLength: 64
                        minLength: 64
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[0-9a-f]{64}$')"
                          message: "must be a SHA-256: 64 lower-case hex digits"
                          reason: FieldValueInvalid
                      version:
                        description: "Exact version or generation. Defaults to the one in the manifest. Example: 1764213432000000."
                        maxLength: 1024
                        minLength: 1
                        type: string
                    required:
                    - destination
                    - key
                    type: object
                  pointInTime:
                    description: "A moment of a continuous backup. Without time and revision, the last recorded change."
                    properties:
                      cluster:
                        description: "Name of the etcd, as recorded in its backups. Example: prod."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      destination:
                        description: The destination with the changes. Defaults to that of the etcd's continuous schedule.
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
                      namespace:
                        description: "Namespace in which the etcd was backed up. Requires the restore verb on that namespace's EtcdBackups, and foreignCluster: Allow. Defaults to this namespace. Example: shop."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      revision:
                        description: "Restores exactly this revision. Example: 81204."
                        minimum: 1
                        type: integer
                        format: int64
                      schedule:
                        description: "Name of an EtcdBackupSchedule. Example: prod-hourly."
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                          reason: FieldValueInvalid
                      time:
                        description: "Restores no write that was committed after this time. Example: 2026-11-27T03:16:00Z."
                        format: date-time
                        type: string
                      timeline:
                        description: "The timeline of the revision, if several have it. Example: 20261127T030000Z."
                        maxLength: 16
                        minLength: 16
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: set exactly one of schedule and cluster
                      reason: FieldValueInvalid
                      rule: has(self.schedule) != has(self.cluster)
                    - message: destination can only be set with cluster; a schedule has its own
                      reason: FieldValueInvalid
                      rule: '!has(self.schedule) || !has(self.destination)'
                    - message: set at most one of time and revision
                      reason: FieldValueInvalid
                      rule: '!has(self.time) || !has(self.revision)'
                    - message: timeline can only be set with revision
                      reason: FieldValueInvalid
                      rule: '!has(self.timeline) || has(self.revision)'
                type: object
                x-kubernetes-validations:
                - message: "set exactly one of backup, latest and object, or pointInTime alone"
                  reason: FieldValueInvalid
                  rule: "[has(self.backup), has(self.latest), has(self.object), has(self.pointInTime)].filter(given, given).size() == 1"
                - message: source cannot be changed; create another drill
                  reason: FieldValueForbidden
                  rule: self == oldSelf
              storageClassName:
                description: "StorageClass of the temporary volume. Name that of etcd's claims for a realistic time. Defaults to an emptyDir. Example: fast."
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                  message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                  reason: FieldValueInvalid
              suspend:
                default: false
                description: "Starts no further run. Example: true."
                type: boolean
              timeZone:
                default: UTC
                description: "IANA time zone of the schedule. Example: Europe/Berlin."
                maxLength: 64
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$')"
                  message: "must be the name of a time zone, such as UTC or Europe/Berlin"
                  reason: FieldValueInvalid
              timeout:
                default: 30m
                description: "Time limit of one run, without its wait in the queue, from 1m to 6h. Example: 1h."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 1m to 6h, such as 90s, 10m or 1h30m"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('6h')"
            required:
            - source
            type: object
            description: The desired state.
          status:
            properties:
              active:
                description: The run in progress. It stays here until all that it created is deleted.
                properties:
                  backup:
                    description: "Key or file name of the backup; for a point in time, of its base. Example: team-a/prod/hourly-20261127T030000Z.db."
                    maxLength: 4096
                    type: string
                  completionTime:
                    description: "When the run ended. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  dataAtRiskSeconds:
                    description: "Age of the restored data when the run started: a restore would have lost at most the writes of that time. Absent if unknown. Example: 8."
                    minimum: 0
                    type: integer
                    format: int64
                  destination:
                    description: "Destination of the backup. Example: default."
                    maxLength: 253
                    type: string
                  image:
                    description: "The image that etcd ran in. Example: etcd:v3.6.5."
                    maxLength: 253
                    type: string
                  message:
                    description: "Cause of a failure and the next step. Example: the key /config/version does not exist."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Reason code of a failure; see docs/reference/reasons.md. Example: NoSpace."
                    maxLength: 253
                    type: string
                  recoveryMilliseconds:
                    description: "Time from the start of the run until etcd accepted a write. Example: 41400."
                    minimum: 0
                    type: integer
                    format: int64
                  report:
                    description: "Key or file name of the HTML report; absent if none was stored. Example: team-a/prod/drill_reports/20261127T031600Z.html."
                    maxLength: 4096
                    type: string
                  result:
                    description: Result of the run; absent until it has ended.
                    enum:
                    - Failed
                    - Passed
                    type: string
                  revision:
                    description: "The restored revision. Example: 81204."
                    minimum: 0
                    type: integer
                    format: int64
                  startTime:
                    description: "When the run left the queue. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  steps:
                    description: The steps in order.
                    items:
                      properties:
                        message:
                          description: "What was found, or the cause of the failure. Example: 1,204 keys."
                          maxLength: 253
                          type: string
                        milliseconds:
                          description: "Duration of the step. Example: 2400."
                          minimum: 0
                          type: integer
                          format: int64
                        name:
                          description: "What the step shows. Example: it accepts writes."
                          maxLength: 253
                          type: string
                        result:
                          description: Result of the step; absent if it was not reached.
                          enum:
                          - Failed
                          - Passed
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - startTime
                type: object
              atRisk:
                description: "Data at risk of lastSuccess, for people. Example: 8s."
                maxLength: 253
                type: string
              backIn:
                description: "Recovery time of lastSuccess, for people. Example: 41s."
                maxLength: 253
                type: string
              cluster:
                description: "Name of the etcd, as recorded in its backups. Example: prod."
                maxLength: 253
                type: string
              conditions:
                description: "Ready, Reconciling and Stalled. Ready is true if the last run passed."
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
              failed:
                description: "Number of runs that failed. Example: 1."
                minimum: 0
                type: integer
                format: int64
              history:
                description: "The first passed run of each day that had one, oldest first."
                items:
                  properties:
                    recoveryMilliseconds:
                      description: "Its recovery time. Example: 41400."
                      minimum: 0
                      type: integer
                      format: int64
                    time:
                      description: "When the run ended. Example: 2026-11-27T03:16:00Z."
                      format: date-time
                      type: string
                  required:
                  - recoveryMilliseconds
                  - time
                  type: object
                maxItems: 40
                type: array
                x-kubernetes-list-type: atomic
              lastRun:
                description: The newest run that has ended.
                properties:
                  backup:
                    description: "Key or file name of the backup; for a point in time, of its base. Example: team-a/prod/hourly-20261127T030000Z.db."
                    maxLength: 4096
                    type: string
                  completionTime:
                    description: "When the run ended. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  dataAtRiskSeconds:
                    description: "Age of the restored data when the run started: a restore would have lost at most the writes of that time. Absent if unknown. Example: 8."
                    minimum: 0
                    type: integer
                    format: int64
                  destination:
                    description: "Destination of the backup. Example: default."
                    maxLength: 253
                    type: string
                  image:
                    description: "The image that etcd ran in. Example: etcd:v3.6.5."
                    maxLength: 253
                    type: string
                  message:
                    description: "Cause of a failure and the next step. Example: the key /config/version does not exist."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Reason code of a failure; see docs/reference/reasons.md. Example: NoSpace."
                    maxLength: 253
                    type: string
                  recoveryMilliseconds:
                    description: "Time from the start of the run until etcd accepted a write. Example: 41400."
                    minimum: 0
                    type: integer
                    format: int64
                  report:
                    description: "Key or file name of the HTML report; absent if none was stored. Example: team-a/prod/drill_reports/20261127T031600Z.html."
                    maxLength: 4096
                    type: string
                  result:
                    description: Result of the run; absent until it has ended.
                    enum:
                    - Failed
                    - Passed
                    type: string
                  revision:
                    description: "The restored revision. Example: 81204."
                    minimum: 0
                    type: integer
                    format: int64
                  startTime:
                    description: "When the run left the queue. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  steps:
                    description: The steps in order.
                    items:
                      properties:
                        message:
                          description: "What was found, or the cause of the failure. Example: 1,204 keys."
                          maxLength: 253
                          type: string
                        milliseconds:
                          description: "Duration of the step. Example: 2400."
                          minimum: 0
                          type: integer
                          format: int64
                        name:
                          description: "What the step shows. Example: it accepts writes."
                          maxLength: 253
                          type: string
                        result:
                          description: Result of the step; absent if it was not reached.
                          enum:
                          - Failed
                          - Passed
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - startTime
                type: object
              lastSuccess:
                description: The newest run that passed.
                properties:
                  backup:
                    description: "Key or file name of the backup; for a point in time, of its base. Example: team-a/prod/hourly-20261127T030000Z.db."
                    maxLength: 4096
                    type: string
                  completionTime:
                    description: "When the run ended. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  dataAtRiskSeconds:
                    description: "Age of the restored data when the run started: a restore would have lost at most the writes of that time. Absent if unknown. Example: 8."
                    minimum: 0
                    type: integer
                    format: int64
                  destination:
                    description: "Destination of the backup. Example: default."
                    maxLength: 253
                    type: string
                  image:
                    description: "The image that etcd ran in. Example: etcd:v3.6.5."
                    maxLength: 253
                    type: string
                  message:
                    description: "Cause of a failure and the next step. Example: the key /config/version does not exist."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Reason code of a failure; see docs/reference/reasons.md. Example: NoSpace."
                    maxLength: 253
                    type: string
                  recoveryMilliseconds:
                    description: "Time from the start of the run until etcd accepted a write. Example: 41400."
                    minimum: 0
                    type: integer
                    format: int64
                  report:
                    description: "Key or file name of the HTML report; absent if none was stored. Example: team-a/prod/drill_reports/20261127T031600Z.html."
                    maxLength: 4096
                    type: string
                  result:
                    description: Result of the run; absent until it has ended.
                    enum:
                    - Failed
                    - Passed
                    type: string
                  revision:
                    description: "The restored revision. Example: 81204."
                    minimum: 0
                    type: integer
                    format: int64
                  startTime:
                    description: "When the run left the queue. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  steps:
                    description: The steps in order.
                    items:
                      properties:
                        message:
                          description: "What was found, or the cause of the failure. Example: 1,204 keys."
                          maxLength: 253
                          type: string
                        milliseconds:
                          description: "Duration of the step. Example: 2400."
                          minimum: 0
                          type: integer
                          format: int64
                        name:
                          description: "What the step shows. Example: it accepts writes."
                          maxLength: 253
                          type: string
                        result:
                          description: Result of the step; absent if it was not reached.
                          enum:
                          - Failed
                          - Passed
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - startTime
                type: object
              message:
                description: "Human-readable summary of the current state. Example: restored revision 81204."
                maxLength: 4096
                type: string
              nextScheduleTime:
                description: "When the next run is due. A past time means that it waits for its turn. Example: 2026-11-27T03:16:00Z."
                format: date-time
                type: string
              observedGeneration:
                description: "The metadata.generation that this status is based on. Example: 1."
                minimum: 0
                type: integer
                format: int64
              passed:
                description: "Number of runs that passed. Example: 12."
                minimum: 0
                type: integer
                format: int64
              pinned:
                description: What the run in progress has chosen.
                properties:
                  object:
                    description: The object that is restored.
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
                  replay:
                    description: How the snapshot of a point in time is built.
                    properties:
                      base:
                        description: "Key of the full backup that the changes are applied to. Users, roles and older lease times come from it. Example: team-a/prod/hourly-20261127T030000Z.db."
                        maxLength: 4096
                        type: string
                      baseRevision:
                        description: "Revision of the base. Example: 79000."
                        minimum: 0
                        type: integer
                        format: int64
                      changes:
                        description: "Number of changes that were applied; absent until the snapshot is built. Example: 2317."
                        minimum: 0
                        type: integer
                        format: int64
                      cleanupTime:
                        description: "When the Job and the built snapshot were deleted, after the restore ended. Example: 2026-11-27T03:16:00Z."
                        format: date-time
                        type: string
                      estimatedLeases:
                        description: "Number of leases whose time to live was not recorded, and is 60 seconds now. Example: 2."
                        minimum: 0
                        type: integer
                        format: int64
                      highestRevision:
                        description: "The highest revision that was recorded. A revision bump exceeds it. Example: 86311."
                        minimum: 0
                        type: integer
                        format: int64
                      revision:
                        description: "The revision that is restored. Example: 81204."
                        minimum: 0
                        type: integer
                        format: int64
                      time:
                        description: "Every write that was committed before this time is restored. Example: 2026-11-27T03:16:00Z."
                        format: date-time
                        type: string
                      timeline:
                        description: "The timeline of the changes. Example: 20261127T030000Z."
                        maxLength: 253
                        type: string
                      verifiedRevision:
                        description: "Revision up to which etcd's own HashKV confirms the result; absent until the snapshot is built. Example: 80911."
                        minimum: 0
                        type: integer
                        format: int64
                    type: object
                  snapshot:
                    description: What the snapshot must contain.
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
                  token:
                    description: "Cluster token of the temporary etcd. Example: 7f3k2m9qxw4h-prod."
                    maxLength: 253
                    type: string
                required:
                - token
                type: object
            type: object
            description: The observed state. Only Rekindle writes it.
          apiVersion:
            type: string
            description: "Group and version. Example: rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: EtcdRestoreDrill."
          metadata:
            type: object
        type: object
        x-kubernetes-validations:
        - message: "the name must have at most 48 characters, because the names of its pods start with it"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 48
        required:
        - spec
        description: "EtcdRestoreDrill restores a backup into a temporary etcd and checks it, once or periodically. It never changes the running etcd."
    served: true
    storage: true
    subresources:
      status: {}
