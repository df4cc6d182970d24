# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: restoreinjections.internal.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: internal.rekindle.dev
  names:
    kind: RestoreInjection
    plural: restoreinjections
    singular: restoreinjection
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.restore
      name: Restore
      type: string
    - jsonPath: .spec.owner.name
      name: Owner
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              container:
                description: "Name of the etcd container. Example: etcd."
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                  message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                  reason: FieldValueInvalid
              heldPods:
                description: "Pods that cannot be created while this injection exists, because they would join a member whose restored data is not verified yet. Example: prod-1."
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                  - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                    reason: FieldValueInvalid
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              liftedProbes:
                description: "Probes to remove from the etcd container. Otherwise the owner could wait for the first member to be ready while that member waits for a quorum. Example: Readiness."
                items:
                  enum:
                  - Readiness
                  - Startup
                  type: string
                maxItems: 2
                type: array
                x-kubernetes-list-type: atomic
              options:
                description: "Additional options of restore-localize. Example: --etcd-data-dir=/var/lib/data."
                items:
                  maxLength: 8192
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                  - rule: "self.matches(r'^--(etcd-data-dir|etcd-wal-dir|members|state-files|archive-place|volumes)=[^$]+$')"
                    message: must be an option of restore-localize without '$'
                    reason: FieldValueInvalid
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              owner:
                description: Owner of the pods.
                properties:
                  kind:
                    description: "Kind of the owner. Example: StatefulSet."
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[A-Z][A-Za-z0-9]*$')"
                      message: "must be a kind, such as StatefulSet"
                      reason: FieldValueInvalid
                  name:
                    description: "Name of the owner. Example: prod."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                  uid:
                    description: "UID of the owner; absent if it does not exist yet. Example: 0b7c3a52-5d0e-4c7b-9a39-3f5f2f0d8c11."
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - kind
                - name
                type: object
              podNames:
                description: "Pods to inject, including the dry-run pod that tests the injection. Example: prod-0."
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                  - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                    message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                    reason: FieldValueInvalid
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              restore:
                description: "Name of the EtcdRestore in this namespace. Example: prod-after-outage."
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                  message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                  reason: FieldValueInvalid
              roles:
                description: Role of each pod. Unlisted pods have the role Member.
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
                      description: "Seed restores a single-member cluster, Member restores with the full initial cluster, Joiner starts empty and joins, Rollback reverts the restore."
                      enum:
                      - Joiner
                      - Member
                      - Rollback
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
              ticketSecret:
                description: "Secret with the ticket, in this namespace. Example: prod-after-outage-ticket."
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                  message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                  reason: FieldValueInvalid
              token:
                description: "Unique token of this restore, also used as the restored cluster's token. Example: 7f3k2m9q-prod."
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')"
                  message: "must be up to 63 lower-case letters, digits and '-'"
                  reason: FieldValueInvalid
            required:
            - container
            - owner
            - podNames
            - restore
            - ticketSecret
            - token
            type: object
            x-kubernetes-validations:
            - message: a RestoreInjection cannot be changed; delete it and create another
              reason: FieldValueForbidden
              rule: self == oldSelf
            - fieldPath: .roles
              message: roles contains a pod that is not in podNames
              reason: FieldValueInvalid
              rule: "!has(self.roles) || self.roles.all(one, one.pod in self.podNames)"
            - fieldPath: .heldPods
              message: heldPods contains a pod that is not in podNames
              reason: FieldValueInvalid
              rule: "!has(self.heldPods) || self.heldPods.all(one, one in self.podNames)"
            description: The desired state.
          apiVersion:
            type: string
            description: "Group and version. Example: internal.rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: RestoreInjection."
          metadata:
            type: object
        type: object
        required:
        - spec
        description: "RestoreInjection adds the restore-localize init container to the pods of one etcd. Only Rekindle's controller writes it, and deletes it as soon as the restored members are verified."
    served: true
    storage: true
