package dev.rekindle.controller.discovery;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.backup.catalogue.BackupState;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.backup.encoding.DataKey;
import dev.rekindle.backup.encoding.Decoding;
import dev.rekindle.backup.encoding.EncodingException;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.controller.backup.Discovered;
import dev.rekindle.controller.backup.DiscoveredStory;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.LeanStore;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a discovered backup when a user sets {@link Discovered#VERIFY}. An interrupted verification starts over. */
public final class VerificationReconciler implements Reconciler<EtcdBackup> {
    private static final Logger LOG = LoggerFactory.getLogger(VerificationReconciler.class);
    private static final Duration AGAIN = Duration.ofSeconds(30);
    private static final Duration TURN = Duration.ofSeconds(3);

    /** Each verification needs about 40 MiB. */
    private static final int AT_ONCE = 2;

    private static final int TRIES = 5;

    private final KubernetesClient client;
    private final StoredBytes bytes;
    private final InstantSource clock;
    private final Semaphore turns;
    private final NamespaceLimit limit = new NamespaceLimit(AT_ONCE - 1);

    /** Creates the reconciler. The caller closes the client. */
    public VerificationReconciler(KubernetesClient client, Destinations destinations, InstantSource clock) {
        this(client, destinations, clock, new Semaphore(AT_ONCE));
    }

    VerificationReconciler(KubernetesClient client, Destinations destinations, InstantSource clock, Semaphore turns) {
        this.client = client;
        this.bytes = new StoredBytes(destinations);
        this.clock = clock;
        this.turns = turns;
    }

    /** Watches only discovered backups, including changes of their annotations. */
    public static void configure(ControllerConfigurationOverrider<EtcdBackup> controller) {
        new LeanStore<EtcdBackup>().configure(controller);
        controller
                .withName("verification")
                .withLabelSelector(Discovered.LABEL)
                .withGenerationAware(false)
                .watchingAllNamespaces();
    }

    @Override
    public UpdateControl<EtcdBackup> reconcile(EtcdBackup seen, Context<EtcdBackup> context) {
        return Discovered.verifyRequest(seen).isEmpty()
                ? UpdateControl.noUpdate()
                : limit.tryRun(seen, () -> verify(seen))
                        .orElseGet(() -> UpdateControl.<EtcdBackup>noUpdate().rescheduleAfter(TURN));
    }

    UpdateControl<EtcdBackup> verify(EtcdBackup seen) {
        UpdateControl<EtcdBackup> nothing = UpdateControl.noUpdate();

        // All reconcilers share one thread pool, so do not block here.
        if (!turns.tryAcquire()) {
            return nothing.rescheduleAfter(TURN);
        }
        try {
            Optional<EtcdBackup> live = live(seen);
            Optional<String> request = live.flatMap(Discovered::verifyRequest);
            return live.isEmpty() || request.isEmpty() || answer(live.get(), request.get())
                    ? nothing
                    : nothing.rescheduleAfter(AGAIN);
        } finally {
            turns.release();
        }
    }

    /** Returns false if the verification must be retried. */
    private boolean answer(EtcdBackup asked, String request) {
        StoredBytes.Verdict verdict = bytes.look(asked);
        if (verdict instanceof StoredBytes.Verdict.Unknown(ProblemException problem) && isPassing(problem)) {
            LOG.atWarn()
                    .addKeyValue("backup", name(asked))
                    .log("cannot be verified yet ({}): {}", problem.reason(), problem.sentence());
            return false;
        }
        return write(asked, request, verdict);
    }

    private static boolean isPassing(ProblemException problem) {
        return problem.reason() == Reason.INTERRUPTED
                || switch (problem.reason().meaning()) {
                    case PROGRESS, RETRIED -> true;
                    case SUCCESS, FAILURE -> false;
                };
    }

    private boolean write(EtcdBackup asked, String request, StoredBytes.Verdict verdict) {
        for (int i = 1; ; i++) {
            Optional<EtcdBackup> live = live(asked);
            if (live.isEmpty()) {
                return true;
            }
            var story = new DiscoveredStory(live.get(), clock.instant());
            EtcdBackup told = switch (verdict) {
                case StoredBytes.Verdict.Proved(var manifest, var report) -> story.proved(request, manifest, report);
                case StoredBytes.Verdict.Refuted(var layer, var problem) -> story.refuted(request, layer, problem);
                case StoredBytes.Verdict.Unknown(var problem) -> story.unproved(request, problem);
            };
            try {
                client.resource(told).updateStatus();
                LOG.atInfo()
                        .addKeyValue("backup", name(asked))
                        .log("verified: {}", told.getStatus().message());
                return true;
            } catch (KubernetesClientException e) {
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    return true;
                }
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || i == TRIES) {
                    throw e;
                }
            }
        }
    }

    /** Reads the backup; empty if it is deleted, is being deleted or has no discovered object. */
    private Optional<EtcdBackup> live(EtcdBackup seen) {
        return Optional.ofNullable(client.resources(EtcdBackup.class)
                        .inNamespace(seen.getMetadata().getNamespace())
                        .withName(seen.getMetadata().getName())
                        .get())
                .filter(found ->
                        seen.getMetadata().getUid().equals(found.getMetadata().getUid()))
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
    static final class StoredBytes {
        private static final int BUFFER_BYTES = 1 << 20;
        private static final long ROW_BUDGET_BYTES = 32L << 20;

        private final Destinations destinations;

        StoredBytes(Destinations destinations) {
            this.destinations = destinations;
        }

        sealed interface Verdict {
            record Proved(Manifest manifest, SnapshotReport report) implements Verdict {}

            /** The object is missing or differs from its manifest. */
            record Refuted(Layer layer, ProblemException problem) implements Verdict {}

            /** The object could not be read. */
            record Unknown(ProblemException problem) implements Verdict {}
        }

        /** Verifies the exact version that the status names. */
        Verdict look(EtcdBackup backup) {
            StoredObjectReport stored =
                    Objects.requireNonNull(backup.getStatus().object());
            try (OpenDestination open =
                    destinations.open(stored.destination(), backup.getMetadata().getNamespace())) {
                Optional<CatalogueEntry> entry =
                        new CatalogueReader(open.store(), open.verifier()).readOne(new ObjectKey(stored.key()));
                if (entry.isEmpty()) {
                    return refuted(Layer.STORE, Reason.OBJECT_NOT_FOUND, stored.key() + " no longer exists");
                }
                StoredObject object = entry.get().object().orElseThrow();
                if (!object.version().value().equals(stored.version())) {
                    return refuted(
                            Layer.STORE,
                            Reason.OBJECT_CHANGED,
                            stored.key() + " has changed since discovery: expected version " + stored.version()
                                    + ", found " + object.version());
                }
                if (!entry.get().signatureCheck().permits()) {
                    return refuted(
                            Layer.MANIFEST,
                            Reason.SIGNATURE_INVALID,
                            entry.get().explanation());
                }
                if (!(entry.get().state() instanceof BackupState.Complete(var manifest))
                        || !manifest.backup().uid().equals(Optional.of(Discovered.writer(backup)))) {
                    return refuted(
                            Layer.MANIFEST,
                            Reason.OBJECT_CHANGED,
                            "the manifest of " + stored.key() + " has changed since discovery: "
                                    + entry.get().explanation());
                }
                return scanned(open.store(), object, manifest, open.dataKey(manifest));
            } catch (ProblemException | IOException | RuntimeException e) {
                return judged(e);
            }
        }

        private static Verdict scanned(ObjectStore store, StoredObject object, Manifest manifest, Optional<DataKey> key)
                throws IOException {
            var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(ROW_BUDGET_BYTES));
            ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
            try (ReadableByteChannel stored = store.read(object.key(), object.version(), ByteRange.ALL);
                    ReadableByteChannel channel = Decoding.open(stored, manifest, key)) {
                while (channel.read(buffer) >= 0) {
                    scanner.update(buffer.flip());
                    buffer.clear();
                }
            }
            SnapshotReport report = scanner.finish();
            String differences =
                    manifest.verify(report).stream().map(Object::toString).collect(Collectors.joining("; "));
            return differences.isEmpty()
                    ? new Verdict.Proved(manifest, report)
                    : refuted(
                            Layer.MANIFEST,
                            Reason.OBJECT_CHANGED,
                            "the object does not match its manifest: " + differences);
        }

        private static Verdict judged(Exception failure) {
            ProblemException problem = Problems.of(failure, Reason.OBJECT_NOT_FOUND);
            return switch (failure) {
                case SnapshotCorruptException _ -> new Verdict.Refuted(Layer.STRUCTURE, problem);
                case ObjectStoreException store
                when store.kind() == ObjectStoreException.Kind.NOT_FOUND
                        || store.kind() == ObjectStoreException.Kind.CHANGED ->
                    new Verdict.Refuted(Layer.STORE, problem);
                case EncodingException damaged
                when damaged.reason() == EncodingException.Reason.OBJECT_DAMAGED ->
                    refuted(Layer.STORE, Reason.OBJECT_CHANGED, String.valueOf(damaged.getMessage()));
                default ->
                    problem.reason() == Reason.DECRYPTION_FAILED
                            ? new Verdict.Refuted(Layer.STORE, problem)
                            : new Verdict.Unknown(problem);
            };
        }

        private static Verdict refuted(Layer layer, Reason reason, String sentence) {
            return new Verdict.Refuted(layer, new ProblemException(reason, sentence));
        }
    }
}
