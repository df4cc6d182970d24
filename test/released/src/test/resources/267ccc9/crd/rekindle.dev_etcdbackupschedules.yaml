# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackupschedules.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: rekindle.dev
  names:
    kind: EtcdBackupSchedule
    categories:
    - rekindle
    plural: etcdbackupschedules
    shortNames:
    - ebs
    singular: etcdbackupschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.schedule
      name: Schedule
      type: string
    - jsonPath: .spec.suspend
      name: Suspended
      type: boolean
    - jsonPath: .status.lastSuccess.completionTime
      name: Last
      type: date
    - jsonPath: .status.nextScheduleTime
      name: Next
      type: string
    - jsonPath: .status.completed
      name: Backups
      type: integer
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: Ready
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.timeZone
      name: Time zone
      priority: 1
      type: string
    - jsonPath: .spec.template.destination.name
      name: Destination
      priority: 1
      type: string
    - jsonPath: .status.missedRuns
      name: Missed
      priority: 1
      type: integer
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
              concurrency:
                default: Forbid
                description: What happens when a backup is due while an earlier one is running. Forbid waits; Allow runs both.
                enum:
                - Allow
                - Forbid
                type: string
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
              copyRetention:
                description: "For the control plane: which copies to keep of each node, regardless of what its disk has. Defaults to retention."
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
              failedHistoryLimit:
                default: 3
                description: "Number of most recent failed EtcdBackups to keep. Example: 3."
                maximum: 100
                minimum: 0
                type: integer
                format: int32
              immediate:
                default: false
                description: "Whether to take an additional backup as soon as the schedule is created. Example: true."
                type: boolean
              retention:
                description: Which backups of this schedule to keep. All are kept if unset.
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
                description: "Cron expression: minute, hour, day of the month, month and day of the week; or @hourly, @daily, @weekly, @monthly or @yearly; or @every 20m, counted from 1970-01-01T00:00:00Z. Example: 0 3 * * *."
                maxLength: 120
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^((CRON_)?TZ=[A-Za-z0-9_+/:-]+ +)?(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|@every +([0-9]+([.][0-9]+)?(ms|s|m|h|d|w))+|[0-9A-Za-z*/,?-]+( [0-9A-Za-z*/,?-]+){4})$')"
                  message: "must be five fields joined by one space (minute, hour, day of the month, month, day of the week), such as 0 3 * * *, or @hourly, @daily, @weekly, @monthly or @yearly, or @every 20m"
                  reason: FieldValueInvalid
              startingDeadline:
                description: "How late a run may start before it counts as missed, from 10s to 8760h. If unset, the latest missed run is always started. Example: 2h."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 10s to 8760h, such as 30m, 2h or 1d"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([1-9][0-9]?|[12][0-9]{2}|3[0-5][0-9]|36[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('10s') && duration(self) <= duration('8760h'))"
              suspend:
                default: false
                description: "Suspends backups. Runs that fall due during the suspension are skipped. Example: true."
                type: boolean
              template:
                description: Template for each EtcdBackup.
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: "Annotations of each EtcdBackup. Example: example.com/owner: team-a."
                    type: object
                    maxProperties: 64
                  copies:
                    description: "Up to four additional destinations. Each receives a verified copy of every backup. Example: elsewhere."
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
                    description: Whether the stored object is kept when a user deletes an EtcdBackup or its namespace. Retention always deletes the object.
                    enum:
                    - Delete
                    - Retain
                    type: string
                  destination:
                    description: Where to store the backups.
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
                    description: "Where the backup runs. Job uses a pod for each attempt, so large fleets scale with the cluster's capacity. The destination configures the pod's resources and placement."
                    enum:
                    - InProcess
                    - Job
                    type: string
                  labels:
                    additionalProperties:
                      maxLength: 63
                      type: string
                    description: "Labels of each EtcdBackup. Example: team: a."
                    type: object
                    maxProperties: 64
                  maxAttempts:
                    default: 3
                    description: "Maximum number of attempts for a backup. Permanent errors are not retried. Example: 3."
                    maximum: 10
                    minimum: 1
                    type: integer
                    format: int32
                  memberComparison:
                    default: Compare
                    description: Whether to compare the snapshot with other members. Use Skip if streaming a second member's database is too expensive.
                    enum:
                    - Compare
                    - Skip
                    type: string
                  source:
                    description: The etcd to back up.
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
                  timeout:
                    default: 1h
                    description: "Time limit for all attempts of a backup, from 1m to 24h. Example: 1h30m."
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
                - fieldPath: .labels
                  message: labels with the prefix rekindle.dev/ are reserved for Rekindle
                  reason: FieldValueForbidden
                  rule: "!has(self.labels) || self.labels.all(key, !key.startsWith('rekindle.dev/'))"
                - fieldPath: .annotations
                  message: annotations with the prefix rekindle.dev/ are reserved for Rekindle
                  reason: FieldValueForbidden
                  rule: "!has(self.annotations) || self.annotations.all(key, !key.startsWith('rekindle.dev/'))"
                - fieldPath: .copies
                  message: copies must not include the backup's own destination; remove destination.name from copies
                  reason: FieldValueInvalid
                  rule: '!has(self.copies) || !(self.destination.name in self.copies)'
                - message: "the control plane's backups are stored on its nodes; set destination.name to node, and name a bucket in copies"
                  reason: FieldValueInvalid
                  rule: '!has(self.source.controlPlane) || self.destination.name == ''node'''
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
            - schedule
            - template
            type: object
            x-kubernetes-validations:
            - message: copyRetention is only for source.controlPlane; other copies are deleted with their backup
              reason: FieldValueInvalid
              rule: '!has(self.copyRetention) || has(self.template.source.controlPlane)'
            description: The desired state.
          status:
            properties:
              active:
                description: "Waiting or running EtcdBackups, at most 32. Example: prod-nightly-20261127030000."
                items:
                  maxLength: 63
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              completed:
                description: "Number of existing completed backups. Example: 14."
                minimum: 0
                type: integer
                format: int32
              conditions:
                description: "Ready, Reconciling and Stalled."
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
              continuous:
                description: "State of spec.continuous. For the control plane, that of the node with the latest restorable time."
                properties:
                  activity:
                    description: "The latest 60 minutes with changes and the 30 busiest earlier ones, oldest first."
                    items:
                      properties:
                        before:
                          description: "The time to restore for the state just before the busiest seconds of this minute. Example: 2026-11-27T03:16:00Z."
                          format: date-time
                          type: string
                        changes:
                          description: "Number of keys written or deleted. Example: 5120."
                          minimum: 0
                          type: integer
                          format: int64
                        deletions:
                          description: "Number of keys deleted. Example: 5000."
                          minimum: 0
                          type: integer
                          format: int64
                        time:
                          description: "Start of the minute. Example: 2026-11-27T03:16:00Z."
                          format: date-time
                          type: string
                      required:
                      - before
                      - changes
                      - deletions
                      - time
                      type: object
                    maxItems: 90
                    type: array
                    x-kubernetes-list-type: atomic
                  checkpointRevision:
                    description: "The latest revision for which etcd's HashKV is stored. Example: 80911."
                    minimum: 0
                    type: integer
                    format: int64
                  firstRestorableTime:
                    description: "The earliest time that can be restored. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  gapCount:
                    description: "Number of gaps. Example: 1."
                    minimum: 0
                    type: integer
                    format: int32
                  gaps:
                    description: "The latest periods that cannot be restored, oldest first."
                    items:
                      properties:
                        cause:
                          description: "Why there is a gap. Example: etcd compacted revisions before they were recorded."
                          maxLength: 4096
                          type: string
                        from:
                          description: "Start of the gap. Example: 2026-11-27T03:16:00Z."
                          format: date-time
                          type: string
                        to:
                          description: "End of the gap. Example: 2026-11-27T03:16:00Z."
                          format: date-time
                          type: string
                      required:
                      - cause
                      - from
                      - to
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  lagSeconds:
                    description: "Seconds of writes that may not have been stored at reportTime. Example: 4."
                    minimum: 0
                    type: integer
                    format: int64
                  lastRestorableTime:
                    description: "The latest time that can be restored. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  lastRevision:
                    description: "The latest revision that can be restored. Example: 81204."
                    minimum: 0
                    type: integer
                    format: int64
                  problem:
                    description: "Why changes are not recorded or cannot be restored. Example: etcd has no leader."
                    maxLength: 4096
                    type: string
                  recording:
                    description: Whether changes are being recorded and stored.
                    type: boolean
                  reportTime:
                    description: "Time of this report. Example: 2026-11-27T03:16:00Z."
                    format: date-time
                    type: string
                  storedBytes:
                    description: "Size of the stored changes. Example: 48211968."
                    minimum: 0
                    type: integer
                    format: int64
                  window:
                    description: "The window in force. It still applies to the stored changes after spec.continuous is removed. Example: 2d."
                    maxLength: 253
                    type: string
                required:
                - recording
                type: object
              copies:
                description: State of the copies in each destination of spec.template.copies.
                items:
                  properties:
                    destination:
                      description: "Name of the EtcdBackupDestination. Example: elsewhere."
                      maxLength: 253
                      type: string
                    lastCopied:
                      description: "Completion time of the newest backup with a verified copy there; absent if there is none. Example: 2026-11-27T03:01:12Z."
                      format: date-time
                      type: string
                    missing:
                      description: "Why the newest backup has no copy there; absent if it has one. Example: StoreUnavailable: s3://elsewhere/: connection refused."
                      maxLength: 4096
                      type: string
                  required:
                  - destination
                  type: object
                maxItems: 4
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - destination
              countsFrom:
                description: "Time when the schedule was created, changed or resumed. Earlier runs are never started. Example: 2026-11-27T00:00:00Z."
                format: date-time
                type: string
              lastFailure:
                description: The newest backup that failed.
                properties:
                  backup:
                    description: "Name of the EtcdBackup. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  completionTime:
                    description: "Time when the backup finished. Example: 2026-11-27T03:01:12Z."
                    format: date-time
                    type: string
                  message:
                    description: "Human-readable failure message. Example: no member of prod answers."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Reason code, if the backup failed. Example: SourceUnreachable."
                    maxLength: 253
                    type: string
                  scheduledTime:
                    description: "Scheduled time. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - backup
                - scheduledTime
                type: object
              lastMissed:
                description: The latest missed run.
                properties:
                  message:
                    description: "Why the run was missed. Example: it could not start within spec.startingDeadline."
                    maxLength: 4096
                    type: string
                  scheduledTime:
                    description: "Scheduled time. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - message
                - scheduledTime
                type: object
              lastRun:
                description: The newest backup that was started.
                properties:
                  backup:
                    description: "Name of the EtcdBackup. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  completionTime:
                    description: "Time when the backup finished. Example: 2026-11-27T03:01:12Z."
                    format: date-time
                    type: string
                  message:
                    description: "Human-readable failure message. Example: no member of prod answers."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Reason code, if the backup failed. Example: SourceUnreachable."
                    maxLength: 253
                    type: string
                  scheduledTime:
                    description: "Scheduled time. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - backup
                - scheduledTime
                type: object
              lastScheduleTime:
                description: "Latest scheduled time that was handled. Example: 2026-11-27T03:00:00Z."
                format: date-time
                type: string
              lastSuccess:
                description: The newest backup that completed.
                properties:
                  backup:
                    description: "Name of the EtcdBackup. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  completionTime:
                    description: "Time when the backup finished. Example: 2026-11-27T03:01:12Z."
                    format: date-time
                    type: string
                  message:
                    description: "Human-readable failure message. Example: no member of prod answers."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Reason code, if the backup failed. Example: SourceUnreachable."
                    maxLength: 253
                    type: string
                  scheduledTime:
                    description: "Scheduled time. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - backup
                - scheduledTime
                type: object
              message:
                description: "Human-readable summary of the current state. Example: the last backup is prod-nightly-20261127030000; the next is due 2026-11-28T03:00:00Z."
                maxLength: 4096
                type: string
              missedRuns:
                description: "Number of missed runs. Example: 2."
                minimum: 0
                type: integer
                format: int64
              nextScheduleTime:
                description: "Time of the next run. Example: 2026-11-28T03:00:00Z."
                format: date-time
                type: string
              nodes:
                description: "For the control plane: each selected node, by name."
                items:
                  properties:
                    completed:
                      description: "Number of backups on the node's disk. Example: 14."
                      minimum: 0
                      type: integer
                      format: int32
                    continuous:
                      description: "State of the node's continuous backup, without its activity."
                      properties:
                        activity:
                          description: "The latest 60 minutes with changes and the 30 busiest earlier ones, oldest first."
                          items:
                            properties:
                              before:
                                description: "The time to restore for the state just before the busiest seconds of this minute. Example: 2026-11-27T03:16:00Z."
                                format: date-time
                                type: string
                              changes:
                                description: "Number of keys written or deleted. Example: 5120."
                                minimum: 0
                                type: integer
                                format: int64
                              deletions:
                                description: "Number of keys deleted. Example: 5000."
                                minimum: 0
                                type: integer
                                format: int64
                              time:
                                description: "Start of the minute. Example: 2026-11-27T03:16:00Z."
                                format: date-time
                                type: string
                            required:
                            - before
                            - changes
                            - deletions
                            - time
                            type: object
                          maxItems: 90
                          type: array
                          x-kubernetes-list-type: atomic
                        checkpointRevision:
                          description: "The latest revision for which etcd's HashKV is stored. Example: 80911."
                          minimum: 0
                          type: integer
                          format: int64
                        firstRestorableTime:
                          description: "The earliest time that can be restored. Example: 2026-11-27T03:16:00Z."
                          format: date-time
                          type: string
                        gapCount:
                          description: "Number of gaps. Example: 1."
                          minimum: 0
                          type: integer
                          format: int32
                        gaps:
                          description: "The latest periods that cannot be restored, oldest first."
                          items:
                            properties:
                              cause:
                                description: "Why there is a gap. Example: etcd compacted revisions before they were recorded."
                                maxLength: 4096
                                type: string
                              from:
                                description: "Start of the gap. Example: 2026-11-27T03:16:00Z."
                                format: date-time
                                type: string
                              to:
                                description: "End of the gap. Example: 2026-11-27T03:16:00Z."
                                format: date-time
                                type: string
                            required:
                            - cause
                            - from
                            - to
                            type: object
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        lagSeconds:
                          description: "Seconds of writes that may not have been stored at reportTime. Example: 4."
                          minimum: 0
                          type: integer
                          format: int64
                        lastRestorableTime:
                          description: "The latest time that can be restored. Example: 2026-11-27T03:16:00Z."
                          format: date-time
                          type: string
                        lastRevision:
                          description: "The latest revision that can be restored. Example: 81204."
                          minimum: 0
                          type: integer
                          format: int64
                        problem:
                          description: "Why changes are not recorded or cannot be restored. Example: etcd has no leader."
                          maxLength: 4096
                          type: string
                        recording:
                          description: Whether changes are being recorded and stored.
                          type: boolean
                        reportTime:
                          description: "Time of this report. Example: 2026-11-27T03:16:00Z."
                          format: date-time
                          type: string
                        storedBytes:
                          description: "Size of the stored changes. Example: 48211968."
                          minimum: 0
                          type: integer
                          format: int64
                        window:
                          description: "The window in force. It still applies to the stored changes after spec.continuous is removed. Example: 2d."
                          maxLength: 253
                          type: string
                      required:
                      - recording
                      type: object
                    copies:
                      description: State of the node's copies in each destination of spec.template.copies.
                      items:
                        properties:
                          destination:
                            description: "Name of the EtcdBackupDestination. Example: elsewhere."
                            maxLength: 253
                            type: string
                          lastCopied:
                            description: "Completion time of the newest backup with a verified copy there; absent if there is none. Example: 2026-11-27T03:01:12Z."
                            format: date-time
                            type: string
                          missing:
                            description: "Why the newest backup has no copy there; absent if it has one. Example: StoreUnavailable: s3://elsewhere/: connection refused."
                            maxLength: 4096
                            type: string
                        required:
                        - destination
                        type: object
                      maxItems: 4
                      type: array
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - destination
                    drills:
                      description: Results of the node's drills.
                      properties:
                        history:
                          description: "The last passed run of each day that had one, oldest first."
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
                      type: object
                    failures:
                      description: "Number of attempts that have failed on the node. Example: 2."
                      minimum: 0
                      type: integer
                      format: int64
                    freeBytes:
                      description: "Free space in the node's backup directory. Example: 53687091200."
                      minimum: 0
                      type: integer
                      format: int64
                    lastFailure:
                      description: The newest backup that failed on the node.
                      properties:
                        backup:
                          description: "Name of the EtcdBackup. Example: prod-nightly-20261127030000."
                          maxLength: 253
                          type: string
                        completionTime:
                          description: "Time when the backup finished. Example: 2026-11-27T03:01:12Z."
                          format: date-time
                          type: string
                        message:
                          description: "Human-readable failure message. Example: no member of prod answers."
                          maxLength: 4096
                          type: string
                        reason:
                          description: "Reason code, if the backup failed. Example: SourceUnreachable."
                          maxLength: 253
                          type: string
                        scheduledTime:
                          description: "Scheduled time. Example: 2026-11-27T03:00:00Z."
                          format: date-time
                          type: string
                      required:
                      - backup
                      - scheduledTime
                      type: object
                    lastSuccess:
                      description: The newest backup on the node's disk.
                      properties:
                        backup:
                          description: "Name of the EtcdBackup. Example: prod-nightly-20261127030000."
                          maxLength: 253
                          type: string
                        completionTime:
                          description: "Time when the backup finished. Example: 2026-11-27T03:01:12Z."
                          format: date-time
                          type: string
                        message:
                          description: "Human-readable failure message. Example: no member of prod answers."
                          maxLength: 4096
                          type: string
                        reason:
                          description: "Reason code, if the backup failed. Example: SourceUnreachable."
                          maxLength: 253
                          type: string
                        scheduledTime:
                          description: "Scheduled time. Example: 2026-11-27T03:00:00Z."
                          format: date-time
                          type: string
                      required:
                      - backup
                      - scheduledTime
                      type: object
                    missedRuns:
                      description: "Number of runs that the node has missed, for example while it was off. Example: 2."
                      minimum: 0
                      type: integer
                      format: int64
                    name:
                      description: "Name of the node. Example: m1."
                      maxLength: 253
                      type: string
                    nextScheduleTime:
                      description: "When the node's next backup is due. A past time means that it is running or overdue. Example: 2026-11-27T04:17:00Z."
                      format: date-time
                      type: string
                    problem:
                      description: "Why the node's backups fail or are overdue; absent if they work. Example: the node has not reported since 2026-11-27T03:16:00Z."
                      maxLength: 4096
                      type: string
                    reportTime:
                      description: "When the node last reported, which it does at least every two minutes; absent if it never has. Example: 2026-11-27T03:16:00Z."
                      format: date-time
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: "The metadata.generation that this status is based on. Example: 1."
                minimum: 0
                type: integer
                format: int64
              retention:
                description: The latest retention plan and its result.
                properties:
                  actedTime:
                    description: "Time when the plan was executed. Example: 2026-11-27T03:01:15Z."
                    format: date-time
                    type: string
                  after:
                    description: "The newest verified backup, on which the plan relies. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  decisions:
                    description: "Decision and reason for each backup, at most 200."
                    items:
                      properties:
                        action:
                          description: The planned action.
                          enum:
                          - Candidate
                          - Delete
                          - Hold
                          - Keep
                          type: string
                        backup:
                          description: "Name of the EtcdBackup. Example: prod-nightly-20261112030000."
                          maxLength: 253
                          type: string
                        reason:
                          description: "Reason for the action. Example: one of the last 7."
                          maxLength: 4096
                          type: string
                      required:
                      - action
                      - backup
                      - reason
                      type: object
                    maxItems: 200
                    type: array
                    x-kubernetes-list-type: atomic
                  message:
                    description: "The plan in one sentence. Example: 288 backups: 3 kept, 285 held until they are 24h old (minAge)."
                    maxLength: 4096
                    type: string
                  notes:
                    description: "Warnings about the plan as a whole. Example: the rules keep 120.0 GB, more than maxTotalSize (100.0 GB): keep fewer, or allow more."
                    items:
                      maxLength: 4096
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  observedGeneration:
                    description: "The metadata.generation that the plan is based on. Example: 2."
                    minimum: 0
                    type: integer
                    format: int64
                  plannedTime:
                    description: "Time when the plan was computed. Example: 2026-11-27T03:01:14Z."
                    format: date-time
                    type: string
                  removed:
                    description: "Number of backups that retention has deleted since the schedule was created. Example: 120."
                    minimum: 0
                    type: integer
                    format: int64
                required:
                - plannedTime
                type: object
              timetable:
                description: "The schedule and time zone that this status is based on, or Suspended. Example: 0 3 * * * Europe/Berlin."
                maxLength: 253
                type: string
            type: object
            description: The observed state. Only Rekindle writes it.
          apiVersion:
            type: string
            description: "Group and version. Example: rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: EtcdBackupSchedule."
          metadata:
            type: object
        type: object
        x-kubernetes-validations:
        - message: "the name must have at most 48 characters, because backup names append a timestamp to it"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 48
        required:
        - spec
        description: "EtcdBackupSchedule backs up one etcd periodically, and deletes backups that are past retention. Deleting the schedule keeps its backups."
    served: true
    storage: true
    subresources:
      status: {}
