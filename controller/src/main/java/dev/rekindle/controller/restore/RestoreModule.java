package dev.rekindle.controller.restore;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.common.ticket.TicketFile;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.injection.TicketSecret.TicketProvider;
import dev.rekindle.controller.restore.machine.RestoreStateMachine;
import dev.rekindle.controller.restore.preflight.Preflight.PreflightResult;
import dev.rekindle.controller.restore.preflight.RunningEtcdProbe;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.trial.TrialStep.TrialTimeouts;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Wires up the restore reconciler. Close it after the operator has stopped. */
public final class RestoreModule implements AutoCloseable {
    private static final int FIRST_RETRY_MILLIS = 1_000;
    private static final double RETRY_MULTIPLIER = 1.5;
    private static final int MAX_RETRY_MILLIS = 60_000;
    private static final Duration RESYNC_INTERVAL = Duration.ofMinutes(5);

    private final PodWatches watches;
    private final RestoreReconciler reconciler;

    /**
     * Creates the reconciler. The caller keeps ownership of the client.
     *
     * @param images the init container images for templates and trial pods; empty if none are configured
     */
    public RestoreModule(
            KubernetesClient client,
            Optional<LocalizeImages> images,
            Function<EtcdRestore, PreflightResult> preflight,
            ReplayJobs jobs,
            TicketProvider tickets,
            MemberConnector etcd,
            Clock clock) {
        var podEvents = new SimpleInboundEventSource<EtcdRestore>("pods");
        var statuses = new RestoreStatusStore(client);
        this.watches =
                new PodWatches(client, (namespace, name) -> podEvents.propagateEvent(new ResourceID(name, namespace)));
        var stateMachine = new RestoreStateMachine(
                new Targets(client)::observe, client, images, tickets, etcd, watches, TrialTimeouts.DEFAULT, clock);
        this.reconciler = new RestoreReconciler(
                statuses, new PreflightStep(preflight, jobs, statuses, clock), jobs, stateMachine, podEvents);
    }

    /** Returns the reconciler, to be registered with {@link #configure}. */
    public RestoreReconciler reconciler() {
        return reconciler;
    }

    /** Sets the name and unlimited retries, because restores often run while the API server is unhealthy. */
    public static void configure(ControllerConfigurationOverrider<EtcdRestore> overrider) {
        overrider
                .withName("etcdrestore")
                .withTriggerReconcilerOnAllEvents(true)
                .withRetry(new GenericRetry()
                        .withoutMaxAttempts()
                        .setInitialInterval(FIRST_RETRY_MILLIS)
                        .setIntervalMultiplier(RETRY_MULTIPLIER)
                        .setMaxInterval(MAX_RETRY_MILLIS))
                .withReconciliationMaxInterval(RESYNC_INTERVAL);
    }

    @Override
    public void close() {
        watches.close();
    }

    /** Issues tickets for a restore's snapshot and adds the target's etcd version, if known. */
    public static final class DownloadTickets implements TicketProvider {
        private final SnapshotSources sources;
        private final RestoreStateMachine.TargetObserver targets;
        private final RunningEtcdProbe runningEtcd;

        /**
         * Creates the issuer.
         *
         * @param runningEtcd finds the etcd version if the image does not show it
         */
        public DownloadTickets(
                SnapshotSources sources, RestoreStateMachine.TargetObserver targets, RunningEtcdProbe runningEtcd) {
            this.sources = sources;
            this.targets = targets;
            this.runningEtcd = runningEtcd;
        }

        @Override
        public IssuedTicket ticket(EtcdRestore restore, Duration life) throws ProblemException {
            IssuedTicket ticket = sources.ticket(restore, life);
            return runningEtcd
                    .version(restore, targets.observe(restore))
                    .map(version -> ticket.with(Map.of(TicketFile.TARGET_VERSION.fileName(), version.toString())))
                    .orElse(ticket);
        }
    }
}
