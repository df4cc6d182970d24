package dev.rekindle.kubectl.operation;

import dev.rekindle.api.restore.PausedOwner;
import dev.rekindle.api.restore.RestoreClient;
import dev.rekindle.kubectl.cluster.EtcdRef;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/** The clients that a restore stops, and the owners that it has to pause for that. */
public record StoppedClients(List<RestoreClient> clients, List<PausedOwner> pause) {
    /** The restore stops nothing. */
    public static final StoppedClients NONE = new StoppedClients(List.of(), List.of());

    /** Parses names such as {@code deployment/web}, and finds their owners as far as the user may read. The preflight names any other. */
    public static StoppedClients of(NamespaceClient namespace, List<String> names) {
        var clients = new ArrayList<RestoreClient>();
        var pause = new LinkedHashSet<PausedOwner>();
        for (EtcdRef workload :
                names.stream().map(StoppedClients::parse).distinct().toList()) {
            clients.add(new RestoreClient(
                    workload.kind() == EtcdRef.Kind.DEPLOYMENT ? "Deployment" : "StatefulSet", workload.name()));
            List<OwnerReference> owners = Stream.of(
                            workload.path(namespace.name()), "/api/v1/namespaces/" + namespace.name())
                    .flatMap(path ->
                            NamespaceClient.ifPermitted(() -> namespace.client().raw(path)).stream())
                    .flatMap(
                            json -> Serialization.unmarshal(json, GenericKubernetesResource.class)
                                    .getMetadata()
                                    .getOwnerReferences()
                                    .stream())
                    .toList();
            PausedOwner.of(namespace.name(), owners).ifPresent(pause::add);
        }
        return new StoppedClients(List.copyOf(clients), List.copyOf(pause));
    }

    private static EtcdRef parse(String name) {
        if (!name.matches("(?i)(deploy|deployments?|sts|statefulsets?)(\\.apps)?/.+")) {
            throw PluginException.usage(
                    "the client '" + name + "' is not deployment/NAME or statefulset/NAME",
                    "kubectl get deployments,statefulsets");
        }
        return EtcdRef.parse(name);
    }
}
