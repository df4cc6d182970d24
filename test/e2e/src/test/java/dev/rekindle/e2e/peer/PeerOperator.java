package dev.rekindle.e2e.peer;

import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * Runs the operator for one namespace's {@link EtcdCluster} objects in a thread. Closing it leaves its resources
 * behind, as if its pod had died.
 */
public final class PeerOperator implements AutoCloseable {

    private final PeerReconciler reconciler;
    private final Passes passes;

    private PeerOperator(PeerReconciler reconciler) {
        this.reconciler = reconciler;
        this.passes = new Passes(reconciler::reconcileAll);
    }

    /** Starts an operator that reaches members through the API server. */
    public static PeerOperator start(KubernetesClient client, String namespace, OwnerLayout layout) {
        return new PeerOperator(new PeerReconciler(
                client, namespace, layout.on(client), (names, tls) -> new ForwardedMembership(client, names, tls)));
    }

    /** Returns the last action or error, for timeout messages. */
    public String lastOutcome() {
        return reconciler.lastOutcome();
    }

    /** Waits for the current reconcile to finish. */
    @Override
    public void close() {
        passes.close();
        reconciler.close();
    }
}
