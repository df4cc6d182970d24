package dev.rekindle.controller.destination;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.volume.VolumeServers;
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
    private static final Duration STALE_UPLOAD_AGE = Duration.ofHours(25);

    private static final Duration CONFLICT_RETRY = Duration.ofSeconds(1);

    /** The minimum delay between probes of a failing destination. */
    private static final Duration MIN_RETRY = Duration.ofSeconds(15);

    private static final Duration VOLUME_STARTUP_PERIOD = Duration.ofMinutes(2);
    private static final int VOLUME_STARTUP_POLLS = 60;
    private static final Duration VOLUME_RESYNC = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Destinations destinations;
    private final VolumeServers volumeServers;
    private final InstantSource clock;

    /** Creates the reconciler. The caller closes the client. */
    public DestinationReconciler(
            KubernetesClient client, Destinations destinations, VolumeServers volumeServers, InstantSource clock) {
        this.client = client;
        this.destinations = destinations;
        this.volumeServers = volumeServers;
        this.clock = clock;
    }

    @Override
    public UpdateControl<EtcdBackupDestination> reconcile(
            EtcdBackupDestination cached, Context<EtcdBackupDestination> context) {
        try {
            return reconcileLive(cached);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return UpdateControl.noUpdate(); // deleted during the probe
            }
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            // Discovery wrote its part of the status first.
            return UpdateControl.<EtcdBackupDestination>noUpdate().rescheduleAfter(CONFLICT_RETRY);
        }
    }

    private UpdateControl<EtcdBackupDestination> reconcileLive(EtcdBackupDestination cached) {
        UpdateControl<EtcdBackupDestination> nothing = UpdateControl.noUpdate();
        EtcdBackupDestination live = resource(cached).get();
        if (live == null || live.getMetadata().getDeletionTimestamp() != null) {
            return nothing;
        }
        Optional<ProblemException> volumeServerProblem = volumeServerProblem(live);
        if (volumeServerProblem.isPresent()) {
            StatusWriter.once(
                    client,
                    live,
                    new DestinationStatusTransitions(live, clock.instant()).notProbed(volumeServerProblem.get()));
            return nothing.rescheduleAfter(volumePollInterval(live));
        }
        Duration untilNextProbe = untilNextProbe(live, probeInterval(live), clock.instant());
        if (untilNextProbe.isPositive()) {
            return nothing.rescheduleAfter(capForVolume(live, untilNextProbe));
        }
        var transitions = new DestinationStatusTransitions(live, clock.instant());
        EtcdBackupDestinationStatus status = runProbe(live, transitions);
        LOG.atInfo().addKeyValue("destination", live.getMetadata().getName()).log("probed: {}", status.message());
        StatusWriter.once(client, live, status);
        return nothing.rescheduleAfter(capForVolume(live, probeInterval(live)));
    }

    /** Returns the probe interval. It is shorter after a recent failure, since a user may be fixing the destination. */
    private Duration probeInterval(EtcdBackupDestination live) {
        Duration interval = DurationText.parse(live.getSpec().probeInterval());
        Duration soon = Optional.ofNullable(live.getStatus()).stream()
                .flatMap(status -> status.conditions().stream())
                .filter(condition ->
                        condition.type().equals(Condition.READY) && condition.status() == ConditionStatus.FALSE)
                .map(failing -> Duration.between(failing.lastTransitionTime(), clock.instant())
                        .dividedBy(2))
                .map(half -> half.compareTo(MIN_RETRY) < 0 ? MIN_RETRY : half)
                .findFirst()
                .orElse(interval);
        return soon.compareTo(interval) < 0 ? soon : interval;
    }

    /** Caps the delay for volumes, because the volume server's objects are not watched. */
    private static Duration capForVolume(EtcdBackupDestination live, Duration time) {
        return live.getSpec().pvc() == null || time.compareTo(VOLUME_RESYNC) < 0 ? time : VOLUME_RESYNC;
    }

    /** Deploys the volume server, if any, and returns why it is not ready. */
    private Optional<ProblemException> volumeServerProblem(EtcdBackupDestination live) {
        try {
            volumeServers.ensure(live);
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e);
        } catch (KubernetesClientException e) {
            return Optional.of(Problems.of(e, Reason.DESTINATION_NOT_READY));
        }
    }

    /** Polls quickly at first. A pod that is not ready after minutes needs a user's help. */
    private Duration volumePollInterval(EtcdBackupDestination live) {
        boolean isNew = live.getStatus().conditions().stream()
                .filter(condition -> condition.type().equals(Condition.READY))
                .anyMatch(ready -> new RecordedTime(ready.lastTransitionTime())
                        .remaining(VOLUME_STARTUP_PERIOD, clock.instant())
                        .isPositive());
        return isNew ? VOLUME_STARTUP_PERIOD.dividedBy(VOLUME_STARTUP_POLLS) : VOLUME_STARTUP_PERIOD.dividedBy(4);
    }

    private EtcdBackupDestinationStatus runProbe(EtcdBackupDestination live, DestinationStatusTransitions transitions) {
        try (OpenDestination open = destinations.open(live)) {
            StoreProbe probe = open.store().probe(ObjectPrefix.ROOT);
            deleteStaleUploads(open);
            return transitions.fromProbe(probe);
        } catch (ProblemException | ObjectStoreException | RuntimeException e) {
            ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            if (problem.reason() == Reason.INTERNAL) {
                LOG.atError().setCause(e).log("cannot probe the destination");
            }
            return transitions.failed(problem);
        }
    }

    /** Deletes the partial uploads of killed controllers, which are invisible but cost money. */
    private static void deleteStaleUploads(OpenDestination open) {
        try {
            int swept = open.store().sweep(ObjectPrefix.ROOT, STALE_UPLOAD_AGE);
            if (swept > 0) {
                LOG.atInfo().addKeyValue("destination", open.name()).log("deleted {} stale uploads", swept);
            }
        } catch (ObjectStoreException e) {
            LOG.atWarn().addKeyValue("destination", open.name()).log("cannot delete stale uploads: {}", e.getMessage());
        }
    }

    /** Returns the time until the next probe; zero if it is due. */
    static Duration untilNextProbe(EtcdBackupDestination live, Duration interval, Instant now) {
        return Optional.ofNullable(live.getStatus())
                .filter(status -> live.getMetadata().getGeneration().equals(status.observedGeneration()))
                .flatMap(status -> Optional.ofNullable(status.lastProbeTime()))
                .map(last -> new RecordedTime(last).remaining(interval, now))
                .orElse(Duration.ZERO);
    }

    private Resource<EtcdBackupDestination> resource(EtcdBackupDestination cached) {
        return client.resources(EtcdBackupDestination.class)
                .withName(cached.getMetadata().getName());
    }
}
