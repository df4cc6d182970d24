package dev.rekindle.controller.restore.clients;

import dev.rekindle.api.restore.EtcdRestore;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** An object that is stopped during a restore. Each method may be repeated. */
public sealed interface Stoppable permits ScaledClient, PausableOwner {
    /** Returns the kind and name, which identify it in {@code status.stopped}. */
    String text();

    /** Returns the desired replicas, or 1 for an owner that is not paused. Empty if the object does not exist. */
    OptionalInt replicas();

    /** Sets the replicas; 0 pauses an owner. */
    void scale(int replicas, boolean dryRun);

    /** Describes what still runs after the stop; empty if nothing does. */
    Optional<String> describeRunning(Instant now);

    /** Returns the command that resumes it. */
    String resumeCommand(int replicas);

    /** Returns what a restore's spec names, owners first. */
    static List<Stoppable> of(KubernetesClient client, EtcdRestore restore) {
        String namespace = restore.getMetadata().getNamespace();
        return Stream.<Stoppable>concat(
                        restore.getSpec().pause().stream().map(owner -> PausableOwner.of(client, owner)),
                        restore.getSpec().clients().stream().map(one -> new ScaledClient(client, namespace, one)))
                .distinct()
                .toList();
    }
}
