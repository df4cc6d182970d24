package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.ControlPlaneCopies;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Finding;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Verdict;
import dev.rekindle.api.destination.InheritedBackups;
import dev.rekindle.api.destination.NamespaceAccess;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.destination.OpenDestination.KeyLoader;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PrivateFiles;
import dev.rekindle.controller.kube.Secrets;
import dev.rekindle.controller.kube.UnknownEnumValues;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectStore;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Opens destinations for the namespaces that may use them. It reads from the API server, not from a cache. Thread-safe.
 */
public final class Destinations {
    /** These checks detect a store that allows overwrites, which an attempt would not notice. */
    private static final Set<String> OVERWRITE_CHECKS = Set.of("CreateOnly", "CreateOnlyParts");

    /** One destination holds at most this many of the controller's 64 reconciler threads. */
    private static final int MAX_CONCURRENT_CALLS = 8;

    private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final Install install;
    private final StoreConcurrencyLimiter limiter = new StoreConcurrencyLimiter(MAX_CONCURRENT_CALLS, PERMIT_TIMEOUT);

    /** Creates the instance. The caller closes the client. */
    public Destinations(KubernetesClient client, Install install) {
        this.client = client;
        this.install = install;
    }

    /**
     * Opens a destination without contacting its store. The caller closes it.
     *
     * @throws ProblemException {@code DestinationNotFound}, {@code DestinationNotPermitted}, {@code SecretNotFound}, or
     *     another reason why the store cannot be opened
     */
    public OpenDestination open(String destinationName, String forNamespace) throws ProblemException {
        return open(permitted(destinationName, forNamespace));
    }

    /** Opens a destination for writing. Rejects a store whose last probe showed that it allows overwrites. */
    public OpenDestination openToWrite(String destinationName, String forNamespace) throws ProblemException {
        return open(writable(destinationName, forNamespace));
    }

    /** Makes the checks of {@link #openToWrite} without opening the destination. */
    public EtcdBackupDestination writable(String destinationName, String forNamespace) throws ProblemException {
        EtcdBackupDestination destination = permitted(destinationName, forNamespace);
        requireSafe(destination);
        return destination;
    }

    private static void requireSafe(EtcdBackupDestination destination) throws ProblemException {
        Optional<Finding> unsafe = unsafe(destination);
        if (unsafe.isPresent()) {
            throw new ProblemException(
                    Reason.STORE_UNSUITABLE,
                    "destination " + destination.getMetadata().getName() + " is not safe to write to: "
                            + unsafe.get().check() + ": " + unsafe.get().detail());
        }
    }

    /**
     * Opens a destination without a namespace check.
     *
     * @throws ProblemException {@code SecretNotFound}, or another reason why the store cannot be opened
     */
    public OpenDestination open(EtcdBackupDestination destination) throws ProblemException {
        return openWith(destination, loader -> loader.read(destination.getSpec()));
    }

    /** Opens a destination with the keys for the control plane's copies. Only a node's agent can read the signing key. */
    public OpenDestination openForControlPlane(String name) throws ProblemException {
        EtcdBackupDestination destination =
                client.resources(EtcdBackupDestination.class).withName(name).get();
        if (destination == null) {
            throw new ProblemException(
                    Reason.DESTINATION_NOT_FOUND, "there is no EtcdBackupDestination " + name + "; create it");
        }
        ControlPlaneCopies offer = destination.getSpec().controlPlane();
        if (offer == null) {
            throw new ProblemException(
                    Reason.DESTINATION_NOT_PERMITTED,
                    "destination " + name
                            + " has no keys for the control plane; run: kubectl rekindle schedule control-plane --copy-to "
                            + name + " --recovery-file FILE");
        }
        requireSafe(destination);
        return openWith(destination, loader -> loader.read(destination.getSpec(), offer));
    }

    /** A spec that was probed has passed this check, and stays in use without the policies. */
    private void requireAdmitted(EtcdBackupDestination destination) throws ProblemException {
        if (DestinationStatusTransitions.currentFindings(destination).findAny().isPresent()) {
            return;
        }
        if (destination.getSpec().gcs() != null
                || DestinationExposure.of(destination).customerKeyWarning().isPresent()) {
            AdmissionPolicies.require(client, "the keys that this store receives", "destination-access");
        }
        if (destination.getSpec().controlPlane() != null) {
            AdmissionPolicies.require(client, "the control plane's copies", "control-plane-access");
        }
    }

    private interface KeyChoice {
        OpenDestination.Keys read(KeyLoader loader) throws ProblemException, IOException;
    }

    private OpenDestination openWith(EtcdBackupDestination destination, KeyChoice choice) throws ProblemException {
        requireAdmitted(destination);
        UnknownEnumValues.requireKnownSpec(destination);
        var inputs = new ArrayList<Object>(
                List.of(destination.getSpec(), StoreFactory.S3OptionsMapper.lacksChecksums(destination)));
        var secrets = new Secrets(client, inputs::add);
        PrivateFiles files = PrivateFiles.createIn(install.directories().work());
        try {
            OpenDestination.Keys keys = choice.read(new KeyLoader(secrets, install, files));
            ObjectStore store = new StoreFactory(secrets, install, files).store(destination);
            return new OpenDestination(destination, store, keys, files, inputs);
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
     * Waits up to one second for a permit. Reconcilers need one to call a store, so that a hanging store cannot block
     * all their threads.
     *
     * @throws ProblemException {@link Reason#QUEUED} if none is free; retry soon
     */
    public Permit acquirePermit(OpenDestination open) throws ProblemException {
        return limiter.acquire(open.name());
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

    /** Returns whether the namespace may use the destination. */
    public boolean permits(EtcdBackupDestination destination, String namespace) {
        return permitting(List.of(destination), namespace).findAny().isPresent();
    }

    /** Returns since when the objects in a namespace's directories are its own to delete. */
    public Instant ownedSince(OpenDestination destination, String namespace) {
        return destination.exposure().spec().inheritedBackups() == InheritedBackups.REFUSED
                ? Optional.ofNullable(client.namespaces().withName(namespace).get())
                        .map(found -> Instant.parse(found.getMetadata().getCreationTimestamp()))
                        .orElse(Instant.MAX)
                : Instant.MIN;
    }

    /** Returns the destinations that the namespace may use. */
    Stream<EtcdBackupDestination> permitting(List<EtcdBackupDestination> all, String namespace) {
        boolean byLabels =
                all.stream().anyMatch(one -> one.getSpec().namespaces().from() == NamespaceAccess.From.LABELS);
        Map<String, String> labels = byLabels ? labels(namespace) : Map.of();
        return all.stream().filter(one -> NamespaceMatcher.permits(one.getSpec().namespaces(), namespace, labels));
    }

    private Map<String, String> labels(String namespace) {
        Namespace found = client.namespaces().withName(namespace).get();
        return found == null || found.getMetadata().getLabels() == null
                ? Map.of()
                : found.getMetadata().getLabels();
    }

    private static Optional<Finding> unsafe(EtcdBackupDestination destination) {
        return DestinationStatusTransitions.currentFindings(destination)
                .filter(finding -> OVERWRITE_CHECKS.contains(finding.check()) && finding.verdict() == Verdict.BAD)
                .findFirst();
    }

    /** A permit to call a destination's store. Closing releases it. */
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Limits concurrent calls per destination. A hanging store blocks each caller for minutes, and all reconcilers share
     * their threads.
     *
     * @param timeout how long to wait for a permit; a healthy store serves hundreds of callers in that time
     */
    record StoreConcurrencyLimiter(int maxConcurrent, Duration timeout, Map<String, Semaphore> semaphores) {

        StoreConcurrencyLimiter(int maxConcurrent, Duration timeout) {
            this(maxConcurrent, timeout, new ConcurrentHashMap<>());
        }

        /**
         * Waits for a permit.
         *
         * @param destination must exist, since its semaphore is never removed
         * @throws ProblemException {@link Reason#QUEUED} on timeout
         */
        Permit acquire(String destination) throws ProblemException {
            Semaphore free = semaphores.computeIfAbsent(destination, _ -> new Semaphore(maxConcurrent, true));
            try {
                if (free.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    return free::release;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ProblemException(Reason.INTERRUPTED, "the controller is shutting down", e);
            }
            throw new ProblemException(
                    Reason.QUEUED,
                    "destination " + destination + " is slow, and " + maxConcurrent
                            + " other requests are already waiting for it");
        }
    }

    /** Matches namespaces against the {@code namespaces} field of a destination or policy. */
    public static final class NamespaceMatcher {
        private NamespaceMatcher() {}

        /** Returns whether the namespace matches. Its labels matter only for {@code from: Labels}. */
        public static boolean permits(NamespaceAccess access, String namespace, Map<String, String> labels) {
            return switch (access.from()) {
                case ALL -> true;
                case NAMES -> access.names().contains(namespace);
                case LABELS -> {
                    Map<String, String> wanted = access.matchLabels();
                    // An empty selector matches nothing; use All for every namespace.
                    yield wanted != null
                            && !wanted.isEmpty()
                            && wanted.entrySet().stream()
                                    .allMatch(label -> label.getValue().equals(labels.get(label.getKey())));
                }
            };
        }
    }
}
