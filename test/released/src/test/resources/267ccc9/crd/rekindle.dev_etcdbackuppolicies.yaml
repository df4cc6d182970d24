# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackuppolicies.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: rekindle.dev
  names:
    kind: EtcdBackupPolicy
    categories:
    - rekindle
    plural: etcdbackuppolicies
    shortNames:
    - ebpol
    singular: etcdbackuppolicy
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.found
      name: Found
      type: integer
    - jsonPath: .status.backedUp
      name: Backed up
      type: integer
    - jsonPath: .status.optedOut
      name: Opted out
      type: integer
    - jsonPath: .status.troubled
      name: Troubled
      type: integer
    - jsonPath: .spec.destination.name
      name: Destination
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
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
              continuous:
                description: "Also records every change between the backups, for a restore to any second. Set it to {} for the defaults."
                properties:
                  window:
                    default: 2d
                    description: "How far back a restore can reach, from 1m to 35d. The backup before that time is kept too. Example: 12h."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration from 1m to 35d, such as 12h or 2d"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([1-9]|[12][0-9]|3[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('840h'))"
                type: object
              destination:
                description: Where to store the backups. No schedule is created until the destination is ready.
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
              drill:
                description: "Also restores the newest backup into a temporary etcd, periodically. Set it to {} for once a week."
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
                  schedule:
                    description: "Cron expression. Defaults to once a week, at a time that follows from the etcd's name. H in the minute or hour field is replaced by a hash of that name. Example: H 4 * * *."
                    maxLength: 120
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^(H|[0-9*/,-]+) (H|[0-9*/,-]+)( ([0-9*/,-]|[A-Za-z]{3})+){3}$')"
                      message: "must be five fields joined by one space (minute, hour, day of the month, month, day of the week), of which the first two may be H, such as H * * * * or H 3 * * *"
                      reason: FieldValueInvalid
                  storageClassName:
                    description: "StorageClass of the temporary volume. Name that of etcd's claims for a realistic time. Defaults to an emptyDir. Example: fast."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                type: object
              execution:
                default: InProcess
                description: "Where backups run. Job uses a pod for each attempt, for large fleets."
                enum:
                - InProcess
                - Job
                type: string
              namespaces:
                description: "Namespaces to search for etcd clusters. If several policies select the same etcd, Names takes precedence over Labels, and Labels over All."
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
              retention:
                description: Which backups of each etcd to keep. All are kept if unset.
                properties:
                  dryRun:
                    default: false
                    description: "Only reports the plan in status.retention, and deletes nothing. Example: true."
                    type: boolean
                  keepDaily:
                    description: "Keeps the newest backup of each of the last N days that have one. Days use timeZone. Example: 14."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepHourly:
                    description: "Keeps the newest backup of each of the last N hours that have one. Example: 24."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepLast:
                    description: "Number of newest backups to keep. Backups younger than minAge are also kept. Example: 7."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepMonthly:
                    description: "Keeps the newest backup of each of the last N months that have one. Example: 12."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepWeekly:
                    description: "Keeps the newest backup of each of the last N weeks that have one. Weeks start on Monday. Example: 8."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  makesRoom:
                    description: "If a volume or a node's disk lacks room for the next backup, deletes the oldest backups despite rules, limits and minAge, provided that this frees enough. minVerified still applies. Defaults to true for the control plane, otherwise to false. Example: true."
                    type: boolean
                  maxAge:
                    description: "Maximum age of backups that no rule keeps, from 1m to 87600h (ten years). Example: 720h."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration from 1m to 87600h, such as 36h or 30d"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([1-9][0-9]{0,2}|[12][0-9]{3}|3[0-5][0-9]{2}|36[0-4][0-9]|3650)d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('87600h'))"
                  maxTotalSize:
                    description: "Maximum total stored size. The oldest backups that no rule keeps are deleted first. Example: 100Gi."
                    maxLength: 20
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([1-9][0-9]{0,14}(k|Ki)?|[1-9][0-9]{0,11}(M|Mi)|[1-9][0-9]{0,8}(G|Gi)|[1-9][0-9]{0,5}(T|Ti))$')"
                      message: "must be a size in whole bytes, such as 500M or 100Gi"
                      reason: FieldValueInvalid
                  minAge:
                    default: 24h
                    description: "Younger backups are never deleted, regardless of the rules, except by makesRoom. By default, every backup is kept for 24h. From 0s to 8760h. Example: 0s."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration up to 8760h, such as 0s, 24h or 7d"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([0-9]{1,2}|[12][0-9]{2}|3[0-5][0-9]|36[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) <= duration('8760h'))"
                  minVerified:
                    default: 1
                    description: "Number of newest verified backups to keep, regardless of rules and limits. Example: 3."
                    maximum: 1000
                    minimum: 1
                    type: integer
                    format: int32
                type: object
                x-kubernetes-validations:
                - message: "set at least one of keepLast, keepHourly, keepDaily, keepWeekly, keepMonthly, maxAge and maxTotalSize"
                  reason: FieldValueInvalid
                  rule: has(self.keepLast) || has(self.keepHourly) || has(self.keepDaily) || has(self.keepWeekly) || has(self.keepMonthly) || has(self.maxAge) || has(self.maxTotalSize)
              schedule:
                default: H * * * *
                description: "Cron expression. H in the minute or hour field is replaced by a hash of the etcd's name, to spread the backups. Example: H 3 * * *."
                maxLength: 120
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^(H|[0-9*/,-]+) (H|[0-9*/,-]+)( ([0-9*/,-]|[A-Za-z]{3})+){3}$')"
                  message: "must be five fields joined by one space (minute, hour, day of the month, month, day of the week), of which the first two may be H, such as H * * * * or H 3 * * *"
                  reason: FieldValueInvalid
              statefulSets:
                description: "Selects StatefulSets, and Deployments of one etcd with a claim, that have, themselves or in their pod template, all labels of any entry. Defaults to app.kubernetes.io/name: etcd or kamaji-etcd, app.kubernetes.io/component: etcd, app.kubernetes.io/managed-by: etcd-druid, and app: etcd or vcluster-etcd. EtcdClusters are always selected."
                items:
                  properties:
                    matchLabels:
                      additionalProperties:
                        maxLength: 63
                        type: string
                      description: "Labels that must all match. Example: app.kubernetes.io/name: etcd."
                      type: object
                      x-kubernetes-validations:
                      - message: "set at least one label, because an empty selector would match every StatefulSet"
                        reason: FieldValueInvalid
                        rule: self.size() > 0
                      maxProperties: 64
                  required:
                  - matchLabels
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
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
            required:
            - destination
            - namespaces
            type: object
            description: The desired state.
          status:
            properties:
              awaited:
                description: "Clusters whose first backup is in progress or waits for a restore to finish. Example: 0."
                minimum: 0
                type: integer
                format: int32
              backedUp:
                description: "Clusters that have a verified backup and whose latest run did not fail, under a schedule of this policy or of a user. Example: 5."
                minimum: 0
                type: integer
                format: int32
              conditions:
                description: "Ready, Reconciling and Stalled. Ready is true when every etcd found has a verified backup or is opted out."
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
              found:
                description: "Number of etcd clusters found. Example: 7."
                minimum: 0
                type: integer
                format: int32
              message:
                description: "Human-readable summary of the current state. Example: 7 found: 5 backed up, 0 awaited, 1 opted out, 1 in trouble."
                maxLength: 4096
                type: string
              notRestorable:
                description: "Up to 16 of the clusters found that cannot be restored in place as they are, with next steps."
                items:
                  properties:
                    etcd:
                      description: "Namespace, kind and name. Example: team-a/StatefulSet/etcd."
                      maxLength: 4096
                      type: string
                    message:
                      description: "Cause and next step. Example: namespace team-a may not use destination default; allow it in its spec.namespaces."
                      maxLength: 4096
                      type: string
                  required:
                  - etcd
                  - message
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: "The metadata.generation that this status is based on. Example: 1."
                minimum: 0
                type: integer
                format: int64
              optedOut:
                description: "Clusters excluded by the annotation rekindle.dev/backup: disabled, a suspended schedule, or replicas: 0. Example: 1."
                minimum: 0
                type: integer
                format: int32
              troubled:
                description: "Clusters that should be backed up but are not. Example: 1."
                minimum: 0
                type: integer
                format: int32
              troubles:
                description: "Up to 16 troubled clusters, with next steps."
                items:
                  properties:
                    etcd:
                      description: "Namespace, kind and name. Example: team-a/StatefulSet/etcd."
                      maxLength: 4096
                      type: string
                    message:
                      description: "Cause and next step. Example: namespace team-a may not use destination default; allow it in its spec.namespaces."
                      maxLength: 4096
                      type: string
                  required:
                  - etcd
                  - message
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              unprotected:
                description: "Up to 16 detected clusters that no policy or schedule backs up, with next steps. They are not counted in found."
                items:
                  properties:
                    etcd:
                      description: "Namespace, kind and name. Example: team-a/StatefulSet/etcd."
                      maxLength: 4096
                      type: string
                    message:
                      description: "Cause and next step. Example: namespace team-a may not use destination default; allow it in its spec.namespaces."
                      maxLength: 4096
                      type: string
                  required:
                  - etcd
                  - message
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
            type: object
            description: The observed state. Only Rekindle writes it.
          apiVersion:
            type: string
            description: "Group and version. Example: rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: EtcdBackupPolicy."
          metadata:
            type: object
        type: object
        x-kubernetes-validations:
        - message: "the name must have at most 63 characters, because it is used in labels"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        required:
        - spec
        description: "EtcdBackupPolicy finds etcd clusters and creates an editable EtcdBackupSchedule for each one that has none. Administrators manage it. It skips an etcd with the annotation rekindle.dev/backup: disabled. Deleting a policy keeps its schedules and backups."
    served: true
    storage: true
    subresources:
      status: {}
