package dev.rekindle.controller.restore.steps;

import dev.rekindle.controller.restore.target.ExpectedPod;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;

/** The kinds of owner of etcd pods. */
enum SimulatedOwner {
    /** A StatefulSet without an operator. */
    PLAIN_SET,
    /** A StatefulSet with OrderedReady pod management. */
    ORDERED_SET,
    /** etcd-operator with a StatefulSet. */
    OPERATOR_SET,
    /** etcd-operator with bare pods. Without a quorum it creates only the first. */
    BARE_PODS;

    private static final String ETCD = """
            containers:
            - name: etcd
              image: gcr.io/etcd-development/etcd:v3.6.16
              command: [/usr/local/bin/etcd]
              args: ["--name=$(POD_NAME)"]
              env:
              - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
              - {name: ETCD_DATA_DIR, value: /var/lib/etcd}
              volumeMounts: [{name: etcd-data, mountPath: /var/lib/etcd}]
            """;

    /** Returns the matching target of an EtcdRestore. */
    String target() {
        return isOperators() ? "etcdCluster" : "statefulSet";
    }

    private boolean isOperators() {
        return this == OPERATOR_SET || this == BARE_PODS;
    }

    /** Creates it, without pods. */
    void create(KubernetesClient client, String namespace) {
        String parent = "";
        if (isOperators()) {
            parent = reference(client.resource("""
                            apiVersion: operator.etcd.io/v1alpha1
                            kind: EtcdCluster
                            metadata: {name: ec}
                            spec: {size: 3, version: v3.6.16, storageSpec: {volumeSizeRequest: 1Gi}}
                            """).inNamespace(namespace).create());
        }
        if (this != BARE_PODS) {
            client.resource("""
                            apiVersion: apps/v1
                            kind: StatefulSet
                            metadata: {name: ec, ownerReferences: [%s]}
                            spec:
                              replicas: 3
                              serviceName: ec
                              podManagementPolicy: %s
                              selector: {matchLabels: {app: ec}}
                              template:
                                metadata: {labels: {app: ec}}
                                spec:
                            %s
                              volumeClaimTemplates:
                              - metadata: {name: etcd-data}
                                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                            """.formatted(
                                    parent,
                                    this == ORDERED_SET ? "OrderedReady" : "Parallel",
                                    ETCD.indent(6).stripTrailing()))
                    .inNamespace(namespace)
                    .create();
        }
    }

    /** Builds a pod without creating it. */
    Pod pod(KubernetesClient client, String namespace, String name) {
        HasMetadata owner = this == BARE_PODS
                ? client.genericKubernetesResources("operator.etcd.io/v1alpha1", "EtcdCluster")
                        .inNamespace(namespace)
                        .withName(OwnerFixture.NAME)
                        .get()
                : client.apps()
                        .statefulSets()
                        .inNamespace(namespace)
                        .withName(OwnerFixture.NAME)
                        .get();
        if (owner instanceof StatefulSet set) {
            return ExpectedPod.fromTemplate(set, OwnerFixture.names().indexOf(name));
        }
        return Serialization.unmarshal(
                """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: %1$s
                  namespace: %2$s
                  labels: {app: ec, controller: ec}
                  ownerReferences: [%3$s]
                spec:
                  hostname: %1$s
                  subdomain: ec
                %4$s
                  volumes:
                  - {name: etcd-data, persistentVolumeClaim: {claimName: etcd-data-%1$s}}
                """.formatted(name, namespace, reference(owner), ETCD.indent(2).stripTrailing()), Pod.class);
    }

    private static String reference(HasMetadata object) {
        return "{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true, blockOwnerDeletion: true}"
                .formatted(
                        object.getApiVersion(),
                        object instanceof GenericKubernetesResource generic ? generic.getKind() : object.getKind(),
                        object.getMetadata().getName(),
                        object.getMetadata().getUid());
    }
}
