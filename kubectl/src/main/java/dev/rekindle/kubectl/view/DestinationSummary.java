package dev.rekindle.kubectl.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An EtcdBackupDestination in one row. A tenant sees only its name and whether it is ready. */
public record DestinationSummary(String name, boolean ready, String location, String namespaces, String message) {
    /** Lists all destinations. Returns empty if the user may not read them. */
    public static Optional<List<DestinationSummary>> listAll(Cluster cluster) {
        return Scope.ifAllowed(
                () -> Scope.all(cluster).list(Cluster.API, "etcdbackupdestinations", "", DestinationSummary::of));
    }

    /** Lists the destinations that the controller offers to a namespace. */
    public static List<DestinationSummary> listOffered(Cluster cluster, String namespace) {
        JsonNode offer = cluster.get("/api/v1/namespaces/" + namespace + "/configmaps/rekindle-destinations");
        if (offer.isMissingNode()) {
            new Scope(cluster, Optional.of(namespace)).requireExists();
            throw new PluginException(
                    ExitCode.TARGET,
                    "NamespaceNotEnabled",
                    "namespace " + namespace
                            + " has no list of destinations; the controller writes it within a minute after the namespace is enabled",
                    "kubectl rekindle enable " + namespace);
        }
        return offer.path("data")
                .propertyStream()
                .map(entry -> new DestinationSummary(
                        entry.getKey(), entry.getValue().asText().equals("Ready"), "", "", ""))
                .toList();
    }

    public static DestinationSummary of(Resource destination) {
        JsonNode access = destination.json().at("/spec/namespaces");
        String namespaces = access.path("from").asText().equals("All")
                ? "*"
                : Stream.concat(
                                access.path("names").valueStream().map(JsonNode::asText),
                                access.path("matchLabels")
                                        .propertyStream()
                                        .map(label -> label.getKey() + "="
                                                + label.getValue().asText()))
                        .collect(Collectors.joining(","));
        return new DestinationSummary(
                destination.name(),
                destination.condition("Ready", "True").isPresent(),
                destination.text("/status/location"),
                namespaces,
                destination.message().isEmpty() ? "not probed yet" : destination.message());
    }
}
