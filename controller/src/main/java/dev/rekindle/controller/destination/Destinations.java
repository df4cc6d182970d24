package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Finding;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Verdict;
import dev.rekindle.api.destination.NamespaceAccess;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.UnknownValues;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectStore;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Opens destinations for the namespaces that may use them. Everything is read live, by name. Safe for use by several threads. */
public final class Destinations {
    /** What an attempt would not notice by itself: that the store lets an object be replaced. */
    private static final Set<String> SAFETY = Set.of("CreateOnly", "CreateOnlyParts");

    /** Of the 64 threads that lead everything (Controller) one destination never holds more. */
    private static final int AT_ONCE = 8;

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final Install install;
    private final Secrets secrets;
    private final Turnstile turnstile = new Turnstile(AT_ONCE, PATIENCE);

    /** Destinations as this client, which stays the caller's, sees them. */
    public Destinations(KubernetesClient client, Install install) {
        this.client = client;
        this.install = install;
        this.secrets = new Secrets(client);
    }

    /**
     * Opens a destination, without asking its store anything.
     *
     * @param destinationName of an EtcdBackupDestination
     * @param forNamespace of the object that names it, which has to be one that the destination permits
     * @return to be closed by the caller
     * @throws ProblemException {@code DestinationNotFound}, {@code DestinationNotPermitted}, {@code SecretNotFound}, or whatever keeps its store from
     *     being opened
     */
    public OpenDestination open(String destinationName, String forNamespace) throws ProblemException {
        return open(permitted(destinationName, forNamespace));
    }

    /**
     * The same for who is going to write: refuses a store whose last probe has shown that it does not keep objects from being replaced, which
     * would go unnoticed until one is.
     */
    public OpenDestination openToWrite(String destinationName, String forNamespace) throws ProblemException {
        EtcdBackupDestination destination = permitted(destinationName, forNamespace);
        Optional<Finding> unsafe = unsafe(destination);
        if (unsafe.isPresent()) {
            throw new ProblemException(
                    Reason.STORE_UNSUITABLE,
                    "destination " + destinationName + " is not safe to write to: "
                            + unsafe.get().check() + ": " + unsafe.get().detail());
        }
        return open(destination);
    }

    /**
     * Opens a destination for itself.
     *
     * @throws ProblemException {@code SecretNotFound}, or whatever keeps its store from being opened
     */
    public OpenDestination open(EtcdBackupDestination destination) throws ProblemException {
        UnknownValues.refuseIn(destination);
        PrivateFiles files = PrivateFiles.below(install.directories().work());
        try {
            OpenDestination.Keys keys = new KeyReading(secrets, install, files).read(destination.getSpec());
            ObjectStore store = new Opening(secrets, install, files).store(destination);
            return new OpenDestination(destination, store, keys, files);
        } catch (IllegalArgumentException e) {
            files.close();
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "destination " + destination.getMetadata().getName() + ": " + e.getMessage(),
                    e);
        } catch (ProblemException | IOException | RuntimeException e) {
            files.close();
            throw Problems.of(e, Reason.BUCKET_NOT_FOUND);
        }
    }

    /**
     * Waits for a turn, for a second at most. Who leads resources, of which there may be hundreds, asks no store without one: a store that is silent would hold up
     * everything.
     *
     * @param open whose store will be asked
     * @throws ProblemException {@link Reason#QUEUED} where others are there already; to be tried again soon
     */
    public Turn enter(OpenDestination open) throws ProblemException {
        return turnstile.enter(open.name());
    }

    private EtcdBackupDestination permitted(String name, String namespace) throws ProblemException {
        EtcdBackupDestination destination =
                client.resources(EtcdBackupDestination.class).withName(name).get();
        if (destination == null) {
            throw new ProblemException(
                    Reason.DESTINATION_NOT_FOUND,
                    "there is no EtcdBackupDestination " + name + "; kubectl -n " + namespace
                            + " get configmap rekindle-destinations -o yaml lists them");
        }
        if (!permits(destination, namespace)) {
            throw new ProblemException(
                    Reason.DESTINATION_NOT_PERMITTED,
                    "namespace " + namespace + " may not use destination " + name
                            + "; ask its administrator to allow it in spec.namespaces");
        }
        return destination;
    }

    /** Whether objects of this namespace may name a destination. */
    public boolean permits(EtcdBackupDestination destination, String namespace) {
        return permitting(List.of(destination), namespace).findAny().isPresent();
    }

    /** Those that objects of this namespace may name. */
    Stream<EtcdBackupDestination> permitting(List<EtcdBackupDestination> all, String namespace) {
        boolean byLabels =
                all.stream().anyMatch(one -> one.getSpec().namespaces().from() == NamespaceAccess.From.LABELS);
        Map<String, String> labels = byLabels ? labels(namespace) : Map.of();
        return all.stream().filter(one -> Access.permits(one.getSpec().namespaces(), namespace, labels));
    }

    private Map<String, String> labels(String namespace) {
        Namespace found = client.namespaces().withName(namespace).get();
        return found == null || found.getMetadata().getLabels() == null
                ? Map.of()
                : found.getMetadata().getLabels();
    }

    private static Optional<Finding> unsafe(EtcdBackupDestination destination) {
        return Trial.currentFindings(destination)
                .filter(finding -> SAFETY.contains(finding.check()) && finding.verdict() == Verdict.BAD)
                .findFirst();
    }
}
