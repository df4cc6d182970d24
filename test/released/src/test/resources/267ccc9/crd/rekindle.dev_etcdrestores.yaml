# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdrestores.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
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
              backupBefore:
                description: "Whether to back up the etcd before its data is replaced; see status.backupBefore. Required and Preferred need the permission to back it up. From Kubernetes 1.36, it defaults to Preferred for an author who has that. Cannot be changed."
                enum:
                - Never
                - Preferred
                - Required
                type: string
              bootstrapGuard:
                default: Auto
                description: Whether to prevent a member that loses its volume from bootstrapping an empty cluster after the restore. Cannot be changed.
                enum:
                - Auto
                - Never
                type: string
              cancel:
                default: false
                description: Stops the restore as soon as that is safe. Cannot be set back to false.
                type: boolean
              clients:
                description: "Workloads that are scaled to zero before etcd stops, and scaled back when the restore ends; see status.stopped. Needs config/clients, and the permission to scale them. Cannot be changed."
                items:
                  properties:
                    kind:
                      description: "Deployment or StatefulSet. Example: Deployment."
                      maxLength: 11
                      type: string
                      x-kubernetes-validations:
                      - message: must be Deployment or StatefulSet
                        reason: FieldValueInvalid
                        rule: "self in ['Deployment', 'StatefulSet']"
                    name:
                      description: "Name of the object in this namespace. Example: kube-apiserver."
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                        message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                        reason: FieldValueInvalid
                  required:
                  - kind
                  - name
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              deleteArchives:
                description: "Deletes the directories in status.archives for good, while etcd keeps running. Only for a restore that has ended. Can be set back only after the request was refused or has failed."
                type: boolean
              dryRun:
                default: false
                description: Runs only the preflight checks and reports all obstacles; changes nothing. Cannot be changed.
                type: boolean
              existingData:
                default: Refuse
                description: How to handle existing data. Refuse stops before changing anything. Archive moves the data aside on its volume and keeps it until you delete it. Cannot be changed.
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
              pause:
                description: "Owners that are paused meanwhile, because they would scale the clients up again. Needs config/clients, and the permission to patch them. Cannot be changed."
                items:
                  properties:
                    kind:
                      description: "Cluster of Kubermatic, or HostedCluster of HyperShift. Example: HostedCluster."
                      maxLength: 13
                      type: string
                    name:
                      description: "Name of the object. Example: shop."
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                        message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                        reason: FieldValueInvalid
                    namespace:
                      description: "Namespace of a HostedCluster. Example: clusters."
                      maxLength: 63
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                        message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                        reason: FieldValueInvalid
                  required:
                  - kind
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: "must be a Cluster without a namespace, or a HostedCluster with one"
                    reason: FieldValueInvalid
                    rule: "self.kind == 'HostedCluster' ? has(self.__namespace__) : self.kind == 'Cluster' && !has(self.__namespace__)"
                maxItems: 2
                type: array
                x-kubernetes-list-type: atomic
              revisionBump:
                default:
                  mode: Auto
                description: "How much to increase the revision, so that watchers never see it decrease. Cannot be changed."
                properties:
                  amount:
                    description: "Amount to add, for mode: Fixed. Example: 1000000000."
                    maximum: 1000000000000000
                    minimum: 1
                    type: integer
                    format: int64
                  mode:
                    default: Auto
                    description: "Auto: past the highest revision observed for this cluster, or by 1,000,000,000. Fixed: by amount. None: no bump; watching clients must then be restarted."
                    enum:
                    - Auto
                    - Fixed
                    - None
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .amount
                  message: amount must be set if and only if mode is Fixed
                  reason: FieldValueInvalid
                  rule: has(self.amount) == (self.mode == 'Fixed')
              rollback:
                description: "With existingData: Archive, whether to move the old data back if the restored data fails to boot or to verify. Does not apply to a cancelled restore. Defaults to Automatic. The restored data is moved aside, never deleted. Cannot be changed."
                enum:
                - Automatic
                - Never
                type: string
              source:
                description: The snapshot to restore. Cannot be changed.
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
              target:
                description: The etcd to restore into. Cannot be changed.
                properties:
                  auth:
                    description: "Credentials for the restored etcd, if authentication is enabled in the snapshot. Defaults to the root password of the pods."
                    properties:
                      reset:
                        description: "For a lost password: if true, this user's password in the restored data is set to the one in the Secret. Otherwise the Secret must hold the password from the time of the backup."
                        type: boolean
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
                    description: "The cluster's own etcd. Always refused, because the API server stops with it: run rekindle node restore on its nodes."
                    type: object
                  etcdCluster:
                    description: An EtcdCluster of etcd-operator (operator.etcd.io).
                    properties:
                      memberPod:
                        description: "A member's pod as JSON, if the operator has EtcdMembers. kubectl rekindle sets it, and creates the pods from it. Needs the permission to create pods. Example: {\"kind\": \"Pod\"}."
                        maxLength: 65536
                        minLength: 2
                        type: string
                      mode:
                        default: Existing
                        description: "Existing restores in place, Awaited waits for the cluster to be created, Created creates it from the template."
                        enum:
                        - Awaited
                        - Created
                        - Existing
                        type: string
                      name:
                        description: "Name of the object in this namespace. Example: prod."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      template:
                        description: The EtcdCluster to create.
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
                      message: template must be set if and only if mode is Created
                      reason: FieldValueInvalid
                      rule: has(self.template) == (self.mode == 'Created')
                  owner:
                    description: "A Deployment with one replica, an EtcdCluster of cozystack's operator, or with roles any other owner of pods."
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
                        description: "Name of the etcd container. Example: etcd."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                          message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                          reason: FieldValueInvalid
                      kind:
                        description: "Kind of the owner. Example: EtcdCluster."
                        maxLength: 63
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^[A-Z][A-Za-z0-9]*$')"
                          message: "must be a kind, such as StatefulSet"
                          reason: FieldValueInvalid
                      name:
                        description: "Name of the object in this namespace. Example: prod."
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
                    description: "Role of each pod. By default, roles follow from how the owner scales its clusters."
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
                          description: "Seed restores a single-member cluster, Member restores with the full initial cluster, Joiner starts empty and joins."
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
                  settings:
                    description: etcd's settings that its pods do not show. Only for statefulSet and owner.
                    properties:
                      dataDir:
                        description: "etcd's data directory in its container. {pod} stands for the pod's name. Example: /var/lib/etcd/data."
                        maxLength: 1024
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^/[^$]+$')"
                          message: must be an absolute path without '$'
                          reason: FieldValueInvalid
                      peerURL:
                        description: "The URL at which members reach each other. Defaults to those in the member list of the running etcd. Example: http://{pod}.etcd.team-a.svc:2380."
                        maxLength: 300
                        minLength: 8
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^https?://[^$,= /]+$')"
                          message: "must be http:// or https://, a host without '$' and a port, such as http://{pod}.etcd:2380"
                          reason: FieldValueInvalid
                      walDir:
                        description: "etcd's WAL directory, if it is outside the data directory. Example: /var/lib/wal."
                        maxLength: 1024
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - rule: "self.matches(r'^/[^$]+$')"
                          message: must be an absolute path without '$'
                          reason: FieldValueInvalid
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
                    description: TLS settings for verifying the restored etcd. By default they are detected from the pods.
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
                - message: "set exactly one of etcdCluster, statefulSet and owner"
                  reason: FieldValueInvalid
                  rule: "[has(self.etcdCluster), has(self.statefulSet), has(self.owner), has(self.controlPlane)].filter(given, given).size() == 1"
                - fieldPath: .roles
                  message: "a custom owner needs roles, to define which pods restore and which join"
                  reason: FieldValueRequired
                  rule: '!has(self.owner) || has(self.roles) || self.owner.kind == ''Deployment'' || self.owner.apiVersion.startsWith(''etcd-operator.cozystack.io/'')'
                - fieldPath: .roles
                  message: "roles must be either all Member, or exactly one Seed and the others Joiner; any other mix would not form one cluster"
                  reason: FieldValueInvalid
                  rule: "!has(self.roles) || self.roles.all(one, one.role == 'Member') || (self.roles.exists_one(one, one.role == 'Seed') && !self.roles.exists(one, one.role == 'Member'))"
              timeout:
                default: 30m
                description: "Time limit for the restore, from 1m to 24h. Cannot be changed. Example: 30m."
                maxLength: 32
                minLength: 2
                type: string
                x-kubernetes-validations:
                - message: "must be a duration from 1m to 24h, such as 90s, 10m or 1h30m"
                  reason: FieldValueInvalid
                  rule: "self.matches('^([0-9]+([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('24h')"
              undo:
                description: "Moves the old data back, during the restore or after it has ended; see status.undo. The replaced data is moved aside, never deleted. Can be set back only after the request was refused."
                type: boolean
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
              message: existingData and rollback cannot be changed; create another EtcdRestore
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
              message: dryRun cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.dryRun == oldSelf.dryRun
            - fieldPath: .timeout
              message: timeout cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.timeout == oldSelf.timeout
            - fieldPath: .cancel
              message: a cancelled restore cannot be resumed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: self.cancel || !oldSelf.cancel
            - fieldPath: .rollback
              message: "rollback requires existingData: Archive, because it restores the archived data"
              reason: FieldValueInvalid
              rule: '!has(self.rollback) || self.existingData == ''Archive'''
            - fieldPath: .existingData
              message: "Archive with mode: Awaited needs target.roles, because the surviving volumes are not known yet"
              reason: FieldValueInvalid
              rule: self.existingData != 'Archive' || !has(self.target.etcdCluster) || self.target.etcdCluster.mode != 'Awaited' || has(self.target.roles)
            - fieldPath: .undo
              message: "undo requires existingData: Archive and no dryRun, because it moves the archived data back"
              reason: FieldValueInvalid
              rule: '!has(self.undo) || !self.undo || (self.existingData == ''Archive'' && !self.dryRun)'
            - fieldPath: .backupBefore
              message: backupBefore cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: '!has(self.backupBefore) || (has(oldSelf.backupBefore) && self.backupBefore == oldSelf.backupBefore)'
            - fieldPath: .clients
              message: clients and pause cannot be changed; create another EtcdRestore
              reason: FieldValueForbidden
              rule: has(self.clients) == has(oldSelf.clients) && (!has(self.clients) || self.clients == oldSelf.clients) && has(self.pause) == has(oldSelf.pause) && (!has(self.pause) || self.pause == oldSelf.pause)
            description: The desired state.
          status:
            properties:
              aftermath:
                description: "Consequences of the restore, and follow-up actions."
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
                    description: "Whether authentication is enabled, as in the snapshot."
                    type: boolean
                  clusterId:
                    description: "ID of the restored cluster, which always differs from the old one. Example: cdf818194e3a8c32."
                    maxLength: 253
                    type: string
                  guarded:
                    description: Whether a BootstrapGuard protects the cluster.
                    type: boolean
                  lastSeenRevision:
                    description: "Highest revision observed before the restore; absent if unknown. Example: 81900."
                    minimum: 0
                    type: integer
                    format: int64
                  lostRevisions:
                    description: "Minimum number of lost revisions, excluding revision bumps of earlier restores; absent if unknown. Example: 696."
                    minimum: 0
                    type: integer
                    format: int64
                  lostSince:
                    description: "All writes after this time are lost. Example: 2026-11-27T02:00:04Z."
                    format: date-time
                    type: string
                  replacedRevision:
                    description: "Revision that the replaced etcd reported just before the restore; absent if it was unreachable. Example: 81900."
                    minimum: 0
                    type: integer
                    format: int64
                  restart:
                    description: Components to restart because their cached state is stale.
                    items:
                      properties:
                        what:
                          description: "A component to restart. Example: kube-apiserver."
                          maxLength: 253
                          type: string
                        why:
                          description: "Why it needs a restart. Example: its watch cache holds revisions that were never written."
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
                    description: "Revision at which the restored etcd started, including the bump. Example: 1000081204."
                    minimum: 0
                    type: integer
                    format: int64
                  revisionBump:
                    description: "Amount added to the revision. Example: 1000000000."
                    minimum: 0
                    type: integer
                    format: int64
                  rolledBackRevision:
                    description: "Revision that the old etcd reported after a rollback; absent until it serves all of its data. Example: 81900."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              archiveDeletionTime:
                description: "Time when the controller answered spec.deleteArchives. Example: 2026-11-28T09:00:00Z."
                format: date-time
                type: string
              archives:
                description: "What this restore, or its rollback, set aside on the members' volumes. A member with a separate WAL directory has two entries."
                items:
                  properties:
                    bytes:
                      description: "Total size of its files when it was set aside; absent if unknown. Example: 149000000."
                      minimum: 0
                      type: integer
                      format: int64
                    message:
                      description: "Why the deletion was refused or has failed. Example: etcd has no quorum."
                      maxLength: 4096
                      type: string
                    path:
                      description: "Path in the etcd container. Example: /var/lib/etcd/.rekindle/archive-7f3k2m9q-prod."
                      maxLength: 4096
                      type: string
                    pod:
                      description: "Name of the member's pod. Example: prod-0."
                      maxLength: 253
                      type: string
                    state:
                      description: "Kept, Deleting, Deleted or Failed. Example: Kept."
                      maxLength: 253
                      type: string
                  required:
                  - path
                  - pod
                  - state
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              attempts:
                description: "Number of attempts to start the pods, including failed ones. Example: 1."
                minimum: 0
                type: integer
                format: int32
              backupBefore:
                description: The backup of the data that this restore replaces.
                properties:
                  message:
                    description: "Why no backup was taken. Example: etcd has no quorum."
                    maxLength: 4096
                    type: string
                  name:
                    description: "Name of the EtcdBackup, for source.backup of another restore. Example: prod-before-0b7c3a52."
                    maxLength: 253
                    type: string
                  state:
                    description: "Running, Kept, Deleted or NotTaken. Example: Kept."
                    maxLength: 253
                    type: string
                required:
                - state
                type: object
              completionTime:
                description: "Time when the restore finished. Example: 2026-11-27T03:17:12Z."
                format: date-time
                type: string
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
              members:
                description: State of each pod.
                items:
                  properties:
                    archive:
                      description: "Path of the old data on the volume, which is kept until you delete it. Example: /var/lib/etcd/.rekindle/archive-7f3k2m9q-prod."
                      maxLength: 4096
                      type: string
                    data:
                      description: "Which data the member's data directory holds now: Old, New or None; absent if unknown. Example: New."
                      maxLength: 253
                      type: string
                    hashKv:
                      description: "The member's HashKV. Absent if clients already write to it and it has too many rows to hash from its snapshot. Example: 5d1c9f02."
                      maxLength: 253
                      type: string
                    memberId:
                      description: "Member ID in the restored cluster. Example: 8e9e05c52164694d."
                      maxLength: 253
                      type: string
                    message:
                      description: "Human-readable details. Example: the volume has 2.1 GB free, 8.0 GB are needed; enlarge it."
                      maxLength: 4096
                      type: string
                    pod:
                      description: "Name of the pod. Example: prod-0."
                      maxLength: 253
                      type: string
                    progress:
                      description: Download progress.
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
                      description: "Reason code; see docs/reference/reasons.md. Example: NoSpace."
                      maxLength: 253
                      type: string
                    role:
                      description: Role of the pod.
                      enum:
                      - Joiner
                      - Member
                      - Seed
                      type: string
                    state:
                      description: "State of the pod: Awaited, Injected, Restoring, Booting, Proved, Failed or RolledBack. Example: Restoring."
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
                description: "Human-readable summary of the current state. Example: restored 3 members at revision 81204; restart clients that watch."
                maxLength: 4096
                type: string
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
              observedGeneration:
                description: "The metadata.generation that this status is based on. Example: 1."
                minimum: 0
                type: integer
                format: int64
              phase:
                description: Summary of the conditions.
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
              podRequest:
                description: Set while the restore waits for kubectl rekindle to create pods.
                properties:
                  confirmation:
                    description: "No pod is deleted until the annotation rekindle.dev/creates-pods has this value. Example: 1."
                    maxLength: 253
                    type: string
                  pods:
                    description: "The pods to create from target.etcdCluster.memberPod. Example: prod-0."
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              preflight:
                description: Result of the preflight checks.
                properties:
                  clear:
                    description: Whether all checks passed.
                    type: boolean
                  injection:
                    description: "How the init container will be added to the pods. Example: Admission."
                    enum:
                    - Admission
                    - Template
                    type: string
                  keys:
                    description: Effect on the keys of the current etcd; absent if the restore is blocked or etcd is unreachable.
                    properties:
                      lost:
                        description: "Keys that were created after the backup, and are lost. Example: 50."
                        minimum: 0
                        type: integer
                        format: int64
                      message:
                        description: "Summary of the counts, or why the keys were not counted. Example: revisions written after the backup: 562; keys lost: 50, recovered: 500, reverted: 12."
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
                    description: Problems that block the restore. Each needs user action or resolves with time.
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
                          description: "Cause and next step. Example: the volume holds data; set existingData: Archive to move it aside."
                          maxLength: 4096
                          type: string
                        reason:
                          description: "Reason code; see docs/reference/reasons.md. Example: TargetNotEmpty."
                          maxLength: 253
                          type: string
                        where:
                          description: "The affected object. Example: PersistentVolumeClaim/etcd-data-prod-0."
                          maxLength: 4096
                          type: string
                      required:
                      - message
                      - reason
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  options:
                    description: "Additional options of the init container, for an etcd that a script or a wrapper starts. Example: --etcd-data-dir=/var/lib/data."
                    items:
                      maxLength: 8192
                      type: string
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  roles:
                    description: Planned role of each pod.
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
                          description: "Seed restores a single-member cluster, Member restores with the full initial cluster, Joiner starts empty and joins."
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
                    description: "Time of the checks. Example: 2026-11-27T03:16:01Z."
                    format: date-time
                    type: string
                  warnings:
                    description: "Warnings that do not block the restore. Example: authentication is on in the snapshot; have a login ready."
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
                description: Combined progress of all members.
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
                description: "Number of restores of this target ahead in the queue; 0 is next. Example: 1."
                minimum: 0
                type: integer
                format: int32
              replay:
                description: Set if the snapshot is built from a backup and the changes after it.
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
                description: The snapshot that is restored.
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
                description: "Short description of the source. Example: EtcdBackup/prod-before-upgrade."
                maxLength: 4096
                type: string
              staging:
                description: Where the snapshot is staged while etcd still serves. A member without a staged copy downloads it while etcd is down.
                items:
                  properties:
                    claim:
                      description: "Name of its PersistentVolumeClaim. Example: data-prod-0."
                      maxLength: 253
                      type: string
                    cleanupTime:
                      description: "Time when the deletion of an unused copy began. Example: 2026-11-27T03:17:12Z."
                      format: date-time
                      type: string
                    directory:
                      description: "Path from the root of the volume. Example: .rekindle-staged."
                      maxLength: 4096
                      type: string
                    message:
                      description: "Why it was not staged or not removed. Example: etcd mounts the volume with subPathExpr."
                      maxLength: 4096
                      type: string
                    pod:
                      description: "Name of the member's pod. Example: prod-0."
                      maxLength: 253
                      type: string
                    state:
                      description: "Staging, Staged, NotStaged, Abandoned if its pod did not finish, Removed once it is used or deleted, or NotRemoved. Example: Staged."
                      maxLength: 253
                      type: string
                  required:
                  - claim
                  - directory
                  - pod
                  - state
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - pod
              startResourceVersion:
                description: "This object's resourceVersion when its unfinished work began. Reveals a later restore of the control plane. Example: 81204."
                maxLength: 128
                type: string
              startTime:
                description: "Start time. Example: 2026-11-27T03:16:00Z."
                format: date-time
                type: string
              stepStartTime:
                description: "Time when the current rollback, cleanup or work on the archives began. Its deadline counts from here. Example: 2026-11-27T03:17:00Z."
                format: date-time
                type: string
              stopped:
                description: "The owners and clients that this restore stops, in that order."
                items:
                  properties:
                    message:
                      description: "What is left for you to do. Example: it was deleted."
                      maxLength: 4096
                      type: string
                    object:
                      description: "Kind and name, with the namespace if that is another one. Example: Deployment/kube-apiserver."
                      maxLength: 4096
                      type: string
                    replicas:
                      description: "The replicas that a client had, and gets back. Example: 3."
                      minimum: 0
                      type: integer
                      format: int32
                    state:
                      description: "Stopping, Stopped, Resumed, Unchanged if it was stopped before the restore, or NotResumed. Example: Resumed."
                      maxLength: 253
                      type: string
                  required:
                  - object
                  - state
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              target:
                description: "Kind and name of the target. Example: EtcdCluster/prod."
                maxLength: 4096
                type: string
              terminal:
                description: "Whether the restore has finished, successfully or not. To continue a script only on success: kubectl wait etcdrestores.rekindle.dev/NAME --for=jsonpath='{.status.terminal}'=true --timeout=1h && kubectl wait etcdrestores.rekindle.dev/NAME --for=condition=Ready --timeout=0."
                type: boolean
              timings:
                description: How long each step took.
                properties:
                  bootMilliseconds:
                    description: "Time from the first restored member until etcd responds. Example: 2400."
                    minimum: 0
                    type: integer
                    format: int64
                  injectionMilliseconds:
                    description: "Time from locking the target to the first injected pod. Example: 3100."
                    minimum: 0
                    type: integer
                    format: int64
                  localizeMilliseconds:
                    description: "Download and verification time of the slowest member. Example: 31000."
                    minimum: 0
                    type: integer
                    format: int64
                  preflightMilliseconds:
                    description: "Time for the preflight checks. Example: 900."
                    minimum: 0
                    type: integer
                    format: int64
                  proofMilliseconds:
                    description: "Time to grant a test lease and verify the hashes. Example: 4000."
                    minimum: 0
                    type: integer
                    format: int64
                  totalMilliseconds:
                    description: "Total duration. Example: 41400."
                    minimum: 0
                    type: integer
                    format: int64
                type: object
              token:
                description: "Unique token of this restore, also used as the restored cluster's token. Example: 7f3k2m9q-prod."
                maxLength: 253
                type: string
              undo:
                description: "Whether spec.undo can move the old data back. Set for restores with existingData: Archive that passed their preflight."
                properties:
                  message:
                    description: "What an undo would do, or why it is not possible. Example: the archives were deleted."
                    maxLength: 4096
                    type: string
                  possible:
                    description: "Whether an undo is possible, as far as is known. The volumes are checked when it is requested."
                    type: boolean
                  refusalTime:
                    description: "Time when the controller refused spec.undo. A refused request is never carried out later; to ask again, set spec.undo to false, and to true once this field is gone. Example: 2026-11-27T04:00:00Z."
                    format: date-time
                    type: string
                  requestTime:
                    description: "Time when the controller accepted spec.undo. Example: 2026-11-27T04:00:00Z."
                    format: date-time
                    type: string
                required:
                - message
                - possible
                type: object
            type: object
            description: The observed state. Only Rekindle writes it.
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
        - message: "the name must have at most 63 characters, because it is used in labels and other objects"
          reason: FieldValueInvalid
          rule: self.metadata.name.size() <= 63
        - message: names that end in -joiners or -rollback are reserved for RestoreInjections
          reason: FieldValueInvalid
          rule: '!self.metadata.name.endsWith(''-joiners'') && !self.metadata.name.endsWith(''-rollback'')'
        - fieldPath: .spec.undo
          message: "undo can be set back only after it was refused; to get the restored data again, create another EtcdRestore"
          reason: FieldValueForbidden
          rule: self.spec.?undo.orValue(false) || !oldSelf.spec.?undo.orValue(false) || oldSelf.?status.?undo.?refusalTime.hasValue()
        - fieldPath: .spec.deleteArchives
          message: deleteArchives cannot be set on a new restore; set it when the restore has ended
          reason: FieldValueForbidden
          rule: '!self.spec.?deleteArchives.orValue(false) || has(self.status)'
        - fieldPath: .spec.deleteArchives
          message: deleteArchives needs a restore that has ended and has no pending undo; wait for status.terminal
          reason: FieldValueForbidden
          rule: '!self.spec.?deleteArchives.orValue(false) || oldSelf.spec.?deleteArchives.orValue(false) || (oldSelf.?status.?terminal.orValue(false) && (!self.spec.?undo.orValue(false) || oldSelf.?status.?undo.?requestTime.hasValue() || oldSelf.?status.?undo.?refusalTime.hasValue()))'
        - fieldPath: .spec.deleteArchives
          message: deleteArchives can be set back only after it was refused or has failed; see status.archives
          reason: FieldValueForbidden
          rule: "self.spec.?deleteArchives.orValue(false) || !oldSelf.spec.?deleteArchives.orValue(false) || (oldSelf.?status.?archiveDeletionTime.hasValue() && has(oldSelf.status.archives) && oldSelf.status.archives.all(one, one.state != 'Deleting') && oldSelf.status.archives.exists(one, one.state != 'Deleted'))"
        required:
        - spec
        description: EtcdRestore restores one snapshot into a new or existing etcd cluster. The target is not changed until all preflight checks pass.
    served: true
    storage: true
    subresources:
      status: {}
