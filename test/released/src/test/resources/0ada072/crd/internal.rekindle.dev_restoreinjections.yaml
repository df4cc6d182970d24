# Made from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: restoreinjections.internal.rekindle.dev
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
                description: "The container that etcd runs in. Example: etcd."
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                  message: "must be a DNS label: lower-case letters, digits and '-', beginning and ending with a letter or digit"
                  reason: FieldValueInvalid
              heldPods:
                description: "Pods that may not be created while this order stands: they join the first member, whose restored data is not proved yet. Example: prod-1."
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
                description: "Probes that the etcd container comes without: of several members whose owner waits for the first to be ready, that one waits for a quorum. Example: Readiness."
                items:
                  enum:
                  - Readiness
                  - Startup
                  type: string
                maxItems: 2
                type: array
                x-kubernetes-list-type: atomic
              owner:
                description: Whose pods they are.
                properties:
                  kind:
                    description: "Its kind. Example: StatefulSet."
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[A-Z][A-Za-z0-9]*$')"
                      message: "must be a kind, such as StatefulSet"
                      reason: FieldValueInvalid
                  name:
                    description: "Its name. Example: prod."
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                      message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                      reason: FieldValueInvalid
                  uid:
                    description: "Its uid; absent where it does not exist yet. Example: 0b7c3a52-5d0e-4c7b-9a39-3f5f2f0d8c11."
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - kind
                - name
                type: object
              podNames:
                description: "The pods, and the one of the dry-run handshake. Example: prod-0."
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
                description: "The EtcdRestore, in this namespace. Example: prod-after-outage."
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                  message: "must be a DNS name: labels of lower-case letters, digits and '-', joined by '.'"
                  reason: FieldValueInvalid
              roles:
                description: What each pod gets; a pod that is not named is a Member.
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
                      description: "Seed restores a cluster of one, Member restores with the whole initial cluster, Joiner starts empty and joins, Rollback takes the restore back."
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
                description: "Fresh for every restore, and the token of the restored cluster. Example: 7f3k2m9q-prod."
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
            - message: an order cannot be changed; take it away and write another
              reason: FieldValueForbidden
              rule: self == oldSelf
            - fieldPath: .roles
              message: roles names a pod that podNames does not
              reason: FieldValueInvalid
              rule: "!has(self.roles) || self.roles.all(one, one.pod in self.podNames)"
            - fieldPath: .heldPods
              message: heldPods names a pod that podNames does not
              reason: FieldValueInvalid
              rule: "!has(self.heldPods) || self.heldPods.all(one, one in self.podNames)"
            description: What is asked for.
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
        description: "RestoreInjection is the order to add the init container restore-localize to the pods of one etcd. Rekindle's controller alone writes it, and takes it away as soon as the restored members are proved."
    served: true
    storage: true
