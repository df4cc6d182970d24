# The resource of the upstream etcd-operator, as far as tests use it: same group, kind and fields, and like upstream no rules beside them.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdclusters.operator.etcd.io
spec:
  group: operator.etcd.io
  scope: Namespaced
  names: {kind: EtcdCluster, listKind: EtcdClusterList, plural: etcdclusters, singular: etcdcluster}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            required: [size, version]
            properties:
              size: {type: integer, minimum: 1}
              version: {type: string}
              paused: {type: boolean}
              imageRegistry: {type: string}
              storageSpec:
                type: object
                required: [volumeSizeRequest]
                properties:
                  accessModes: {type: string, enum: [ReadWriteOnce, ReadWriteMany], default: ReadWriteOnce}
                  storageClassName: {type: string}
                  pvcName: {type: string}
                  volumeSizeRequest: {anyOf: [{type: integer}, {type: string}], x-kubernetes-int-or-string: true}
                  volumeSizeLimit: {anyOf: [{type: integer}, {type: string}], x-kubernetes-int-or-string: true}
              tls:
                type: object
                properties:
                  provider: {type: string, default: auto}
                  providerCfg: {type: object, x-kubernetes-preserve-unknown-fields: true}
              etcdOptions: {type: array, items: {type: string}}
              podTemplate:
                type: object
                properties:
                  metadata:
                    type: object
                    properties:
                      labels: {type: object, additionalProperties: {type: string}}
                      annotations: {type: object, additionalProperties: {type: string}}
                  spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status:
            type: object
            properties:
              observedGeneration: {type: integer, format: int64}
              currentReplicas: {type: integer, format: int32}
              readyReplicas: {type: integer, format: int32}
              memberCount: {type: integer, format: int32}
              currentVersion: {type: string}
              leaderID: {type: string}
              members:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [id]
                items:
                  type: object
                  required: [id, isHealthy, isLearner]
                  properties:
                    id: {type: string}
                    name: {type: string}
                    version: {type: string}
                    isHealthy: {type: boolean}
                    isLearner: {type: boolean}
                    isLeader: {type: boolean}
              conditions:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  required: [type, status, reason, message, lastTransitionTime]
                  properties:
                    type: {type: string}
                    status: {type: string, enum: ["True", "False", Unknown]}
                    reason: {type: string}
                    message: {type: string}
                    observedGeneration: {type: integer, format: int64}
                    lastTransitionTime: {type: string, format: date-time}
