# Generated from the types in api/; do not edit. See api/README.md.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bootstrapguards.internal.rekindle.dev
  annotations:
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: internal.rekindle.dev
  names:
    kind: BootstrapGuard
    plural: bootstrapguards
    singular: bootstrapguard
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.owner.name
      name: Owner
      type: string
    - jsonPath: .spec.initialCluster
      name: Members
      priority: 1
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
              initialCluster:
                description: "All members, for ETCD_INITIAL_CLUSTER. If unset, the owner's value is kept. Example: prod-0=https://prod-0.prod:2380."
                maxLength: 8192
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: "self.matches(r'^[^=,\\s]+=https?://[^=,\\s]+(,[^=,\\s]+=https?://[^=,\\s]+)*$')"
                  message: "must be name=URL, joined by ',', as in etcd's --initial-cluster"
                  reason: FieldValueInvalid
              owner:
                description: "The guarded cluster, including its UID."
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
            required:
            - container
            - owner
            type: object
            x-kubernetes-validations:
            - fieldPath: .owner
              message: owner and container cannot be changed; only initialCluster can
              reason: FieldValueForbidden
              rule: self.owner == oldSelf.owner && self.container == oldSelf.container
            - fieldPath: .owner
              message: "owner.uid is required, otherwise the guard would block a new cluster with the same name"
              reason: FieldValueRequired
              rule: has(self.owner.uid)
            description: The desired state.
          apiVersion:
            type: string
            description: "Group and version. Example: internal.rekindle.dev/v1alpha1."
          kind:
            type: string
            description: "Example: BootstrapGuard."
          metadata:
            type: object
        type: object
        required:
        - spec
        description: "BootstrapGuard records that an etcd cluster is bootstrapped, and lists its members. A member that lost its volume then starts with cluster state existing instead of bootstrapping an empty cluster. Only Rekindle's controller writes it; it is deleted with its cluster."
    served: true
    storage: true
