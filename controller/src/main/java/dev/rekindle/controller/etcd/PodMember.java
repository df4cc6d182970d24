package dev.rekindle.controller.etcd;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.Reason;
import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The way to the etcd of one very pod: at the pod's own address, so that no other answers under its name, while a certificate may carry the name that the
 * member advertises.
 */
public final class PodMember {
    /** Room for a page of keys. */
    private static final int MAX_MESSAGE_BYTES = 4 << 20;

    private final Connections connections;

    /** Reads Secrets by this client, which stays the caller's. */
    public PodMember(KubernetesClient client) {
        this.connections = new Connections(new Secrets(client));
    }

    /** Where and how. */
    public record Way(Endpoint endpoint, ConnectionOptions options) {}

    /**
     * Finds it.
     *
     * @param container that etcd runs in
     * @param files that the connection needs for as long as it is used
     * @throws ProblemException {@code WaitingForPods} while the pod has no address, {@code SecretNotFound}, {@code TargetUnknown}
     */
    public Way to(Pod pod, String container, @Nullable EtcdTls tls, @Nullable EtcdAuth auth, PrivateFiles files)
            throws ProblemException {
        String name = pod.getMetadata().getName();
        EtcdContainer etcd = EtcdContainer.named(pod, container)
                .orElseThrow(() -> new ProblemException(
                        Reason.TARGET_UNKNOWN,
                        "pod " + name + " has no container " + container + "; name the right one"));
        Endpoint endpoint = PodEndpoint.of(etcd, tls != null)
                .orElseThrow(() -> new ProblemException(
                        Reason.WAITING_FOR_PODS, "pod " + name + " has no address yet; look at its events"));

        ConnectionOptions options = tls == null
                ? connections.found(pod, Optional.of(container), auth, files)
                : connections.named(tls, auth, pod.getMetadata().getNamespace(), files);
        return new Way(
                endpoint,
                options.withGuard(new ConnectionOptions.Guard(
                        Optional.empty(), PodEndpoint.serverNames(List.of(etcd), tls != null), MAX_MESSAGE_BYTES)));
    }
}
