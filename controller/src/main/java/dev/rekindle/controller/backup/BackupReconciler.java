package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.backup.BackupExecutor.Task;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.ControlPlaneRestores;
import dev.rekindle.controller.kube.Install;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles EtcdBackups: decides the next step from the live object and hands attempts to {@link BackupExecutor}. It must be
 * registered for all events, because it keeps its finalizer only while needed.
 */
public final class BackupReconciler implements Reconciler<EtcdBackup>, AutoCloseable {
    /** Present while a store may hold objects that only this controller deletes. */
    public static final String FINALIZER = MetadataKeys.BACKUP_FINALIZER;

    private static final Logger LOG = LoggerFactory.getLogger(BackupReconciler.class);

    /** How often a backup at the head of the queue refreshes its position without an event. */
    private static final Duration QUEUE_POLL = Duration.ofSeconds(15);

    private static final Duration SHORT_REQUEUE = Duration.ofSeconds(1);

    private final BackupServices services;
    private final BackupFinalizer finalizer;
    private final BackupExecutor executor;
    private final CopyScheduler copyScheduler;
    private final BackupJobs jobs;
    private final Consumer<EtcdBackup> listener;
    private final SimpleInboundEventSource<EtcdBackup> ended = new SimpleInboundEventSource<>("ended-runs");

    /**
     * Creates the reconciler. The caller closes the client.
     *
     * @param listener receives the live state of every reconciled backup
     */
    public BackupReconciler(
            KubernetesClient client,
            Destinations destinations,
            Install install,
            BackupSettings settings,
            InstantSource clock,
            Consumer<EtcdBackup> listener) {
        this.listener = listener;
        this.services = BackupServices.of(client, destinations, install, settings, clock);
        this.finalizer = new BackupFinalizer(services);
        this.jobs = new BackupJobs(client, install, services);
        this.executor = new BackupExecutor(settings.concurrency(), id -> ended.propagateEvent(id.resource()));
        this.copyScheduler = new CopyScheduler(services, id -> ended.propagateEvent(id.resource()));
    }

    @Override
    public List<EventSource<?, EtcdBackup>> prepareEventSources(EventSourceContext<EtcdBackup> context) {
        return List.of(ended);
    }

    @Override
    public UpdateControl<EtcdBackup> reconcile(EtcdBackup cached, Context<EtcdBackup> context) {
        if (cached.getSpec().source().controlPlane() != null) {
            // Its node takes, copies and deletes it.
            return UpdateControl.noUpdate();
        }
        BackupId id = BackupId.of(cached);
        Optional<EtcdBackup> live = services.statuses().live(id);
        // The cached object may predate the end of the attempt that triggered this call.
        live.ifPresent(listener);
        if (live.isEmpty()) {
            executor.cancel(id, Task.CancelReason.DELETED);
            copyScheduler.cancel(cached);
            if (cached.getSpec().execution() == Execution.JOB) {
                jobs.end(cached);
            }
            return UpdateControl.noUpdate();
        }
        if (services.statuses().isRevived(live.get())) {
            endRevived(id, live.get());
            return requeue(Optional.of(SHORT_REQUEUE));
        }
        if (live.get().getMetadata().getDeletionTimestamp() != null) {
            return requeue(delete(id, live.get()));
        }
        if (executor.contains(id)) {
            return requeue(position(id));
        }
        if (DiscoveryLabels.awaitsStatus(live.get())) {
            return UpdateControl.noUpdate();
        }
        return requeue(next(id, live.get()));
    }

    /** A deletion leaves the stores alone, because the user may have set {@code Retain} after the control plane's backup. */
    private void endRevived(BackupId id, EtcdBackup live) {
        if (live.isMarkedForDeletion()) {
            LOG.atWarn()
                    .addKeyValue("backup", id)
                    .log("the deletion keeps what is stored: {}", ControlPlaneRestores.CAUSE);
            services.statuses().setFinalizer(live, false);
        } else {
            String message =
                    ControlPlaneRestores.CAUSE + ", so it does not run again; create another EtcdBackup if needed";
            services.statuses()
                    .write(
                            id,
                            now -> Boolean.TRUE.equals(BackupStatuses.of(now).terminal())
                                    ? now
                                    : services.transitions(now).failed(Reason.INTERRUPTED, message));
        }
        executor.cancel(id, Task.CancelReason.TAKEN_OVER);
        if (live.getSpec().execution() == Execution.JOB) {
            jobs.end(live);
        }
    }

    private Optional<Duration> next(BackupId id, EtcdBackup live) {
        return switch (services.decide(live)) {
            case BackupDecision.Nothing() -> {
                Optional<Duration> copies = copyScheduler.reconcile(live);
                boolean needed = copies.isPresent() || BackupFinalizer.isNeeded(live);
                services.statuses().setFinalizer(live, needed);
                yield copies;
            }
            case BackupDecision.Attempt() -> attempt(id, live);
            case BackupDecision.Wait(Duration time) -> Optional.of(time);
            case BackupDecision.Fail(Reason reason, String message) -> {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .addKeyValue("reason", reason)
                        .log("the backup failed: {}", message);
                services.statuses()
                        .write(
                                id,
                                now -> mustFail(now) ? services.transitions(now).failed(reason, message) : now);
                yield Optional.of(SHORT_REQUEUE);
            }
        };
    }

    /** Checks again, since a silent attempt may have sent a heartbeat meanwhile. */
    private boolean mustFail(EtcdBackup live) {
        return services.decide(live) instanceof BackupDecision.Fail;
    }

    private Optional<Duration> attempt(BackupId id, EtcdBackup live) {
        return switch (live.getSpec().execution()) {
            case IN_PROCESS -> {
                executor.submit(live.getSpec().destination().name(), new BackupTask(id, services));
                yield position(id);
            }
            case JOB -> Optional.of(jobs.reconcile(live));
        };
    }

    /** Reports the queue position while the backup is queued. */
    private Optional<Duration> position(BackupId id) {
        Optional<Integer> ahead = executor.position(id);
        if (ahead.isEmpty()) {
            return Optional.empty();
        }
        services.statuses()
                .write(
                        id,
                        now -> executor.position(id)
                                .filter(position ->
                                        !position.equals(BackupStatuses.of(now).queuePosition()))
                                .filter(_ -> AttemptHistory.open(now).isEmpty())
                                .map(position -> services.transitions(now).queued(position))
                                .orElse(now));
        // At one interval for all, the writes would grow with the square of the queue's length.
        return Optional.of(QUEUE_POLL.plusSeconds(ahead.get()));
    }

    private Optional<Duration> delete(BackupId id, EtcdBackup live) {
        if (live.getSpec().execution() == Execution.JOB) {
            jobs.end(live);
            if (hasLiveAttempt(live)) {
                return Optional.of(SHORT_REQUEUE);
            }
        }
        if (!live.getMetadata().getFinalizers().contains(MetadataKeys.BACKUP_FINALIZER)) {
            executor.cancel(id, Task.CancelReason.DELETED);
            copyScheduler.cancel(live);
            return Optional.empty();
        }
        if (executor.contains(id)) {
            executor.cancel(id, Task.CancelReason.DELETED);
            return Optional.of(SHORT_REQUEUE);
        }
        if (copyScheduler.cancel(live)) {
            return Optional.of(SHORT_REQUEUE);
        }
        return finalizer.reconcile(live);
    }

    /** Returns whether a Job still sends heartbeats. It notices the deletion by itself. */
    private boolean hasLiveAttempt(EtcdBackup live) {
        return AttemptHistory.open(live).isPresent() && services.decide(live) instanceof BackupDecision.Wait;
    }

    private static UpdateControl<EtcdBackup> requeue(Optional<Duration> after) {
        UpdateControl<EtcdBackup> control = UpdateControl.noUpdate();
        return after.map(control::rescheduleAfter).orElse(control);
    }

    /** Interrupts running attempts and waits up to 15 s for their cleanup. */
    @Override
    public void close() {
        copyScheduler.stop();
        executor.close();
        copyScheduler.close();
    }
}
