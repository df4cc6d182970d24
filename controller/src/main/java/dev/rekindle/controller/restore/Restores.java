package dev.rekindle.controller.restore;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.preflight.LivingEtcd;
import dev.rekindle.controller.restore.preflight.Preflight.Verdict;
import dev.rekindle.controller.restore.run.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.run.MemberEtcd;
import dev.rekindle.controller.restore.run.PodWatches;
import dev.rekindle.controller.restore.run.Restoration;
import dev.rekindle.controller.restore.run.StatusStore;
import dev.rekindle.controller.restore.run.TicketSecret.TicketValues;
import dev.rekindle.controller.restore.run.TrialStep.TrialLimits;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.source.SnapshotSources.IssuedTicket;
import dev.rekindle.controller.restore.target.Targets;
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
public final class Restores implements AutoCloseable {
    private static final int FIRST_RETRY_MILLIS = 1_000;
    private static final double LONGER = 1.5;
    private static final int LONGEST_RETRY_MILLIS = 60_000;
    private static final Duration AT_LEAST_EVERY = Duration.ofMinutes(5);

    private final PodWatches watches;
    private final RestoreReconciler reconciler;

    /**
     * Creates the reconciler. The caller keeps ownership of the client.
     *
     * @param images the init container images for templates and trial pods; empty if none are configured
     */
    public Restores(
            KubernetesClient client,
            Optional<LocalizeImages> images,
            Function<EtcdRestore, Verdict> preflight,
            TicketValues tickets,
            MemberEtcd etcd,
            Clock clock) {
        var podEvents = new SimpleInboundEventSource<EtcdRestore>("pods");
        var statuses = new StatusStore(client);
        this.watches =
                new PodWatches(client, (namespace, name) -> podEvents.propagateEvent(new ResourceID(name, namespace)));
        var stateMachine = new Restoration(
                new Targets(client)::observe, client, images, tickets, etcd, watches, TrialLimits.USUAL, clock);
        this.reconciler =
                new RestoreReconciler(statuses, new FirstLook(preflight, statuses, clock), stateMachine, podEvents);
    }

    /** Returns the reconciler, to be registered with {@link #configure}. */
    public RestoreReconciler reconciler() {
        return reconciler;
    }

    /** Sets the names and unlimited retries, because restores often run while the API server is unhealthy. */
    public static void configure(ControllerConfigurationOverrider<EtcdRestore> overrider) {
        overrider
                .withName("etcdrestore")
                .withFinalizer(RestoreReconciler.FINALIZER)
                .withRetry(new GenericRetry()
                        .withoutMaxAttempts()
                        .setInitialInterval(FIRST_RETRY_MILLIS)
                        .setIntervalMultiplier(LONGER)
                        .setMaxInterval(LONGEST_RETRY_MILLIS))
                .withReconciliationMaxInterval(AT_LEAST_EVERY);
    }

    @Override
    public void close() {
        watches.close();
    }

    /** Issues tickets for a restore's snapshot and adds the target's etcd version, if known. */
    public static final class Tickets implements TicketValues {
        private final SnapshotSources sources;
        private final Restoration.Observation targets;
        private final LivingEtcd living;

        /**
         * Creates the issuer.
         *
         * @param living finds the etcd version if the image does not show it
         */
        public Tickets(SnapshotSources sources, Restoration.Observation targets, LivingEtcd living) {
            this.sources = sources;
            this.targets = targets;
            this.living = living;
        }

        @Override
        public IssuedTicket ticket(EtcdRestore restore, Duration life) throws ProblemException {
            IssuedTicket ticket = sources.ticket(restore, life);
            return living.version(restore, targets.observe(restore))
                    .map(version -> ticket.with(Map.of("target-version", version.toString())))
                    .orElse(ticket);
        }
    }
}
