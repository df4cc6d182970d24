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

/** Tries every destination when its spec has changed and at its interval, and says what was found. Those on volumes have a keeper first. */
@RecordBuilder.Include(EtcdBackupDestinationStatus.class)
@RecordBuilder.Options(enableWither = false)
public final class DestinationReconciler implements Reconciler<EtcdBackupDestination> {
    private static final Logger LOG = LoggerFactory.getLogger(DestinationReconciler.class);

    /** No upload lives longer than the longest {@code spec.timeout} of a backup, which is a day. */
    private static final Duration LEFT_BEHIND = Duration.ofHours(25);

    private static final Duration SOON = Duration.ofSeconds(1);

    /** Between the first tries of one that fails. */
    private static final Duration RETRY = Duration.ofSeconds(15);

    private static final Duration KEEPER_STARTS = Duration.ofMinutes(2);
    private static final int KEEPER_LOOKS = 60;
    private static final Duration KEEPER_LOOK = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Destinations destinations;
    private final Keepers keepers;
    private final InstantSource clock;

    /** A reconciler that reads and writes by this client, which stays the caller's. */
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
                return UpdateControl.noUpdate(); // deleted while it was tried
            }
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            // Whoever looks through the destination has written its part of the status first.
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
        LOG.atInfo().addKeyValue("destination", live.getMetadata().getName()).log("tried: {}", status.message());
        write(live, status);
        return nothing.rescheduleAfter(atMost(live, pause(live)));
    }

    /** One that fails is tried again soon, since somebody may be mending it; the longer it fails, the more rarely. */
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

    /** Nobody tells when somebody has taken a part of a keeper away. */
    private static Duration atMost(EtcdBackupDestination live, Duration time) {
        return live.getSpec().pvc() == null || time.compareTo(KEEPER_LOOK) < 0 ? time : KEEPER_LOOK;
    }

    /** Why its volume is not served yet; empty where it is, or is no volume. */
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

    /** A pod is there within seconds; what has not come after minutes waits for a person. */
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
                LOG.atError().setCause(e).log("a destination could not be tried");
            }
            return trial.failed(problem);
        }
    }

    /** Parts of uploads whose controller was killed cost money and are seen by nobody. */
    private static void sweep(OpenDestination open) {
        try {
            int swept = open.store().sweep(ObjectPrefix.ROOT, LEFT_BEHIND);
            if (swept > 0) {
                LOG.atInfo().addKeyValue("destination", open.name()).log("removed what {} uploads had left", swept);
            }
        } catch (ObjectStoreException e) {
            LOG.atWarn()
                    .addKeyValue("destination", open.name())
                    .log("what uploads have left cannot be removed: {}", e.getMessage());
        }
    }

    /** How long until it is tried again; nothing, where that is due. */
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
