package dev.rekindle.controller.destination;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.Recorded;
import dev.rekindle.controller.volume.Keepers;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoreProbe;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes each destination after a spec change and at its interval, and reports the findings. For a volume, it first
 * deploys the volume server.
 */
@RecordBuilder.Include(EtcdBackupDestinationStatus.class)
@RecordBuilder.Options(enableWither = false)
public final class DestinationReconciler implements Reconciler<EtcdBackupDestination> {
    private static final Logger LOG = LoggerFactory.getLogger(DestinationReconciler.class);

    /** No upload outlives the maximum {@code spec.timeout} of a backup, which is one day. */
    private static final Duration LEFT_BEHIND = Duration.ofHours(25);

    private static final Duration SOON = Duration.ofSeconds(1);

    /** The minimum delay between probes of a failing destination. */
    private static final Duration RETRY = Duration.ofSeconds(15);

    private static final Duration KEEPER_STARTS = Duration.ofMinutes(2);
    private static final int KEEPER_LOOKS = 60;
    private static final Duration KEEPER_LOOK = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Destinations destinations;
    private final Keepers keepers;
    private final InstantSource clock;

    /** Creates the reconciler. The caller closes the client. */
    public DestinationReconciler(
            KubernetesClient client, Destinations destinations, Keepers keepers, InstantSource clock) {
        this.client = client;
        this.destinations = destinations;
        this.keepers = keepers;
        this.clock = clock;
    }

    @Override
    public UpdateControl<EtcdBackupDestination> reconcile(
            EtcdBackupDestination seen, Context<EtcdBackupDestination> context) {
        try {
            return look(seen);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return UpdateControl.noUpdate(); // deleted during the probe
            }
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            // Discovery wrote its part of the status first.
            return UpdateControl.<EtcdBackupDestination>noUpdate().rescheduleAfter(SOON);
        }
    }

    private UpdateControl<EtcdBackupDestination> look(EtcdBackupDestination seen) {
        UpdateControl<EtcdBackupDestination> nothing = UpdateControl.noUpdate();
        EtcdBackupDestination live = resource(seen).get();
        if (live == null || live.getMetadata().getDeletionTimestamp() != null) {
            return nothing;
        }
        Optional<ProblemException> notKept = notKept(live);
        if (notKept.isPresent()) {
            write(live, new Trial(live, clock.instant()).notTried(notKept.get()));
            return nothing.rescheduleAfter(keeperPause(live));
        }
        Duration left = left(live, pause(live), clock.instant());
        if (left.isPositive()) {
            return nothing.rescheduleAfter(atMost(live, left));
        }
        var trial = new Trial(live, clock.instant());
        EtcdBackupDestinationStatus status = tried(live, trial);
        LOG.atInfo().addKeyValue("destination", live.getMetadata().getName()).log("probed: {}", status.message());
        write(live, status);
        return nothing.rescheduleAfter(atMost(live, pause(live)));
    }

    /** Returns the probe interval. It is shorter after a recent failure, since a user may be fixing the destination. */
    private Duration pause(EtcdBackupDestination live) {
        Duration interval = DurationText.parse(live.getSpec().probeInterval());
        Duration soon = Optional.ofNullable(live.getStatus()).stream()
                .flatMap(status -> status.conditions().stream())
                .filter(condition ->
                        condition.type().equals(Condition.READY) && condition.status() == ConditionStatus.FALSE)
                .map(failing -> Duration.between(failing.lastTransitionTime(), clock.instant())
                        .dividedBy(2))
                .map(half -> half.compareTo(RETRY) < 0 ? RETRY : half)
                .findFirst()
                .orElse(interval);
        return soon.compareTo(interval) < 0 ? soon : interval;
    }

    /** Caps the delay for volumes, because the volume server's objects are not watched. */
    private static Duration atMost(EtcdBackupDestination live, Duration time) {
        return live.getSpec().pvc() == null || time.compareTo(KEEPER_LOOK) < 0 ? time : KEEPER_LOOK;
    }

    /** Deploys the volume server, if any, and returns why it is not ready. */
    private Optional<ProblemException> notKept(EtcdBackupDestination live) {
        try {
            keepers.ensure(live);
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e);
        } catch (KubernetesClientException e) {
            return Optional.of(Problems.of(e, Reason.DESTINATION_NOT_READY));
        }
    }

    /** Polls quickly at first. A pod that is not ready after minutes needs a user's help. */
    private Duration keeperPause(EtcdBackupDestination live) {
        boolean isNew = live.getStatus().conditions().stream()
                .filter(condition -> condition.type().equals(Condition.READY))
                .anyMatch(ready -> new Recorded(ready.lastTransitionTime())
                        .left(KEEPER_STARTS, clock.instant())
                        .isPositive());
        return isNew ? KEEPER_STARTS.dividedBy(KEEPER_LOOKS) : KEEPER_STARTS.dividedBy(4);
    }

    private void write(EtcdBackupDestination live, EtcdBackupDestinationStatus status) {
        if (!status.equals(live.getStatus())) {
            live.setStatus(status);
            client.resource(live).updateStatus();
        }
    }

    private EtcdBackupDestinationStatus tried(EtcdBackupDestination live, Trial trial) {
        try (OpenDestination open = destinations.open(live)) {
            StoreProbe probe = open.store().probe(ObjectPrefix.ROOT);
            sweep(open);
            return trial.told(probe);
        } catch (ProblemException | ObjectStoreException | RuntimeException e) {
            ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            if (problem.reason() == Reason.INTERNAL) {
                LOG.atError().setCause(e).log("cannot probe the destination");
            }
            return trial.failed(problem);
        }
    }

    /** Deletes the partial uploads of killed controllers, which are invisible but cost money. */
    private static void sweep(OpenDestination open) {
        try {
            int swept = open.store().sweep(ObjectPrefix.ROOT, LEFT_BEHIND);
            if (swept > 0) {
                LOG.atInfo().addKeyValue("destination", open.name()).log("deleted {} stale uploads", swept);
            }
        } catch (ObjectStoreException e) {
            LOG.atWarn().addKeyValue("destination", open.name()).log("cannot delete stale uploads: {}", e.getMessage());
        }
    }

    /** Returns the time until the next probe; zero if it is due. */
    static Duration left(EtcdBackupDestination live, Duration interval, Instant now) {
        return Optional.ofNullable(live.getStatus())
                .filter(status -> live.getMetadata().getGeneration().equals(status.observedGeneration()))
                .flatMap(status -> Optional.ofNullable(status.lastProbeTime()))
                .map(last -> new Recorded(last).left(interval, now))
                .orElse(Duration.ZERO);
    }

    private Resource<EtcdBackupDestination> resource(EtcdBackupDestination seen) {
        return client.resources(EtcdBackupDestination.class)
                .withName(seen.getMetadata().getName());
    }
}
