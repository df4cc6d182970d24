# Made from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackuppolicies.rekindle.dev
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
              destination:
                description: In which destination backups are stored. Nothing begins before it is ready.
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
                description: "Where the work is done. Job is for large fleets: a pod for each attempt."
                enum:
                - InProcess
                - Job
                type: string
              namespaces:
                description: "In which namespaces etcds are looked for. Where several policies mean the same etcd, the one with Names has it, then the one with Labels, then the one with All."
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
              retention:
                description: "Which backups of each etcd stay. Left out, all of them."
                properties:
                  dryRun:
                    default: false
                    description: "Whether status.retention only says what would go, and nothing goes. Example: true."
                    type: boolean
                  keepDaily:
                    description: "The newest of each day stays, for so many of the latest days that have one; days begin as timeZone has it. Example: 14."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepHourly:
                    description: "The newest of each hour stays, for so many of the latest hours that have one. Example: 24."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepLast:
                    description: "So many of the newest stay, and so does everything younger than minAge. Example: 7."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepMonthly:
                    description: "The newest of each month stays, for so many of the latest months that have one. Example: 12."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  keepWeekly:
                    description: "The newest of each week (from Monday) stays, for so many of the latest weeks that have one. Example: 8."
                    maximum: 10000
                    minimum: 1
                    type: integer
                    format: int32
                  maxAge:
                    description: "How old one may become that no rule keeps, from 1m to 87600h (ten years). Example: 720h."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration from 1m to 87600h, such as 36h or 30d"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([1-9][0-9]{0,2}|[12][0-9]{3}|3[0-5][0-9]{2}|36[0-4][0-9]|3650)d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('87600h'))"
                  maxTotalSize:
                    description: "What all of them may take in the store; the oldest that no rule keeps go first. Example: 100Gi."
                    maxLength: 20
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^([1-9][0-9]{0,14}(k|Ki)?|[1-9][0-9]{0,11}(M|Mi)|[1-9][0-9]{0,8}(G|Gi)|[1-9][0-9]{0,5}(T|Ti))$')"
                      message: "must be a size in whole bytes, such as 500M or 100Gi"
                      reason: FieldValueInvalid
                  minAge:
                    default: 24h
                    description: "Nothing younger is deleted, whatever the rules say: unless this is set, every backup stays for 24h. From 0s to 8760h. Example: 0s."
                    maxLength: 32
                    minLength: 2
                    type: string
                    x-kubernetes-validations:
                    - message: "must be a duration up to 8760h, such as 0s, 24h or 7d"
                      reason: FieldValueInvalid
                      rule: "self.matches('^([0-9]{1,2}|[12][0-9]{2}|3[0-5][0-9]|36[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) <= duration('8760h'))"
                  minVerified:
                    default: 1
                    description: "So many of the newest verified backups stay, whatever the rules and limits say. Example: 3."
                    maximum: 1000
                    minimum: 1
                    type: integer
                    format: int32
                type: object
                x-kubernetes-validations:
                - message: "say what stays: keepLast, keepHourly, keepDaily, keepWeekly, keepMonthly, maxAge or maxTotalSize"
                  reason: FieldValueInvalid
                  rule: has(self.keepLast) || has(self.keepHourly) || has(self.keepDaily) || has(self.keepWeekly) || has(self.keepMonthly) || has(self.maxAge) || has(self.maxTotalSize)
              schedule:
                default: H * * * *
                description: "When, as in a schedule; H is a minute, or an hour, that follows from the name of the etcd, so that they do not all begin at once. Example: H 3 * * *."
                maxLength: 120
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^(H|[0-9*/,-]+) (H|[0-9*/,-]+)( ([0-9*/,-]|[A-Za-z]{3})+){3}$')"
                  message: "must be five fields joined by one space (minute, hour, day of the month, month, day of the week), the first two also H, such as H * * * * or H 3 * * *"
                  reason: FieldValueInvalid
              statefulSets:
                description: "Which StatefulSets are etcds, beside every EtcdCluster: those that carry, themselves or in their template, all labels of any of these. Left out, those with app.kubernetes.io/name: etcd, app.kubernetes.io/component: etcd or app: etcd."
                items:
                  properties:
                    matchLabels:
                      additionalProperties:
                        maxLength: 63
                        type: string
                      description: "All of these. Example: app.kubernetes.io/name: etcd."
                      type: object
                      x-kubernetes-validations:
                      - message: "name at least one label, since no label at all would be every StatefulSet"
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
                description: "In which time zone, by its name in the IANA list. Example: Europe/Berlin."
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
            description: What is asked for.
          status:
            properties:
              awaited:
                description: "Those whose first backup is under way, or waits for a restore to end. Example: 0."
                minimum: 0
                type: integer
                format: int32
              backedUp:
                description: "Those with a verified backup whose newest run did not fail, by a schedule of this policy or of a person. Example: 5."
                minimum: 0
                type: integer
                format: int32
              conditions:
                description: "What is so: Ready, Reconciling and Stalled. Ready is true when every etcd that was found has a verified backup, or is opted out."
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
              found:
                description: "How many etcds there are. Example: 7."
                minimum: 0
                type: integer
                format: int32
              message:
                description: "How things stand, in one sentence. Example: 7 found: 5 backed up, 0 awaited, 1 opted out, 1 in trouble."
                maxLength: 4096
                type: string
              observedGeneration:
                description: "The metadata.generation that this status is about. Example: 1."
                minimum: 0
                type: integer
                format: int64
              optedOut:
                description: "Those for which a person wants none for now: by the annotation rekindle.dev/backup: disabled, by a schedule that is suspended, or by replicas: 0. Example: 1."
                minimum: 0
                type: integer
                format: int32
              troubled:
                description: "Those that are not backed up and should be. Example: 1."
                minimum: 0
                type: integer
                format: int32
              troubles:
                description: "Some of those in trouble, and what to do."
                items:
                  properties:
                    etcd:
                      description: "Namespace, kind and name. Example: team-a/StatefulSet/etcd."
                      maxLength: 4096
                      type: string
                    message:
                      description: "Why, and what to do. Example: namespace team-a may not use destination default; allow it in its spec.namespaces."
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
                description: "Some etcds that were seen and that no policy or schedule backs up, and what to do. They are not counted in found."
                items:
                  properties:
                    etcd:
                      description: "Namespace, kind and name. Example: team-a/StatefulSet/etcd."
                      maxLength: 4096
                      type: string
                    message:
                      description: "Why, and what to do. Example: namespace team-a may not use destination default; allow it in its spec.namespaces."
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
            description: What became of it. Rekindle alone writes it.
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
        - message: "a name has up to 63 characters, since labels carry it"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        required:
        - spec
        description: "EtcdBackupPolicy finds etcds and gives each that no EtcdBackupSchedule covers one of its own, which a person may edit. It belongs to administrators. An etcd with the annotation rekindle.dev/backup: disabled is left alone. Deleting a policy keeps schedules and backups."
    served: true
    storage: true
    subresources:
      status: {}
