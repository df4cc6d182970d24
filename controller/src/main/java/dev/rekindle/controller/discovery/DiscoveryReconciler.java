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

/** Scans each destination that enables discovery, after a spec change and at its interval, and reports the result. */
@RecordBuilder.Include(DiscoveryReport.class)
@RecordBuilder.Options(enableWither = false)
public final class DiscoveryReconciler implements Reconciler<EtcdBackupDestination> {
    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryReconciler.class);

    /**
     * A restore may be waiting, so a failed scan is retried soon: after four times its duration, within these bounds.
     */
    private static final Duration SOONEST_AFTER_FAILURE = Duration.ofSeconds(15);

    private static final Duration LATEST_AFTER_FAILURE = Duration.ofMinutes(1);
    private static final int SHARE_AFTER_FAILURE = 4;

    /** A missing namespace is likely to be created soon, as in disaster recovery. */
    private static final Duration WHILE_ELSEWHERE = Duration.ofMinutes(1);

    /** Such early rescans take at most one sixtieth of the time, however large the bucket is. */
    private static final int SHARE_ELSEWHERE = 60;

    private static final int TRIES = 5;

    private final KubernetesClient client;
    private final Destinations destinations;
    private final InstantSource clock;

    /** Creates the reconciler. The caller closes the client. */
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
                .log("discovery finished: {}", report.message());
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

    /** Returns the delay after a successful scan. */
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
                LOG.atError().setCause(e).log("discovery failed unexpectedly");
            }
            return brokenOff(report(live), problem, Duration.between(begun, clock.instant()));
        }
    }

    /** Adds the failure to the previous report. */
    private DiscoveryReport brokenOff(Optional<DiscoveryReport> before, ProblemException problem, Duration took) {
        return before.map(DiscoveryReportBuilder::builder)
                .orElseGet(DiscoveryReportBuilder::builder)
                .lastFailureTime(clock.instant().truncatedTo(ChronoUnit.SECONDS))
                .durationMilliseconds(Math.max(0, took.toMillis()))
                .message(Sentences.fitted("scan failed (" + problem.reason() + "): " + problem.sentence()))
                .build();
    }

    /** Writes the report and keeps the probe's part of the status. */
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

    /** Returns the time until the next scan; zero if it is due. */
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
