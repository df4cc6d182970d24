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
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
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
    private static final Duration MIN_RETRY = Duration.ofSeconds(15);

    private static final Duration MAX_RETRY = Duration.ofMinutes(1);
    private static final int RETRY_FACTOR = 4;

    /** A missing namespace is likely to be created soon, as in disaster recovery. */
    private static final Duration MIN_RESCAN = Duration.ofMinutes(1);

    /** Such early rescans take at most one sixtieth of the time, however large the bucket is. */
    private static final int RESCAN_FACTOR = 60;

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
            EtcdBackupDestination cached, Context<EtcdBackupDestination> context) {
        UpdateControl<EtcdBackupDestination> nothing = UpdateControl.noUpdate();
        Optional<EtcdBackupDestination> live =
                live(cached).filter(one -> one.getSpec().discovery() != null);
        if (live.isEmpty()) {
            return nothing;
        }
        Discovery settings = Objects.requireNonNull(live.get().getSpec().discovery());
        Duration untilNextScan = untilNextScan(live.get(), DurationText.parse(settings.interval()), clock.instant());
        if (untilNextScan.isPositive()) {
            return nothing.rescheduleAfter(untilNextScan);
        }
        DiscoveryReport report = scanned(live.get());
        LOG.atInfo()
                .addKeyValue("destination", live.get().getMetadata().getName())
                .log("discovery finished: {}", report.message());
        write(live.get(), report);
        return nothing.rescheduleAfter(
                report.lastFailureTime() == null
                        ? delay(report, DurationText.parse(settings.interval()))
                        : afterFailure(report));
    }

    private static Duration afterFailure(DiscoveryReport report) {
        Duration delay = took(report).multipliedBy(RETRY_FACTOR);
        if (delay.compareTo(MIN_RETRY) < 0) {
            return MIN_RETRY;
        }
        return delay.compareTo(MAX_RETRY) < 0 ? delay : MAX_RETRY;
    }

    private static Duration took(DiscoveryReport report) {
        return Duration.ofMillis(
                Optional.ofNullable(report.durationMilliseconds()).orElse(0L));
    }

    /** Returns the delay after a successful scan. */
    static Duration delay(DiscoveryReport report, Duration interval) {
        if (report.elsewhere() == null || report.elsewhere() == 0) {
            return interval;
        }
        Duration listing = took(report).multipliedBy(RESCAN_FACTOR);
        Duration soon = listing.compareTo(MIN_RESCAN) < 0 ? MIN_RESCAN : listing;
        return soon.compareTo(interval) < 0 ? soon : interval;
    }

    private DiscoveryReport scanned(EtcdBackupDestination live) {
        Instant started = clock.instant();
        try (OpenDestination open = destinations.open(live)) {
            return new DiscoveryScan(client, destinations, live, open, clock).run();
        } catch (ProblemException | IOException | RuntimeException e) {
            ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            if (problem.reason() == Reason.INTERNAL) {
                LOG.atError().setCause(e).log("discovery failed unexpectedly");
            }
            return failed(report(live), problem, Duration.between(started, clock.instant()));
        }
    }

    /** Adds the failure to the previous report. */
    private DiscoveryReport failed(Optional<DiscoveryReport> before, ProblemException problem, Duration took) {
        return before.map(DiscoveryReportBuilder::builder)
                .orElseGet(DiscoveryReportBuilder::builder)
                .lastFailureTime(clock.instant().truncatedTo(ChronoUnit.SECONDS))
                .durationMilliseconds(Math.max(0, took.toMillis()))
                .message(StatusText.truncate("scan failed (" + problem.reason() + "): " + problem.userMessage()))
                .build();
    }

    /** Writes the report and keeps the probe's part of the status. */
    private void write(EtcdBackupDestination scanned, DiscoveryReport report) {
        StatusWriter.retrying(client, () -> live(scanned), live -> {
            var status = Optional.ofNullable(live.getStatus())
                    .map(EtcdBackupDestinationStatusBuilder::builder)
                    .orElseGet(EtcdBackupDestinationStatusBuilder::builder);
            live.setStatus(status.discovery(report).build());
            return live;
        });
    }

    /** Returns the time until the next scan; zero if it is due. */
    static Duration untilNextScan(EtcdBackupDestination live, Duration interval, Instant now) {
        Optional<DiscoveryReport> report = report(live);
        Optional<Duration> again = report.filter(
                        run -> live.getMetadata().getGeneration().equals(run.observedGeneration()))
                .filter(run -> run.lastRunTime() != null)
                .map(run -> new RecordedTime(Objects.requireNonNull(run.lastRunTime()))
                        .remaining(delay(run, interval), now));
        Optional<Duration> soon = report.flatMap(run -> Optional.ofNullable(run.lastFailureTime())
                .map(end -> new RecordedTime(end).remaining(afterFailure(run), now)));
        return soon.or(() -> again).orElse(Duration.ZERO);
    }

    private static Optional<DiscoveryReport> report(EtcdBackupDestination destination) {
        return Optional.ofNullable(destination.getStatus()).map(EtcdBackupDestinationStatus::discovery);
    }

    private Optional<EtcdBackupDestination> live(EtcdBackupDestination cached) {
        return Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(cached.getMetadata().getName())
                        .get())
                .filter(found ->
                        cached.getMetadata().getUid().equals(found.getMetadata().getUid()))
                .filter(found -> found.getMetadata().getDeletionTimestamp() == null);
    }
}
