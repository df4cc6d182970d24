package dev.rekindle.controller.restore;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.kube.NamespaceLimit;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.target.Targets;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reconciles {@link EtcdRestore} objects. The finalizer ensures that no lock, injection, ticket, staged copy or Job is left behind. JOSDK
 * would add it before the first reconcile, and so hide that an object is from before a restore of the control plane.
 */
public final class RestoreReconciler implements Reconciler<EtcdRestore> {

    /** The reconcile interval for a restore that a later release started. */
    private static final Duration UNSUPPORTED_RETRY = Duration.ofMinutes(5);

    private static final Duration BUSY_RETRY = Duration.ofSeconds(1);

    /** Started restores have their own limit, so that many dry runs cannot keep an etcd down. */
    private final NamespaceLimit preflights = new NamespaceLimit(6);

    private final NamespaceLimit started = new NamespaceLimit(10);
    private final RestoreStatusStore statuses;
    private final PreflightStep preflight;
    private final ReplayJobs jobs;
    private final RestoreStateMachine stateMachine;
    private final SimpleInboundEventSource<EtcdRestore> podEvents;

    RestoreReconciler(
            RestoreStatusStore statuses,
            PreflightStep preflight,
            ReplayJobs jobs,
            RestoreStateMachine stateMachine,
            SimpleInboundEventSource<EtcdRestore> podEvents) {
        this.statuses = statuses;
        this.preflight = preflight;
        this.jobs = jobs;
        this.stateMachine = stateMachine;
        this.podEvents = podEvents;
    }

    @Override
    public List<EventSource<?, EtcdRestore>> prepareEventSources(EventSourceContext<EtcdRestore> context) {
        return List.of(podEvents);
    }

    @Override
    public UpdateControl<EtcdRestore> reconcile(EtcdRestore cached, Context<EtcdRestore> context)
            throws InterruptedException {
        return (hasToken(cached) || cached.isMarkedForDeletion() ? started : preflights)
                .tryRun(cached, () -> reconcileLive(cached, context))
                .orElseGet(() -> UpdateControl.<EtcdRestore>noUpdate().rescheduleAfter(BUSY_RETRY));
    }

    private UpdateControl<EtcdRestore> reconcileLive(EtcdRestore cached, Context<EtcdRestore> context)
            throws InterruptedException {
        Optional<EtcdRestore> live = live(cached);
        UpdateControl<EtcdRestore> control = UpdateControl.noUpdate();
        if (live.filter(EtcdRestore::isMarkedForDeletion).isPresent()) {
            delete(live.get(), context.getClient()).ifPresent(control::rescheduleAfter);
        } else if (live.isPresent()) {
            Optional<Duration> delay = advance(live.get());
            delay.ifPresent(control::rescheduleAfter);
            // The restore has just started or ended, which decides whether the others of its etcd can be undone.
            if (delay.filter(Duration::isZero).isPresent()) {
                wakeEndedRestores(live.get(), context);
            }
        }
        return control;
    }

    private void wakeEndedRestores(EtcdRestore restore, Context<EtcdRestore> context) {
        String target = Targets.reference(restore).name();
        context.getPrimaryCache()
                .list(
                        restore.getMetadata().getNamespace(),
                        other -> hasToken(other)
                                && RestoreStatusStore.isTerminal(other)
                                && Targets.reference(other).name().equals(target))
                .forEach(other -> podEvents.propagateEvent(ResourceID.fromResource(other)));
    }

    private Optional<Duration> delete(EtcdRestore restore, KubernetesClient client) throws InterruptedException {
        try {
            if (hasToken(restore) && restore.hasFinalizer(MetadataKeys.RESTORE_FINALIZER)) {
                Optional<Duration> delay =
                        stateMachine.endIfRevived(restore) ? Optional.empty() : stateMachine.advance(restore);
                delay = delay.or(() -> live(restore).flatMap(stateMachine::unstage));
                if (delay.isPresent()) {
                    return delay;
                }
                stateMachine.cleanup(restore);
            }
        } catch (KubernetesClientException e) {
            // Deleting a namespace may remove the controller's permissions first. It also deletes everything the
            // restore left.
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN
                    || !isTerminating(client, restore.getMetadata().getNamespace())) {
                throw e;
            }
        }
        Optional<Duration> retry = cleanUpReplay(restore);
        if (retry.isPresent()) {
            return retry;
        }
        Optional<EtcdRestore> live = live(restore).filter(EtcdRestore::isMarkedForDeletion);
        return live.isEmpty() || statuses.setFinalizer(live.get(), false).isPresent()
                ? Optional.empty()
                : Optional.of(BUSY_RETRY);
    }

    private Optional<Duration> cleanUpReplay(EtcdRestore restore) {
        return restore.getStatus() != null
                        && restore.getStatus().replay() != null
                        && SourceRequest.of(restore).needsCleanup()
                ? live(restore).flatMap(jobs::cleanUp)
                : Optional.empty();
    }

    private static boolean isTerminating(KubernetesClient client, String namespace) {
        Namespace found = client.namespaces().withName(namespace).get();
        return found == null || found.getMetadata().getDeletionTimestamp() != null;
    }

    private Optional<Duration> advance(EtcdRestore read) throws InterruptedException {
        if (stateMachine.endIfRevived(read)) {
            return Optional.of(Duration.ZERO);
        }
        Optional<EtcdRestore> held = statuses.setFinalizer(read, true);
        if (held.isEmpty()) {
            return Optional.of(BUSY_RETRY);
        }
        EtcdRestore restore = held.get();
        if (RestoreStatusStore.isTerminal(restore)) {
            return hasUnknownValues(restore)
                    ? Optional.empty()
                    : stateMachine.reconcileEnded(restore).or(() -> cleanUpReplay(restore));
        }
        if (!hasToken(restore)) {
            return preflight
                    .run(restore)
                    .or(() -> Optional.of(Duration.ZERO)
                            .filter(_ -> !restore.getSpec().dryRun()));
        }
        if (isFromLaterRelease(restore)) {
            statuses.reportLaterRelease(restore);
            return Optional.of(UNSUPPORTED_RETRY);
        }
        return stateMachine.advance(restore).or(() -> Optional.of(Duration.ZERO));
    }

    /**
     * Returns whether a later release started the restore with values unknown to this one. Continuing differently could
     * harm the etcd, but a cancel is still honoured.
     */
    private static boolean isFromLaterRelease(EtcdRestore restore) {
        return !restore.getSpec().cancel() && hasUnknownValues(restore);
    }

    private static boolean hasUnknownValues(EtcdRestore restore) {
        boolean hasUnknownRole = Optional.ofNullable(restore.getStatus().preflight()).stream()
                .flatMap(report -> report.roles().stream())
                .anyMatch(one -> one.role() == null);
        return restore.getStatus().phase() == null
                || hasUnknownRole
                || !restore.unknownInSpec().isEmpty();
    }

    /** Reads the restore live, because JOSDK's cache may lag behind this controller's own writes. */
    private Optional<EtcdRestore> live(EtcdRestore cached) {
        return statuses.read(
                        cached.getMetadata().getNamespace(),
                        cached.getMetadata().getName())
                .filter(found ->
                        found.getMetadata().getUid().equals(cached.getMetadata().getUid()));
    }

    private static boolean hasToken(EtcdRestore restore) {
        return restore.getStatus() != null && restore.getStatus().token() != null;
    }
}
