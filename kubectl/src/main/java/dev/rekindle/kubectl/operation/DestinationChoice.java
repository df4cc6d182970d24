package dev.rekindle.kubectl.operation;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.NamespaceAccess;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Chooses among the destinations that a namespace may use.
 *
 * @param current false if the names come from the controller's ConfigMap, which can lag or be missing
 */
public record DestinationChoice(NamespaceClient namespace, List<String> usable, boolean current) {
    /** The destination of config/protection. */
    private static final String DEFAULT = "default";

    public static DestinationChoice read(NamespaceClient namespace) {
        Optional<List<String>> direct = NamespaceClient.ifPermitted(() -> permitted(namespace));
        return new DestinationChoice(
                namespace,
                direct.or(() -> NamespaceClient.ifPermitted(() -> published(namespace)))
                        .orElse(List.of()),
                direct.isPresent());
    }

    private static List<String> permitted(NamespaceClient namespace) {
        Map<String, String> labels = NamespaceEnabling.labels(namespace);
        return namespace.client().resources(EtcdBackupDestination.class).list().getItems().stream()
                .filter(destination -> allows(destination.getSpec().namespaces(), namespace.name(), labels))
                .map(destination -> destination.getMetadata().getName())
                .toList();
    }

    private static boolean allows(NamespaceAccess access, String namespace, Map<String, String> labels) {
        return switch (access.from()) {
            case ALL -> true;
            case NAMES -> access.names().contains(namespace);
            case LABELS ->
                access.matchLabels() != null
                        && labels.entrySet().containsAll(access.matchLabels().entrySet());
        };
    }

    private static List<String> published(NamespaceClient namespace) {
        return namespace.find(ConfigMap.class, "rekindle-destinations").stream()
                .flatMap(list -> list.getData().keySet().stream())
                .sorted()
                .toList();
    }

    /** Fails if the namespace certainly may not use the destination. */
    public void check(String destination) {
        if (current && !usable.contains(destination)) {
            throw PluginException.notFound(
                    "destination '" + destination + "' does not exist or does not allow namespace " + namespace.name()
                            + (usable.isEmpty() ? "" : "; it may use " + String.join(", ", usable)),
                    namespace.command("destinations"));
        }
    }

    /**
     * Returns the only destination, or the one named {@value #DEFAULT}.
     *
     * @param retry returns the user's command with a destination added
     */
    public String chooseDefault(UnaryOperator<String> retry) {
        if (usable.isEmpty()) {
            throw new PluginException(
                    ExitCode.TARGET,
                    Reason.DESTINATION_NOT_FOUND.toString(),
                    current
                            ? "no destination allows namespace " + namespace.name()
                            : "no destination is listed for namespace " + namespace.name()
                                    + ": an administrator must enable it and allow it in a destination. If you know one, name it with --to",
                    namespace.command("destinations"));
        }
        if (usable.contains(DEFAULT)) {
            return DEFAULT;
        }
        if (usable.size() > 1) {
            throw PluginException.usage(
                    "namespace " + namespace.name() + " may use several destinations; choose one of "
                            + String.join(", ", usable),
                    retry.apply(usable.getFirst()));
        }
        return usable.getFirst();
    }
}
