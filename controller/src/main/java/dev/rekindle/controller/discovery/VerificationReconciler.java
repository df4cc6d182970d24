package dev.rekindle.controller.discovery;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.controller.backup.DiscoveredStatusTransitions;
import dev.rekindle.controller.backup.DiscoveryLabels;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.InformerCaches.TrimmingItemStore;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.verify.DeepScan;
import dev.rekindle.snapshot.SnapshotReport;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a discovered backup when a user sets {@link DiscoveryLabels#VERIFY}. An interrupted verification starts over. */
public final class VerificationReconciler implements Reconciler<EtcdBackup> {
    private static final Logger LOG = LoggerFactory.getLogger(VerificationReconciler.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);
    private static final Duration PERMIT_RETRY = Duration.ofSeconds(3);

    /** Each verification needs about 40 MiB. */
    private static final int CONCURRENCY = 2;

    private final KubernetesClient client;
    private final ObjectVerifier verifier;
    private final InstantSource clock;
    private final Semaphore permits;
    private final NamespaceLimit limit = new NamespaceLimit(CONCURRENCY - 1);

    /** Creates the reconciler. The caller closes the client. */
    public VerificationReconciler(KubernetesClient client, Destinations destinations, InstantSource clock) {
        this(client, destinations, clock, new Semaphore(CONCURRENCY));
    }

    VerificationReconciler(KubernetesClient client, Destinations destinations, InstantSource clock, Semaphore permits) {
        this.client = client;
        this.verifier = new ObjectVerifier(destinations);
        this.clock = clock;
        this.permits = permits;
    }

    /** Watches only discovered backups, including changes of their annotations. */
    public static void configure(ControllerConfigurationOverrider<EtcdBackup> controller) {
        new TrimmingItemStore<EtcdBackup>().configure(controller);
        controller
                .withName("verification")
                .withLabelSelector(DiscoveryLabels.LABEL)
                .withGenerationAware(false)
                .watchingAllNamespaces();
    }

    @Override
    public UpdateControl<EtcdBackup> reconcile(EtcdBackup cached, Context<EtcdBackup> context) {
        return DiscoveryLabels.verifyRequest(cached).isEmpty()
                ? UpdateControl.noUpdate()
                : limit.tryRun(cached, () -> verify(cached))
                        .orElseGet(() -> UpdateControl.<EtcdBackup>noUpdate().rescheduleAfter(PERMIT_RETRY));
    }

    UpdateControl<EtcdBackup> verify(EtcdBackup cached) {
        UpdateControl<EtcdBackup> nothing = UpdateControl.noUpdate();

        // All reconcilers share one thread pool, so do not block here.
        if (!permits.tryAcquire()) {
            return nothing.rescheduleAfter(PERMIT_RETRY);
        }
        try {
            Optional<EtcdBackup> live = live(cached);
            Optional<String> request = live.flatMap(DiscoveryLabels::verifyRequest);
            return live.isEmpty() || request.isEmpty() || verifyAndReport(live.get(), request.get())
                    ? nothing
                    : nothing.rescheduleAfter(RETRY_DELAY);
        } finally {
            permits.release();
        }
    }

    /** Returns false if the verification must be retried. */
    private boolean verifyAndReport(EtcdBackup backup, String request) {
        ObjectVerifier.Verdict verdict = verifier.verify(backup);
        if (verdict instanceof ObjectVerifier.Verdict.Unknown(ProblemException problem) && isTransient(problem)) {
            LOG.atWarn()
                    .addKeyValue("backup", name(backup))
                    .log("cannot be verified yet ({}): {}", problem.reason(), problem.userMessage());
            return false;
        }
        write(backup, request, verdict);
        return true;
    }

    private static boolean isTransient(ProblemException problem) {
        return problem.reason() == Reason.INTERRUPTED
                || switch (problem.reason().meaning()) {
                    case PROGRESS, RETRIED -> true;
                    case SUCCESS, FAILURE -> false;
                };
    }

    private void write(EtcdBackup backup, String request, ObjectVerifier.Verdict verdict) {
        StatusWriter.retrying(client, () -> live(backup), live -> {
                    var transitions = new DiscoveredStatusTransitions(live, clock.instant());
                    return switch (verdict) {
                        case ObjectVerifier.Verdict.Verified(var manifest, var report) ->
                            transitions.verified(request, manifest, report);
                        case ObjectVerifier.Verdict.Invalid(var layer, var problem) ->
                            transitions.verificationFailed(request, layer, problem);
                        case ObjectVerifier.Verdict.Unknown(var problem) -> transitions.unverifiable(request, problem);
                    };
                })
                .ifPresent(updated -> LOG.atInfo()
                        .addKeyValue("backup", name(backup))
                        .log("verified: {}", updated.getStatus().message()));
    }

    /** Reads the backup; empty if it is deleted, is being deleted or has no discovered object. */
    private Optional<EtcdBackup> live(EtcdBackup cached) {
        return Optional.ofNullable(client.resources(EtcdBackup.class)
                        .inNamespace(cached.getMetadata().getNamespace())
                        .withName(cached.getMetadata().getName())
                        .get())
                .filter(found ->
                        cached.getMetadata().getUid().equals(found.getMetadata().getUid()))
                .filter(found -> found.getMetadata().getDeletionTimestamp() == null)
                .filter(found -> Optional.ofNullable(found.getStatus())
                        .filter(status -> status.discovered() != null)
                        .map(EtcdBackupStatus::object)
                        .isPresent());
    }

    private static String name(EtcdBackup backup) {
        return backup.getMetadata().getNamespace() + "/" + backup.getMetadata().getName();
    }

    /** Reads a backup's whole object and compares it with its manifest. Thread-safe. */
    static final class ObjectVerifier {

        private final Destinations destinations;

        ObjectVerifier(Destinations destinations) {
            this.destinations = destinations;
        }

        sealed interface Verdict {
            record Verified(Manifest manifest, SnapshotReport report) implements Verdict {}

            /** The object is missing or differs from its manifest. */
            record Invalid(Layer layer, ProblemException problem) implements Verdict {}

            /** The object could not be read. */
            record Unknown(ProblemException problem) implements Verdict {}
        }

        /** Verifies the exact version that the status names. */
        Verdict verify(EtcdBackup backup) {
            StoredObjectReport stored =
                    Objects.requireNonNull(backup.getStatus().object());
            try (OpenDestination open =
                    destinations.open(stored.destination(), backup.getMetadata().getNamespace())) {
                Optional<CatalogueEntry> entry =
                        new CatalogueReader(open.store(), open.verifier()).readOne(new ObjectKey(stored.key()));
                if (entry.isEmpty()) {
                    return invalid(Layer.STORE, Reason.OBJECT_NOT_FOUND, stored.key() + " no longer exists");
                }
                StoredObject object = entry.get().object().orElseThrow();
                if (!object.version().value().equals(stored.version())) {
                    return invalid(
                            Layer.STORE,
                            Reason.OBJECT_CHANGED,
                            stored.key() + " has changed since discovery: expected version " + stored.version()
                                    + ", found " + object.version());
                }
                if (!entry.get().signatureCheck().permits()) {
                    return invalid(
                            Layer.MANIFEST,
                            Reason.SIGNATURE_INVALID,
                            entry.get().explanation());
                }
                if (!(entry.get().state() instanceof BackupState.Complete(var manifest))
                        || manifest.controlPlane().isPresent()
                        || !manifest.backup().uid().equals(Optional.of(DiscoveryLabels.writer(backup)))) {
                    return invalid(
                            Layer.MANIFEST,
                            Reason.OBJECT_CHANGED,
                            "the manifest of " + stored.key() + " has changed since discovery: "
                                    + entry.get().explanation());
                }
                return scan(open.store(), object, manifest, open.dataKey(manifest));
            } catch (ProblemException | IOException | RuntimeException e) {
                return classify(e);
            }
        }

        private static Verdict scan(ObjectStore store, StoredObject object, Manifest manifest, Optional<DataKey> key)
                throws IOException {
            SnapshotReport report = DeepScan.of(store, object, manifest, key, _ -> {});
            String differences =
                    manifest.verify(report).stream().map(Object::toString).collect(Collectors.joining("; "));
            return differences.isEmpty()
                    ? new Verdict.Verified(manifest, report)
                    : invalid(
                            Layer.MANIFEST,
                            Reason.OBJECT_CHANGED,
                            "the object does not match its manifest: " + differences);
        }

        private static Verdict classify(Exception failure) {
            ProblemException problem = Problems.of(failure, Reason.OBJECT_NOT_FOUND);
            return switch (failure) {
                case SnapshotCorruptException _ -> new Verdict.Invalid(Layer.STRUCTURE, problem);
                case ObjectStoreException store
                when store.kind() == ObjectStoreException.Kind.NOT_FOUND
                        || store.kind() == ObjectStoreException.Kind.CHANGED ->
                    new Verdict.Invalid(Layer.STORE, problem);
                case EncodingException damaged
                when damaged.reason() == EncodingException.Reason.OBJECT_DAMAGED ->
                    invalid(Layer.STORE, Reason.OBJECT_CHANGED, String.valueOf(damaged.getMessage()));
                default ->
                    problem.reason() == Reason.DECRYPTION_FAILED
                            ? new Verdict.Invalid(Layer.STORE, problem)
                            : new Verdict.Unknown(problem);
            };
        }

        private static Verdict invalid(Layer layer, Reason reason, String sentence) {
            return new Verdict.Invalid(layer, new ProblemException(reason, sentence));
        }
    }
}
