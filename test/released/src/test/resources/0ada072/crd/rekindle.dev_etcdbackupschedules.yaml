# Made from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackupschedules.rekindle.dev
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
                description: "What happens when one is due while an earlier one still runs: it waits, or both run."
                enum:
                - Allow
                - Forbid
                type: string
              failedHistoryLimit:
                default: 3
                description: "So many EtcdBackups that failed stay to be looked at, the newest. Example: 3."
                maximum: 100
                minimum: 0
                type: integer
                format: int32
              immediate:
                default: false
                description: "Whether one is taken at once when this is created, beside those of the schedule. Example: true."
                type: boolean
              retention:
                description: "Which backups of this schedule stay. Left out, all of them."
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
                description: "When, as cron has it: minute, hour, day of the month, month and day of the week; or @hourly, @daily, @weekly, @monthly or @yearly; or @every 20m, counted from midnight UTC of 1970-01-01. Example: 0 3 * * *."
                maxLength: 120
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^((CRON_)?TZ=[A-Za-z0-9_+/:-]+ +)?(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|@every +([0-9]+([.][0-9]+)?(ms|s|m|h|d|w))+|[0-9A-Za-z*/,?-]+( [0-9A-Za-z*/,?-]+){4})$')"
                  message: "must be five fields joined by one space (minute, hour, day of the month, month, day of the week), such as 0 3 * * *, or @hourly, @daily, @weekly, @monthly or @yearly, or @every 20m"
                  reason: FieldValueInvalid
              startingDeadline:
                description: "How late one may begin that could not begin in time, from 10s to 8760h; later it is missed. Left out, the newest that was missed is always made up for. Example: 2h."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 10s to 8760h, such as 30m, 2h or 1d"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([1-9][0-9]?|[12][0-9]{2}|3[0-5][0-9]|36[0-5])d$') || (self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('10s') && duration(self) <= duration('8760h'))"
              suspend:
                default: false
                description: "Whether nothing is taken for now. What would have been due meanwhile is not made up for. Example: true."
                type: boolean
              template:
                description: What each EtcdBackup is asked for.
                properties:
                  annotations:
                    additionalProperties:
                      maxLength: 4096
                      type: string
                    description: "Annotations of each EtcdBackup. Example: example.com/owner: team-a."
                    type: object
                    maxProperties: 64
                  copies:
                    description: "Names of further destinations, up to four, each of which is given a proved copy of every backup. Example: elsewhere."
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
                    description: "Whether the stored object stays when a person deletes an EtcdBackup of this schedule, or its namespace. What retention removes, it removes with its object in either case."
                    enum:
                    - Delete
                    - Retain
                    type: string
                  destination:
                    description: In which destination they are stored.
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
                    description: "Where the work is done. Job is for large fleets: a pod for each attempt, so that as many run as the cluster has room for. Its resources and its place are the destination's to say."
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
                    description: "How often each is tried in all. What cannot heal ends the first attempt. Example: 3."
                    maximum: 10
                    minimum: 1
                    type: integer
                    format: int32
                  memberComparison:
                    default: Compare
                    description: Whether every member's hash is compared with the snapshot's. Skip is for clusters where reading every database is too much.
                    enum:
                    - Compare
                    - Skip
                    type: string
                  source:
                    description: Which etcd.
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
                  timeout:
                    default: 1h
                    description: "The longest that all attempts of one may take together, from 1m to 24h. Example: 1h30m."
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
                  message: labels that begin with rekindle.dev/ are written by Rekindle alone
                  reason: FieldValueForbidden
                  rule: "!has(self.labels) || self.labels.all(key, !key.startsWith('rekindle.dev/'))"
                - fieldPath: .annotations
                  message: annotations that begin with rekindle.dev/ are written by Rekindle alone
                  reason: FieldValueForbidden
                  rule: "!has(self.annotations) || self.annotations.all(key, !key.startsWith('rekindle.dev/'))"
                - fieldPath: .copies
                  message: a copy lies in another destination than the backup itself; leave destination.name out of copies
                  reason: FieldValueInvalid
                  rule: '!has(self.copies) || !(self.destination.name in self.copies)'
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
            - schedule
            - template
            type: object
            description: What is asked for.
          status:
            properties:
              active:
                description: "The EtcdBackups that wait or run. Example: prod-nightly-20261127030000."
                items:
                  maxLength: 63
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              completed:
                description: "How many of its backups are complete and there. Example: 14."
                minimum: 0
                type: integer
                format: int32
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
              copies:
                description: "How far their copies have come, for each destination of spec.template.copies."
                items:
                  properties:
                    destination:
                      description: "The EtcdBackupDestination. Example: elsewhere."
                      maxLength: 253
                      type: string
                    lastCopied:
                      description: "When the newest backup completed that has a proved copy there; absent where none has. Example: 2026-11-27T03:01:12Z."
                      format: date-time
                      type: string
                    missing:
                      description: "Why the newest backup has no copy there; absent where it has one. Example: StoreUnavailable: s3://elsewhere/: connection refused."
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
                description: "Times before this one are not made up for: when the schedule was created, changed or taken up again. Example: 2026-11-27T00:00:00Z."
                format: date-time
                type: string
              lastFailure:
                description: The newest backup that failed.
                properties:
                  backup:
                    description: "The EtcdBackup. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  completionTime:
                    description: "When it was over. Example: 2026-11-27T03:01:12Z."
                    format: date-time
                    type: string
                  message:
                    description: "Why it failed, for people. Example: no member of prod answers."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Why it failed, in one word. Example: SourceUnreachable."
                    maxLength: 253
                    type: string
                  scheduledTime:
                    description: "The time that it was due. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - backup
                - scheduledTime
                type: object
              lastMissed:
                description: The newest time at which none was taken.
                properties:
                  message:
                    description: "Why there is none. Example: a newer one was taken in its place."
                    maxLength: 4096
                    type: string
                  scheduledTime:
                    description: "When it was due. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - message
                - scheduledTime
                type: object
              lastRun:
                description: The newest backup that was begun.
                properties:
                  backup:
                    description: "The EtcdBackup. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  completionTime:
                    description: "When it was over. Example: 2026-11-27T03:01:12Z."
                    format: date-time
                    type: string
                  message:
                    description: "Why it failed, for people. Example: no member of prod answers."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Why it failed, in one word. Example: SourceUnreachable."
                    maxLength: 253
                    type: string
                  scheduledTime:
                    description: "The time that it was due. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - backup
                - scheduledTime
                type: object
              lastScheduleTime:
                description: "The newest time that was dealt with. Example: 2026-11-27T03:00:00Z."
                format: date-time
                type: string
              lastSuccess:
                description: The newest backup that completed.
                properties:
                  backup:
                    description: "The EtcdBackup. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  completionTime:
                    description: "When it was over. Example: 2026-11-27T03:01:12Z."
                    format: date-time
                    type: string
                  message:
                    description: "Why it failed, for people. Example: no member of prod answers."
                    maxLength: 4096
                    type: string
                  reason:
                    description: "Why it failed, in one word. Example: SourceUnreachable."
                    maxLength: 253
                    type: string
                  scheduledTime:
                    description: "The time that it was due. Example: 2026-11-27T03:00:00Z."
                    format: date-time
                    type: string
                required:
                - backup
                - scheduledTime
                type: object
              message:
                description: "How things stand, in one sentence. Example: the last backup is prod-nightly-20261127030000; the next is due 2026-11-28T03:00:00Z."
                maxLength: 4096
                type: string
              missedRuns:
                description: "How often none was taken although one was due. Example: 2."
                minimum: 0
                type: integer
                format: int64
              nextScheduleTime:
                description: "When the next one is due. Example: 2026-11-28T03:00:00Z."
                format: date-time
                type: string
              observedGeneration:
                description: "The metadata.generation that this status is about. Example: 1."
                minimum: 0
                type: integer
                format: int64
              retention:
                description: "What retention has planned, and done."
                properties:
                  actedTime:
                    description: "When the plan was carried out. Example: 2026-11-27T03:01:15Z."
                    format: date-time
                    type: string
                  after:
                    description: "The newest verified backup, on which it relies. Example: prod-nightly-20261127030000."
                    maxLength: 253
                    type: string
                  decisions:
                    description: "What is to happen with each backup, and why; 200 of them at most."
                    items:
                      properties:
                        action:
                          description: What is to happen.
                          enum:
                          - Candidate
                          - Delete
                          - Hold
                          - Keep
                          type: string
                        backup:
                          description: "The EtcdBackup. Example: prod-nightly-20261112030000."
                          maxLength: 253
                          type: string
                        reason:
                          description: "Why. Example: one of the last 7."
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
                    description: "What a person should know of the whole. Example: the rules keep 120 bytes, more than maxTotalSize (100): keep fewer, or allow more."
                    items:
                      maxLength: 4096
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  observedGeneration:
                    description: "The metadata.generation of which it was made. Example: 2."
                    minimum: 0
                    type: integer
                    format: int64
                  plannedTime:
                    description: "When the plan was made. Example: 2026-11-27T03:01:14Z."
                    format: date-time
                    type: string
                  removed:
                    description: "How many backups retention has removed since this schedule was created. Example: 120."
                    minimum: 0
                    type: integer
                    format: int64
                required:
                - plannedTime
                type: object
              timetable:
                description: "The schedule and time zone that this status is about; Suspended while nothing is taken. Example: 0 3 * * * Europe/Berlin."
                maxLength: 253
                type: string
            type: object
            description: What became of it. Rekindle alone writes it.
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
        - message: "a name has up to 48 characters, since the time is added to it for the name of each backup"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 48
        required:
        - spec
        description: "EtcdBackupSchedule takes backups of one etcd at set times, and removes those that its retention does not keep. Deleting it keeps its backups."
    served: true
    storage: true
    subresources:
      status: {}
