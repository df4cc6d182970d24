# Made from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdrestores.rekindle.dev
spec:
  group: rekindle.dev
  names:
    kind: EtcdRestore
    categories:
    - rekindle
    plural: etcdrestores
    shortNames:
    - er
    singular: etcdrestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.target
      name: Target
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.snapshot.revision
      name: Revision
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      type: string
    - jsonPath: .status.source
      name: Source
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              bootstrapGuard:
                default: Auto
                description: Whether the restored cluster is guarded from a member that lost its volume and would found an empty one in its place. Cannot be changed.
                enum:
                - Auto
                - Never
                type: string
              cancel:
                default: false
                description: "Ends the restore as soon as that is safe. Once true, it stays so."
                type: boolean
              dryRun:
                default: false
                description: Ends with the report of everything that stands in the way; writes nothing. Cannot be changed.
                type: boolean
              existingData:
                default: Refuse
                description: "What is done with data that the target has: Refuse ends before anything is touched, Archive moves it aside on its volume and keeps it until a person deletes it. Cannot be changed."
                enum:
                - Archive
                - Refuse
                type: string
              foreignCluster:
                default: Refuse
                description: Whether a snapshot of another cluster may be restored into this one. Cannot be changed.
                enum:
                - Allow
                - Refuse
                type: string
              revisionBump:
                default:
                  mode: Auto
                description: "By how much the revision is raised, so that no watcher sees it go back. Cannot be changed."
                properties:
                  amount:
                    description: "For mode: Fixed. Example: 1000000000."
                    maximum: 1000000000000000
                    minimum: 1
                    type: integer
                    format: int64
                  mode:
                    default: Auto
                    description: "Auto: past the highest revision that was ever seen of this cluster, or by 1,000,000,000. Fixed: by the amount. None: not at all; clients that watch must then be restarted."
                    enum:
                    - Auto
                    - Fixed
                    - None
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .amount
                  message: "amount belongs to mode: Fixed, which needs it"
                  reason: FieldValueInvalid
                  rule: has(self.amount) == (self.mode == 'Fixed')
              rollback:
                description: "With existingData: Archive, whether the old data is to come back where the new does not boot or cannot be proved, and nobody cancelled the restore; left out, Automatic. What the restore had made is moved aside, never deleted. Cannot be changed."
                enum:
                - Automatic
                - Never
                type: string
              source:
                description: Which snapshot. Cannot be changed.
                properties:
                  backup:
                    description: An EtcdBackup.
                    properties:
                      from:
                        description: "Take the copy in this destination, one of the backup's status.copies. Left out: the store that the backup was written to. Example: elsewhere."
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
                    description: The newest proved backup of a cluster or schedule.
                    properties:
                      before:
                        description: "The newest that was complete before this moment, such as that of an accident. Example: 2026-11-27T03:00:00Z."
                        format: date-time
                        type: string
                      cluster:
                        description: "What the etcd is called, as its backups have it. Example: prod."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      destination:
                        description: "Look into this destination's catalogue in place of the EtcdBackups, which may be lost."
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
                        description: "The namespace in which the etcd was backed up, for a clone or after a rename. You need the verb restore on the EtcdBackups of that namespace, and foreignCluster: Allow. Left out: this one. Example: shop."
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
                    - message: name exactly one of schedule and cluster
                      reason: FieldValueInvalid
                      rule: has(self.schedule) != has(self.cluster)
                    - fieldPath: .destination
                      message: destination belongs to cluster; a schedule has one of its own
                      reason: FieldValueInvalid
                      rule: '!has(self.schedule) || !has(self.destination)'
                  object:
                    description: "Any object of a destination, for when all resources are lost."
                    properties:
                      destination:
                        description: Where it is.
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
                        description: "Of an object without a manifest, whether it needs the SHA-256 that etcd puts at the end of a snapshot. Skip is for the db file of a stopped member."
                        enum:
                        - Required
                        - Skip
                        type: string
                      key:
                        description: "Its key, below the destination's prefix. Example: team-a/prod/nightly-20261127T031600Z.db."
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
                        description: "Whether the object needs a manifest beside it. Optional is for what another tool has stored; gzip, zlib and zip with one file are unpacked."
                        enum:
                        - Optional
                        - Required
                        type: string
                      missingIncrements:
                        default: Refuse
                        description: Whether a full snapshot of etcd-druid is restored without the events that it has stored afterwards.
                        enum:
                        - Allow
                        - Refuse
                        type: string
                      sha256:
                        description: "The digest of the object as you know it from elsewhere; another one is refused. Example: 9f3c5a0e0d5c3c1b7f0c1a2b3c4d5e6f708192a3b4c5d6e7f8091a2b3c4d5e6f."
                        maxLength: 64
                        minLength: 64
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[0-9a-f]{64}$')"
                          message: "must be a SHA-256: 64 lower-case hex digits"
                          reason: FieldValueInvalid
                      version:
                        description: "Exactly this version or generation; left out, the one that the manifest names. Example: 1764213432000000."
                        maxLength: 1024
                        minLength: 1
                        type: string
                    required:
                    - destination
                    - key
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "name exactly one of backup, latest and object"
                  reason: FieldValueInvalid
                  rule: "[has(self.backup), has(self.latest), has(self.object)].filter(given, given).size() == 1"
              target:
                description: Into which etcd. Cannot be changed.
                properties:
                  auth:
                    description: "A login for the restored etcd, where the snapshot has authentication on."
                    properties:
                      reset:
                        description: "For a forgotten password: true sets the password of the Secret for this user in the restored data. Otherwise the Secret needs the password that the user had when the backup was taken."
                        type: boolean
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
                  etcdCluster:
                    description: An EtcdCluster of etcd-operator (operator.etcd.io).
                    properties:
                      mode:
                        default: Existing
                        description: "Existing restores in place, Awaited waits until somebody creates the cluster, Created makes it from the template."
                        enum:
                        - Awaited
                        - Created
                        - Existing
                        type: string
                      name:
                        description: "Its name, in the namespace of this object. Example: prod."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      template:
                        description: What to create.
                        properties:
                          annotations:
                            additionalProperties:
                              maxLength: 4096
                              type: string
                            description: "Annotations of the EtcdCluster. Example: example.com/owner: team-a."
                            type: object
                            maxProperties: 64
                          labels:
                            additionalProperties:
                              maxLength: 63
                              type: string
                            description: "Labels of the EtcdCluster. Example: team: a."
                            type: object
                            maxProperties: 64
                          spec:
                            description: "The spec of the EtcdCluster, as its operator defines it: size, version, storageSpec and so on. Example: {size: 3, version: v3.6.16}."
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - spec
                        type: object
                    required:
                    - name
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .template
                      message: "template belongs to mode: Created, which needs it"
                      reason: FieldValueInvalid
                      rule: has(self.template) == (self.mode == 'Created')
                  owner:
                    description: Pods of any other owner.
                    properties:
                      apiVersion:
                        description: "Group and version of the owner. Example: etcd.example.com/v1."
                        maxLength: 253
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9]+((alpha|beta)[0-9]+)?$')"
                          message: "must be an API version, such as apps/v1"
                          reason: FieldValueInvalid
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
                      kind:
                        description: "Its kind. Example: EtcdCluster."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[A-Z][A-Za-z0-9]*$')"
                          message: "must be a kind, such as StatefulSet"
                          reason: FieldValueInvalid
                      name:
                        description: "Its name, in the namespace of this object. Example: prod."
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
                  roles:
                    description: "What each pod gets. Left out, it is settled by how the owner grows its clusters."
                    items:
                      properties:
                        pod:
                          description: "Name of the pod. Example: prod-0."
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                            message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                            reason: FieldValueInvalid
                        role:
                          description: "Seed restores a cluster of one, Member restores with the whole initial cluster, Joiner starts empty and joins."
                          enum:
                          - Joiner
                          - Member
                          - Seed
                          type: string
                      required:
                      - pod
                      - role
                      type: object
                    maxItems: 15
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - pod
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
                    description: "TLS towards the restored etcd, to prove it. Left out, it is found in what the pods show."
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
                - message: "name exactly one of etcdCluster, statefulSet and owner"
                  reason: FieldValueInvalid
                  rule: "[has(self.etcdCluster), has(self.statefulSet), has(self.owner)].filter(given, given).size() == 1"
                - fieldPath: .roles
                  message: "an owner that Rekindle does not know needs roles: who restores, and who joins"
                  reason: FieldValueRequired
                  rule: '!has(self.owner) || has(self.roles)'
                - fieldPath: .roles
                  message: "roles are either all Member, or exactly one Seed and the others Joiner; any other mix would not be one cluster"
                  reason: FieldValueInvalid
                  rule: "!has(self.roles) || self.roles.all(one, one.role == 'Member') || (self.roles.exists_one(one, one.role == 'Seed') && !self.roles.exists(one, one.role == 'Member'))"
              timeout:
                default: 30m
                description: "The longest that it may take, from 1m to 24h. Cannot be changed. Example: 30m."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')"
            required:
            - source
            - target
            type: object
            x-kubernetes-validations:
            - fieldPath: .source
              message: the source of a restore cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.source == oldSelf.source
            - fieldPath: .target
              message: the target of a restore cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.target == oldSelf.target
            - fieldPath: .existingData
              message: what is done with existing data cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.existingData == oldSelf.existingData && has(self.rollback) == has(oldSelf.rollback) && (!has(self.rollback) || self.rollback == oldSelf.rollback)
            - fieldPath: .revisionBump
              message: revisionBump cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.revisionBump == oldSelf.revisionBump
            - fieldPath: .foreignCluster
              message: foreignCluster and bootstrapGuard cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.foreignCluster == oldSelf.foreignCluster && self.bootstrapGuard == oldSelf.bootstrapGuard
            - fieldPath: .dryRun
              message: "a dry run cannot become a real one, nor the other way round; create another EtcdRestore"
              reason: FieldValueForbidden
              rule: self.dryRun == oldSelf.dryRun
            - fieldPath: .timeout
              message: timeout cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.timeout == oldSelf.timeout
            - fieldPath: .cancel
              message: a cancelled restore cannot be taken up again; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.cancel || !oldSelf.cancel
            - fieldPath: .rollback
              message: "rollback belongs to existingData: Archive; without an archive there is nothing to go back to"
              reason: FieldValueInvalid
              rule: '!has(self.rollback) || self.existingData == ''Archive'''
            - fieldPath: .existingData
              message: "Archive with mode: Awaited needs target.roles, since nobody can see yet which volumes survived"
              reason: FieldValueInvalid
              rule: self.existingData != 'Archive' || !has(self.target.etcdCluster) || self.target.etcdCluster.mode != 'Awaited' || has(self.target.roles)
            description: What is asked for.
          status:
            properties:
              aftermath:
                description: What a person has to know and do afterwards.
                properties:
                  alarms:
                    description: "Alarms that were raised when the backup was taken; the restored etcd starts without them. Example: NOSPACE."
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: set
                  authEnabled:
                    description: "Whether authentication is on, as in the snapshot."
                    type: boolean
                  clusterId:
                    description: "Id of the restored cluster; never that of the old one. Example: cdf818194e3a8c32."
                    maxLength: 253
                    type: string
                  guarded:
                    description: Whether a bootstrap guard stands.
                    type: boolean
                  lastSeenRevision:
                    description: "The highest revision that was seen before; absent where nobody had looked. Example: 81900."
                    minimum: 0
                    type: integer
                    format: int64
                  lostRevisions:
                    description: "How many revisions are lost at least; absent where that is unknown. By how much earlier restores raised the revision does not count. Example: 696."
                    minimum: 0
                    type: integer
                    format: int64
                  lostSince:
                    description: "Everything written after this moment is lost. Example: 2026-11-27T02:00:04Z."
                    format: date-time
                    type: string
                  replacedRevision:
                    description: "The revision of the etcd that is replaced, as it said itself right before; absent where it did not answer. Example: 81900."
                    minimum: 0
                    type: integer
                    format: int64
                  restart:
                    description: "What should be restarted, since it remembers what is no longer so."
                    items:
                      properties:
                        what:
                          description: "What. Example: kube-apiserver."
                          maxLength: 253
                          type: string
                        why:
                          description: "Why. Example: its watch cache holds revisions that were never written."
                          maxLength: 4096
                          type: string
                      required:
                      - what
                      - why
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  revision:
                    description: "The revision that etcd started with, the bump included. Example: 1000081204."
                    minimum: 0
                    type: integer
                    format: int64
                  revisionBump:
                    description: "By how much it was raised. Example: 1000000000."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              attempts:
                description: "How often pods were let come, failures included. Example: 1."
                minimum: 0
                type: integer
                format: int32
              completionTime:
                description: "When it was over. Example: 2026-11-27T03:17:12Z."
                format: date-time
                type: string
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
              members:
                description: What became of each pod.
                items:
                  properties:
                    archive:
                      description: "Where its old data lies on its volume, kept until a person deletes it. Example: /var/lib/etcd/.rekindle/archive-7f3k2m9q-prod."
                      maxLength: 4096
                      type: string
                    hashKv:
                      description: "Its HashKV as etcd itself told it. Example: 5d1c9f02."
                      maxLength: 253
                      type: string
                    memberId:
                      description: "Its id in the restored cluster. Example: 8e9e05c52164694d."
                      maxLength: 253
                      type: string
                    message:
                      description: "The same for people. Example: the volume has 2.1 GB free, 8.0 GB are needed; enlarge it."
                      maxLength: 4096
                      type: string
                    pod:
                      description: "Name of the pod. Example: prod-0."
                      maxLength: 253
                      type: string
                    progress:
                      description: How far its download is.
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
                      description: "Of the list in docs/reference/reasons.md. Example: NoSpace."
                      maxLength: 253
                      type: string
                    role:
                      description: What it gets.
                      enum:
                      - Joiner
                      - Member
                      - Seed
                      type: string
                    state:
                      description: "Where it is: Awaited, Injected, Restoring, Booting, Proved, Failed, or RolledBack. Example: Restoring."
                      maxLength: 253
                      type: string
                  required:
                  - pod
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - pod
              message:
                description: "What happened last, in one sentence. Example: restored 3 members at revision 81204; restart clients that watch."
                maxLength: 4096
                type: string
              object:
                description: The object that is restored.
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
                - Cancelled
                - Completed
                - Failed
                - Pending
                - Preflight
                - Proving
                - Refused
                - Restoring
                - RolledBack
                - RollingBack
                - Waiting
                type: string
              preflight:
                description: What stands in the way.
                properties:
                  clear:
                    description: Whether nothing stands in the way.
                    type: boolean
                  injection:
                    description: "How the init container will get into the pods. Example: Admission."
                    enum:
                    - Admission
                    - Template
                    type: string
                  keys:
                    description: "What becomes of the keys of the etcd that is replaced; absent if something stands in the way, or if it does not answer."
                    properties:
                      lost:
                        description: "Keys that were created after the backup, and are lost. Example: 50."
                        minimum: 0
                        type: integer
                        format: int64
                      message:
                        description: "The same in one sentence, or why the keys were not counted. Example: revisions written after the backup: 562; keys that are lost: 50, that come back: 500, that get their old value back: 12."
                        maxLength: 4096
                        type: string
                      returning:
                        description: "Keys that were deleted after the backup, and come back. Example: 500."
                        minimum: 0
                        type: integer
                        format: int64
                      reverted:
                        description: "Keys that were changed after the backup, and get their old value back. Example: 12."
                        minimum: 0
                        type: integer
                        format: int64
                    type: object
                  obstacles:
                    description: What stands in the way; a person or time has to remove each.
                    items:
                      properties:
                        expected:
                          description: "What was expected. Example: an empty data directory."
                          maxLength: 4096
                          type: string
                        found:
                          description: "What was found. Example: a member of cluster cdf818194e3a8c32."
                          maxLength: 4096
                          type: string
                        message:
                          description: "What it is, and what to do. Example: the volume holds data; set existingData: Archive to move it aside."
                          maxLength: 4096
                          type: string
                        reason:
                          description: "Of the list in docs/reference/reasons.md. Example: TargetNotEmpty."
                          maxLength: 253
                          type: string
                        where:
                          description: "Where it is. Example: PersistentVolumeClaim/etcd-data-prod-0."
                          maxLength: 4096
                          type: string
                      required:
                      - message
                      - reason
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  roles:
                    description: What each pod will get.
                    items:
                      properties:
                        pod:
                          description: "Name of the pod. Example: prod-0."
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                          - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                            message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                            reason: FieldValueInvalid
                        role:
                          description: "Seed restores a cluster of one, Member restores with the whole initial cluster, Joiner starts empty and joins."
                          enum:
                          - Joiner
                          - Member
                          - Seed
                          type: string
                      required:
                      - pod
                      - role
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - pod
                  time:
                    description: "When it was looked. Example: 2026-11-27T03:16:01Z."
                    format: date-time
                    type: string
                  warnings:
                    description: "What to know beforehand. Example: authentication is on in the snapshot; have a login ready."
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - clear
                type: object
              progress:
                description: How far all members are together.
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
                description: "How many restores of this target come before this one; 0 is next. Example: 1."
                minimum: 0
                type: integer
                format: int32
              snapshot:
                description: The snapshot that is restored.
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
                description: "The source in a few words. Example: EtcdBackup/prod-before-upgrade."
                maxLength: 4096
                type: string
              startTime:
                description: "When it began. Example: 2026-11-27T03:16:00Z."
                format: date-time
                type: string
              target:
                description: "Kind and name of the target. Example: EtcdCluster/prod."
                maxLength: 4096
                type: string
              terminal:
                description: "Whether it is over, with success or without. A script that is to go on only after a success: kubectl wait etcdrestores.rekindle.dev/NAME --for=jsonpath='{.status.terminal}'=true --timeout=1h && kubectl wait etcdrestores.rekindle.dev/NAME --for=condition=Ready --timeout=0."
                type: boolean
              timings:
                description: How long each step took.
                properties:
                  bootMilliseconds:
                    description: "From the first restored member to an etcd that answers. Example: 2400."
                    minimum: 0
                    type: integer
                    format: int64
                  injectionMilliseconds:
                    description: "From the lock to the first injected pod. Example: 3100."
                    minimum: 0
                    type: integer
                    format: int64
                  localizeMilliseconds:
                    description: "The slowest member's download and proof. Example: 31000."
                    minimum: 0
                    type: integer
                    format: int64
                  preflightMilliseconds:
                    description: "Looking for what stands in the way. Example: 900."
                    minimum: 0
                    type: integer
                    format: int64
                  proofMilliseconds:
                    description: "The lease and the hashes. Example: 4000."
                    minimum: 0
                    type: integer
                    format: int64
                  totalMilliseconds:
                    description: "All of it. Example: 41400."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              token:
                description: "This restore's fresh token, and the token of the restored cluster. Example: 7f3k2m9q-prod."
                maxLength: 253
                type: string
            type: object
            description: What became of it. Rekindle alone writes it.
          apiVersion:
            type: string
            description: "Group and version. Example: rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: EtcdRestore."
          metadata:
            type: object
        type: object
        x-kubernetes-validations:
        - message: "a name has up to 63 characters, since labels and other objects carry it"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        - message: names that end in -joiners or -rollback are those of other restores' orders
          reason: FieldValueInvalid
          rule: '!self.metadata.name.endsWith(''-joiners'') && !self.metadata.name.endsWith(''-rollback'')'
        required:
        - spec
        description: "EtcdRestore brings one snapshot back into one etcd, a new one or one in place. Nothing is touched before everything that stands in the way has been named and is gone."
    served: true
    storage: true
    subresources:
      status: {}
