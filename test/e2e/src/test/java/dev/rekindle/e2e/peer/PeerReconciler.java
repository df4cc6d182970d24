package dev.rekindle.e2e.peer;

import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Advances a namespace's clusters by one step per call. Only {@link #lastOutcome()} is thread-safe. */
final class PeerReconciler implements AutoCloseable {
    private final KubernetesClient client;
    private final String namespace;
    private final Layout layout;
    private final Memberships memberships;
    private final PeerSecrets secrets;
    private final ClusterStatusFactory statusText = new ClusterStatusFactory(Clock.systemUTC());
    private final AtomicReference<String> lastOutcome = new AtomicReference<>("no cluster seen");

    /** Connects to a cluster's members, with TLS if the layout serves it. */
    @FunctionalInterface
    interface Memberships {
        Membership of(Names names, Optional<SSLContext> tls);
    }

    PeerReconciler(KubernetesClient client, String namespace, Layout layout, Memberships memberships) {
        this.client = client;
        this.namespace = namespace;
        this.layout = layout;
        this.memberships = memberships;
        this.secrets = new PeerSecrets(client);
    }

    /** Reconciles each cluster once, even if another fails. */
    void reconcileAll() {
        for (EtcdCluster cluster : client.resources(EtcdCluster.class)
                .inNamespace(namespace)
                .list()
                .getItems()) {
            String name = cluster.getMetadata().getName();
            try {
                lastOutcome.set(name + ": " + reconcile(cluster));
            } catch (MemberUnreachableException | KubernetesClientException e) {
                lastOutcome.set(name + ": " + e.getMessage());
            }
        }
    }

    String lastOutcome() {
        return lastOutcome.get();
    }

    @Override
    public void close() {
        secrets.close();
    }

    private String reconcile(EtcdCluster cluster) {
        Names names = layout.names(cluster);
        if (cluster.getSpec().tls() != null) {
            secrets.ensure(cluster, names);
        }
        ensureService(client, cluster, names, layout.publishesNotReady());
        List<Integer> ordinals = layout.ordinals(cluster);
        if (ordinals.isEmpty()) {
            layout.bootstrap(cluster);
            return "founded";
        }
        layout.resetSpec(cluster, ordinals);
        Membership etcd = memberships.of(
                names, names.scheme().equals("https") ? Optional.of(secrets.context(names)) : Optional.empty());
        OperatorView view;
        try {
            view = OperatorView.of(etcd, ordinals);
        } catch (MemberUnreachableException e) {
            write(cluster, statusText.withoutAnswer(cluster, ordinals));
            throw e;
        }
        return advance(cluster, ordinals, etcd, view);
    }

    private String advance(EtcdCluster cluster, List<Integer> ordinals, Membership etcd, OperatorView view) {
        if (view.silent().isPresent()) {
            switch (layout.onUnreachable()) {
                case FREEZES_THE_STATUS -> {}
                case IS_REPORTED -> write(cluster, statusText.of(cluster, ordinals, view));
            }
            throw view.silent().get();
        }
        ReconcileAction step = ReconcileAction.next(cluster.getSpec().size(), ordinals, view);
        execute(step, cluster, ordinals, etcd);
        write(cluster, statusText.of(cluster, ordinals, view));
        return step.toString();
    }

    private void execute(ReconcileAction step, EtcdCluster cluster, List<Integer> ordinals, Membership etcd) {
        int first = ordinals.getFirst();
        switch (step) {
            case ReconcileAction.RunOneMore() -> layout.scaleOut(cluster, ordinals);
            case ReconcileAction.RunOneLess() -> layout.scaleIn(cluster, ordinals);
            case ReconcileAction.Promote(long id) -> etcd.promote(first, id);
            case ReconcileAction.AddLearner(int ordinal) -> {
                etcd.addLearner(first, layout.names(cluster).peerUrl(ordinal));
                layout.scaleOut(cluster, ordinals);
            }
            case ReconcileAction.Remove(long id) -> {
                etcd.remove(first, id);
                layout.scaleIn(cluster, ordinals);
            }
            case ReconcileAction.Wait _, ReconcileAction.Settled() -> {}
        }
    }

    static void ensureService(
            KubernetesClient client, EtcdCluster cluster, Names names, @Nullable Boolean publishesNotReady) {
        if (client.services()
                        .inNamespace(names.namespace())
                        .withName(names.cluster())
                        .get()
                == null) {
            client.resource(new ServiceBuilder()
                            .withMetadata(Names.owned(cluster, names.cluster()))
                            .withNewSpec()
                            .withClusterIP("None")
                            .withPublishNotReadyAddresses(publishesNotReady)
                            .withSelector(names.labels())
                            .endSpec()
                            .build())
                    .create();
        }
    }

    private void write(EtcdCluster cluster, EtcdClusterStatus status) {
        if (!status.equals(cluster.getStatus())) {
            client.resources(EtcdCluster.class)
                    .inNamespace(namespace)
                    .withName(cluster.getMetadata().getName())
                    .editStatus(found -> {
                        found.setStatus(status);
                        return found;
                    });
        }
    }
}
