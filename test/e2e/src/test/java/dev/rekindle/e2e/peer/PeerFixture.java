package dev.rekindle.e2e.peer;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** One cluster on an API server without nodes, with a fake etcd and an operator that is run step by step. */
final class PeerFixture implements AutoCloseable {
    static final String CLUSTER = "ec";

    private static final int MAX_STEPS = 30;

    private final KubernetesClient client;
    private final String namespace;
    private final FakeEtcd etcd;
    private final PeerReconciler operator;

    PeerFixture(KubernetesClient client, String namespace, OwnerLayout layout, EtcdClusterSpec spec) {
        this.client = client;
        this.namespace = namespace;
        PeerResources.install(client);
        EtcdCluster cluster =
                client.resource(EtcdCluster.of(namespace, CLUSTER, spec)).create();
        this.etcd = new FakeEtcd(layout.on(client).names(cluster));
        this.operator = new PeerReconciler(client, namespace, layout.on(client), (names, tls) -> etcd);
    }

    FakeEtcd etcd() {
        return etcd;
    }

    EtcdCluster cluster() {
        return client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .withName(CLUSTER)
                .get();
    }

    void resize(int size) {
        client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .withName(CLUSTER)
                .edit(cluster -> {
                    cluster.setSpec(cluster.getSpec().withSize(size));
                    return cluster;
                });
    }

    /** Reconciles once and returns the outcome. */
    String step() {
        operator.reconcileAll();
        return operator.lastOutcome();
    }

    /** Reconciles until nothing is left to do. */
    void settle() {
        for (int i = 0; i < MAX_STEPS; i++) {
            if (step().equals(CLUSTER + ": " + new ReconcileAction.Settled())) {
                return;
            }
        }
        throw new AssertionError("not settled after " + MAX_STEPS + " steps; the last: " + operator.lastOutcome());
    }

    List<String> pods() {
        return client.pods().inNamespace(namespace).list().getItems().stream()
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .toList();
    }

    Pod pod(int ordinal) {
        return client.pods()
                .inNamespace(namespace)
                .withName(CLUSTER + "-" + ordinal)
                .get();
    }

    void deletePod(int ordinal) {
        client.resource(pod(ordinal)).delete();
    }

    List<PersistentVolumeClaim> claims() {
        return client.persistentVolumeClaims().inNamespace(namespace).list().getItems();
    }

    @Override
    public void close() {
        operator.close();
    }
}
