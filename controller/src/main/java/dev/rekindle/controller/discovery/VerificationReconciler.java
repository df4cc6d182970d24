package dev.rekindle.controller.discovery;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.backup.Discovered;
import dev.rekindle.controller.backup.DiscoveredStory;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.LeanStore;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Semaphore;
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
}
