package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.Execution;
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
 * Leads every EtcdBackup to its end. It never works itself: it decides from the live object what is next, and leaves attempts to {@link Runs}. To be
 * registered so that it hears of every event, since it holds its finalizer only while that is needed.
 */
public final class BackupReconciler implements Reconciler<EtcdBackup>, AutoCloseable {
    /** Held while something may lie in the store that only this controller will remove. */
    public static final String FINALIZER = BackupStatuses.FINALIZER;

    private static final Logger LOG = LoggerFactory.getLogger(BackupReconciler.class);

    /** How often one that waits looks where it stands in the queue, where nobody tells it. */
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
     * A reconciler that reads and writes by this client, which stays the caller's.
     *
     * @param listener hears of every backup that is looked at, as it is then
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
        // Not what was seen, which may be older than the end of the run that this look is about.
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

    /** Not, where an attempt that was silent has been heard of meanwhile. */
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

    /** Says where it stands in the queue, as long as it waits there. */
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

    /** By a Job, which hears of the deletion itself. One that does not, because it is dead, is silent. */
    private boolean isWorkedOn(EtcdBackup live) {
        return Attempts.open(live).isPresent() && tools.nextStep(live) instanceof NextStep.Wait;
    }

    private static UpdateControl<EtcdBackup> again(Optional<Duration> after) {
        UpdateControl<EtcdBackup> control = UpdateControl.noUpdate();
        return after.map(control::rescheduleAfter).orElse(control);
    }

    /** Interrupts the attempts that run, and waits for 15 s at most until nothing half-done of them is left. */
    @Override
    public void close() {
        copying.stop();
        runs.close();
        copying.close();
    }
}
