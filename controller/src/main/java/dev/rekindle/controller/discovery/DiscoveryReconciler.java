package dev.rekindle.controller.discovery;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.Discovery;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.EtcdBackupDestinationStatusBuilder;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.Recorded;
import dev.rekindle.controller.status.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks through every destination that asks for it, when its spec has changed and at its interval, and says what was found. */
@RecordBuilder.Include(DiscoveryReport.class)
@RecordBuilder.Options(enableWither = false)
public final class DiscoveryReconciler implements Reconciler<EtcdBackupDestination> {
    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryReconciler.class);

    /** A restore may wait for a run that broke off. Where that took its time, as in a large bucket, so does the next: it begins four times as long after it. */
    private static final Duration SOONEST_AFTER_FAILURE = Duration.ofSeconds(15);

    private static final Duration LATEST_AFTER_FAILURE = Duration.ofMinutes(1);
    private static final int SHARE_AFTER_FAILURE = 4;

    /** A namespace that is not there yet, as after the loss of everything, comes soon. */
    private static final Duration WHILE_ELSEWHERE = Duration.ofMinutes(1);

    /** Of a bucket that takes long to list, this part of the time at most is spent on it. */
    private static final int SHARE_ELSEWHERE = 60;

    private static final int TRIES = 5;

    private final KubernetesClient client;
    private final Destinations destinations;
    private final InstantSource clock;

    /** A reconciler that reads and writes by this client, which stays the caller's. */
    public DiscoveryReconciler(KubernetesClient client, Destinations destinations, InstantSource clock) {
        this.client = client;
        this.destinations = destinations;
        this.clock = clock;
    }

    @Override
    public UpdateControl<EtcdBackupDestination> reconcile(
            EtcdBackupDestination seen, Context<EtcdBackupDestination> context) {
        UpdateControl<EtcdBackupDestination> nothing = UpdateControl.noUpdate();
        Optional<EtcdBackupDestination> live =
                live(seen).filter(one -> one.getSpec().discovery() != null);
        if (live.isEmpty()) {
            return nothing;
        }
        Discovery wanted = Objects.requireNonNull(live.get().getSpec().discovery());
        Duration left = left(live.get(), DurationText.parse(wanted.interval()), clock.instant());
        if (left.isPositive()) {
            return nothing.rescheduleAfter(left);
        }
        DiscoveryReport report = looked(live.get());
        LOG.atInfo()
                .addKeyValue("destination", live.get().getMetadata().getName())
                .log("looked through: {}", report.message());
        write(live.get(), report);
        return nothing.rescheduleAfter(
                report.lastFailureTime() == null
                        ? pause(report, DurationText.parse(wanted.interval()))
                        : afterFailure(report));
    }

    private static Duration afterFailure(DiscoveryReport report) {
        Duration pause = took(report).multipliedBy(SHARE_AFTER_FAILURE);
        if (pause.compareTo(SOONEST_AFTER_FAILURE) < 0) {
            return SOONEST_AFTER_FAILURE;
        }
        return pause.compareTo(LATEST_AFTER_FAILURE) < 0 ? pause : LATEST_AFTER_FAILURE;
    }

    private static Duration took(DiscoveryReport report) {
        return Duration.ofMillis(
                Optional.ofNullable(report.durationMilliseconds()).orElse(0L));
    }

    /** How long after a run that came to its end the next is due. */
    static Duration pause(DiscoveryReport report, Duration interval) {
        if (report.elsewhere() == null || report.elsewhere() == 0) {
            return interval;
        }
        Duration listing = took(report).multipliedBy(SHARE_ELSEWHERE);
        Duration soon = listing.compareTo(WHILE_ELSEWHERE) < 0 ? WHILE_ELSEWHERE : listing;
        return soon.compareTo(interval) < 0 ? soon : interval;
    }

    private DiscoveryReport looked(EtcdBackupDestination live) {
        Instant begun = clock.instant();
        try (OpenDestination open = destinations.open(live)) {
            return new DiscoveryRun(client, destinations, live, open, clock).run();
        } catch (ProblemException | IOException | RuntimeException e) {
            ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            if (problem.reason() == Reason.INTERNAL) {
                LOG.atError().setCause(e).log("a destination could not be looked through");
            }
            return brokenOff(report(live), problem, Duration.between(begun, clock.instant()));
        }
    }

    /** What was known stays. */
    private DiscoveryReport brokenOff(Optional<DiscoveryReport> before, ProblemException problem, Duration took) {
        return before.map(DiscoveryReportBuilder::builder)
                .orElseGet(DiscoveryReportBuilder::builder)
                .lastFailureTime(clock.instant().truncatedTo(ChronoUnit.SECONDS))
                .durationMilliseconds(Math.max(0, took.toMillis()))
                .message(Sentences.fitted("broke off (" + problem.reason() + "): " + problem.sentence()))
                .build();
    }

    /** Beside what the trials of the destination say, whoever of the two writes first. */
    private void write(EtcdBackupDestination looked, DiscoveryReport report) {
        for (int i = 1; ; i++) {
            Optional<EtcdBackupDestination> live = live(looked);
            if (live.isEmpty()) {
                return;
            }
            var status = live.map(EtcdBackupDestination::getStatus)
                    .map(EtcdBackupDestinationStatusBuilder::builder)
                    .orElseGet(EtcdBackupDestinationStatusBuilder::builder);
            live.get().setStatus(status.discovery(report).build());
            try {
                client.resource(live.get()).updateStatus();
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || i == TRIES) {
                    throw e;
                }
            }
        }
    }

    /** How long until it is looked through again; nothing, where that is due. */
    static Duration left(EtcdBackupDestination live, Duration interval, Instant now) {
        Optional<DiscoveryReport> report = report(live);
        Optional<Duration> again = report.filter(
                        run -> live.getMetadata().getGeneration().equals(run.observedGeneration()))
                .filter(run -> run.lastRunTime() != null)
                .map(run -> new Recorded(Objects.requireNonNull(run.lastRunTime())).left(pause(run, interval), now));
        Optional<Duration> soon = report.flatMap(run ->
                Optional.ofNullable(run.lastFailureTime()).map(end -> new Recorded(end).left(afterFailure(run), now)));
        return soon.or(() -> again).orElse(Duration.ZERO);
    }

    private static Optional<DiscoveryReport> report(EtcdBackupDestination destination) {
        return Optional.ofNullable(destination.getStatus()).map(EtcdBackupDestinationStatus::discovery);
    }

    private Optional<EtcdBackupDestination> live(EtcdBackupDestination seen) {
        return Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(seen.getMetadata().getName())
                        .get())
                .filter(found ->
                        seen.getMetadata().getUid().equals(found.getMetadata().getUid()))
                .filter(found -> found.getMetadata().getDeletionTimestamp() == null);
    }
}
