package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.controller.backup.Runs.Run;
import dev.rekindle.controller.destination.Destinations;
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
 * Reconciles EtcdBackups: decides the next step from the live object and hands attempts to {@link Runs}. It must be
 * registered for all events, because it keeps its finalizer only while needed.
 */
public final class BackupReconciler implements Reconciler<EtcdBackup>, AutoCloseable {
    /** Present while a store may hold objects that only this controller deletes. */
    public static final String FINALIZER = BackupStatuses.FINALIZER;

    private static final Logger LOG = LoggerFactory.getLogger(BackupReconciler.class);

    /** How often a queued backup refreshes its position without an event. */
    private static final Duration QUEUE_LOOK = Duration.ofSeconds(15);

    private static final Duration SOON = Duration.ofSeconds(1);

    private final BackupTools tools;
    private final Deletion deletion;
    private final Runs runs;
    private final Copying copying;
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
        this.tools = BackupTools.of(client, destinations, install, settings, clock);
        this.deletion = new Deletion(tools);
        this.jobs = new BackupJobs(client, install, tools);
        this.runs = new Runs(settings.concurrency(), id -> ended.propagateEvent(id.resource()));
        this.copying = new Copying(tools, id -> ended.propagateEvent(id.resource()));
    }

    @Override
    public List<EventSource<?, EtcdBackup>> prepareEventSources(EventSourceContext<EtcdBackup> context) {
        return List.of(ended);
    }

    @Override
    public UpdateControl<EtcdBackup> reconcile(EtcdBackup seen, Context<EtcdBackup> context) {
        BackupId id = BackupId.of(seen);
        Optional<EtcdBackup> live = tools.statuses().live(id);
        // The cached object may predate the end of the attempt that triggered this call.
        live.ifPresent(listener);
        if (live.isEmpty()) {
            runs.cancel(id, Run.Cancel.DELETED);
            copying.end(seen);
            if (seen.getSpec().execution() == Execution.JOB) {
                jobs.end(seen);
            }
            return UpdateControl.noUpdate();
        }
        if (live.get().getMetadata().getDeletionTimestamp() != null) {
            return again(delete(id, live.get()));
        }
        if (runs.knows(id)) {
            return again(position(id));
        }
        if (Discovered.awaitsStatus(live.get())) {
            return UpdateControl.noUpdate();
        }
        return again(next(id, live.get()));
    }

    private Optional<Duration> next(BackupId id, EtcdBackup live) {
        return switch (tools.nextStep(live)) {
            case NextStep.Nothing() -> {
                Optional<Duration> copies = copying.see(live);
                boolean needed = copies.isPresent() || Deletion.isNeeded(live);
                tools.statuses().hold(live, needed);
                yield copies;
            }
            case NextStep.Attempt() -> attempt(id, live);
            case NextStep.Wait(Duration time) -> Optional.of(time);
            case NextStep.Fail(Reason reason, String message) -> {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .addKeyValue("reason", reason)
                        .log("the backup failed: {}", message);
                tools.statuses()
                        .write(id, now -> isOver(now) ? tools.transitions(now).failed(reason, message) : now);
                yield Optional.of(SOON);
            }
        };
    }

    /** Checks again, since a silent attempt may have sent a heartbeat meanwhile. */
    private boolean isOver(EtcdBackup live) {
        return tools.nextStep(live) instanceof NextStep.Fail;
    }

    private Optional<Duration> attempt(BackupId id, EtcdBackup live) {
        return switch (live.getSpec().execution()) {
            case IN_PROCESS -> {
                runs.submit(live.getSpec().destination().name(), new BackupRun(id, tools));
                yield position(id);
            }
            case JOB -> Optional.of(jobs.see(live));
        };
    }

    /** Reports the queue position while the backup is queued. */
    private Optional<Duration> position(BackupId id) {
        if (runs.position(id).isEmpty()) {
            return Optional.empty();
        }
        tools.statuses()
                .write(
                        id,
                        now -> runs.position(id)
                                .filter(position ->
                                        !position.equals(BackupStatuses.of(now).queuePosition()))
                                .filter(_ -> Attempts.open(now).isEmpty())
                                .map(position -> tools.transitions(now).queued(position))
                                .orElse(now));
        return Optional.of(QUEUE_LOOK);
    }

    private Optional<Duration> delete(BackupId id, EtcdBackup live) {
        if (live.getSpec().execution() == Execution.JOB) {
            jobs.end(live);
            if (isWorkedOn(live)) {
                return Optional.of(SOON);
            }
        }
        if (!live.getMetadata().getFinalizers().contains(BackupStatuses.FINALIZER)) {
            runs.cancel(id, Run.Cancel.DELETED);
            copying.end(live);
            return Optional.empty();
        }
        if (runs.knows(id)) {
            runs.cancel(id, Run.Cancel.DELETED);
            return Optional.of(SOON);
        }
        if (copying.end(live)) {
            return Optional.of(SOON);
        }
        return deletion.lead(live);
    }

    /** Returns whether a Job still sends heartbeats. It notices the deletion by itself. */
    private boolean isWorkedOn(EtcdBackup live) {
        return Attempts.open(live).isPresent() && tools.nextStep(live) instanceof NextStep.Wait;
    }

    private static UpdateControl<EtcdBackup> again(Optional<Duration> after) {
        UpdateControl<EtcdBackup> control = UpdateControl.noUpdate();
        return after.map(control::rescheduleAfter).orElse(control);
    }

    /** Interrupts running attempts and waits up to 15 s for their cleanup. */
    @Override
    public void close() {
        copying.stop();
        runs.close();
        copying.close();
    }
}
