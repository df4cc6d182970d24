package dev.rekindle.controller.discovery;

import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.controller.destination.Destinations;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides in which namespaces backups may be recreated: they exist, may use the destination and have Rekindle enabled.
 * Caches each result.
 */
final class Namespaces {
    private static final String ENABLED = "rekindle.dev/restore";

    /** A shared store may have any number of top-level directories. */
    private static final int MOST = 1000;

    private final KubernetesClient client;
    private final Destinations destinations;
    private final EtcdBackupDestination destination;
    private final Notes notes;
    private final Map<String, Boolean> known = new HashMap<>();
    private final Map<String, Namespace> read = new HashMap<>();

    Namespaces(KubernetesClient client, Destinations destinations, EtcdBackupDestination destination, Notes notes) {
        this.client = client;
        this.destinations = destinations;
        this.destination = destination;
        this.notes = notes;
    }

    boolean admits(String name) {
        Boolean before = known.get(name);
        if (before != null) {
            return before;
        }
        if (known.size() >= MOST) {
            return false;
        }
        Optional<String> obstacle = obstacle(name);
        obstacle.ifPresent(why -> notes.add(name + "/", why));
        if (known.size() + 1 == MOST) {
            notes.add(
                    "/",
                    "there are backups of more than " + MOST + " namespaces; those after " + name + " are skipped");
        }
        known.put(name, obstacle.isEmpty());
        return obstacle.isEmpty();
    }

    /** Returns a namespace that {@link #admits} has read. */
    Optional<Namespace> get(String name) {
        return Optional.ofNullable(read.get(name));
    }

    private Optional<String> obstacle(String name) {
        if (!name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
            return Optional.of("not a valid namespace name");
        }
        Namespace found = client.namespaces().withName(name).get();
        if (found == null) {
            return Optional.of("there is no namespace " + name + "; create it to get its backups back");
        }
        read.put(name, found);
        if (!destinations.permits(destination, name)) {
            return Optional.of("namespace " + name + " may not use this destination; allow it in spec.namespaces");
        }
        Map<String, String> labels =
                Optional.ofNullable(found.getMetadata().getLabels()).orElse(Map.of());
        return "enabled".equals(labels.get(ENABLED))
                ? Optional.empty()
                : Optional.of("namespace " + name + " is not enabled for Rekindle; run: kubectl label namespace " + name
                        + " " + ENABLED + "=enabled");
    }
}
