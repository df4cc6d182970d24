package dev.rekindle.controller.etcd;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.Reason;
import dev.rekindle.controller.etcd.EtcdContainer.PodEndpoint;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the etcd of one specific pod. It uses the pod's IP, so no other pod can answer in its place, and accepts
 * a certificate for the member's advertised name.
 */
public final class PodMemberResolver {
    /** Large enough for one page of keys. */
    private static final int MAX_MESSAGE_BYTES = 4 << 20;

    private final ConnectionOptionsFactory connections;

    /** Reads Secrets with this client, which the caller owns. */
    public PodMemberResolver(KubernetesClient client) {
        this.connections = new ConnectionOptionsFactory(new Secrets(client));
    }

    /** The endpoint of a member and the options to connect to it. */
    public record MemberAccess(Endpoint endpoint, ConnectionOptions options) {}

    /**
     * Resolves the endpoint and connection options of a pod.
     *
     * @param files must stay open while the connection is in use
     * @throws ProblemException {@code WaitingForPods} while the pod has no IP, {@code SecretNotFound}, {@code
     *     TargetUnknown}
     */
    public MemberAccess resolve(
            Pod pod, String container, @Nullable EtcdTls tls, @Nullable EtcdAuth auth, PrivateFiles files)
            throws ProblemException {
        String name = pod.getMetadata().getName();
        EtcdContainer etcd = EtcdContainer.named(pod, container)
                .orElseThrow(() -> new ProblemException(
                        Reason.TARGET_UNKNOWN,
                        "pod " + name + " has no container " + container + "; name the container that runs etcd"));
        Endpoint endpoint = PodEndpoint.of(etcd, tls != null)
                .orElseThrow(() -> new ProblemException(
                        Reason.WAITING_FOR_PODS, "pod " + name + " has no address yet; check its events"));

        ConnectionOptions options = connections.fromPod(etcd, tls, auth, files);
        return new MemberAccess(
                endpoint,
                options.withGuard(new ConnectionOptions.Guard(
                        Optional.empty(), PodEndpoint.serverNames(List.of(etcd), tls != null), MAX_MESSAGE_BYTES)));
    }
}
