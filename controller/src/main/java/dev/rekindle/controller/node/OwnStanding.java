package dev.rekindle.controller.node;

import dev.rekindle.api.schedule.Continuous;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.api.schedule.NodeStanding;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes a node's entry in the schedule's status.
 *
 * @param agents the number of nodes that run one
 * @param activeSince when the pod started, or the node's times changed after that
 */
@RecordBuilder.Include(NodeStanding.class)
@RecordBuilder.Options(enableWither = false)
record OwnStanding(
        NodeDisk disk,
        List<CopyState> copies,
        Function<CatalogueEntry, String> names,
        Optional<Duration> logWindow,
        int agents,
        Instant activeSince,
        Instant now) {
    /** An unchanged entry is written this often, to show that the node is alive. */
    static final Duration REPORT_INTERVAL = Duration.ofSeconds(50);

    private static final int MAX_GAPS = 8;
    private static final Duration OVERDUE_TIMEOUT = Duration.ofMinutes(2);

    /** Returns {@code before} if nothing needs to be written. A new entry still has its activity. */
    NodeStanding after(NodeStanding before, EtcdBackupScheduleSpec spec) {
        KeepReport report = disk.report();
        Optional<CatalogueEntry> newest = disk.backups().stream()
                .filter(entry -> entry.verified() && !entry.time().isAfter(now))
                .findFirst();
        Optional<KeepReport.FailedRun> failed = report.failedRuns().stream().findFirst();
        Optional<String> problem = failed.filter(run ->
                        newest.filter(entry -> entry.time().isAfter(run.time())).isEmpty())
                .map(KeepReport.FailedRun::message)
                .or(this::overdue)
                .filter(_ -> !spec.suspend());
        var standing = NodeStandingBuilder.builder(before)
                .nextScheduleTime(report.due().map(OwnStanding::seconds).orElse(null))
                .lastSuccess(newest.map(entry -> new ScheduledRun(
                                names.apply(entry), seconds(entry.time()), NodeDisk.finished(entry), null, null))
                        .orElse(null))
                .lastFailure(failed.map(this::run).orElse(null))
                .completed(disk.backups().size())
                .failures(report.failures())
                .drills(NodeDrillReports.of(disk.drills()).orElse(null))
                .missedRuns(report.missedRuns())
                .walGap(report.walGap().orElse(null))
                .gaps(newest.map(NodeDisk::manifest).map(this::gaps).orElse(List.of()))
                .copies(copies.stream()
                        .map(state -> state.standing(disk.backups(), before.copies()))
                        .toList())
                .problem(problem.map(StatusText::truncate).orElse(null));
        String window = Optional.ofNullable(spec.continuous())
                .map(Continuous::window)
                .or(() -> Optional.ofNullable(before.continuous()).map(ContinuousReport::window))
                .orElseGet(() -> logWindow.orElse(Duration.ZERO).toMinutes() + "m");
        ContinuousReport continuous = NodeRecording.of(report, window, now).orElse(null);
        boolean isRecent = before.reportTime() != null
                && Duration.between(before.reportTime(), now).abs().compareTo(REPORT_INTERVAL) < 0;
        return isRecent
                        && standing.build().equals(before)
                        && NodeRecording.state(continuous).equals(NodeRecording.state(before.continuous()))
                ? before
                : standing.reportTime(seconds(now))
                        .freeBytes(disk.freeBytes())
                        .continuous(continuous)
                        .build();
    }

    private List<String> gaps(Manifest manifest) {
        List<String> gaps = new ArrayList<>(
                manifest.controlPlane().flatMap(ControlPlane::gaps).orElse(List.of()));
        int members = manifest.snapshot().members().size();
        if (members > agents
                && manifest.controlPlane()
                        .filter(plane -> plane.distribution().equals("kubeadm"))
                        .isPresent()) {
            gaps.add("etcd has " + members + " members, but backups are taken on only " + agents
                    + " of their Nodes; on one that lacks its role, run: kubeadm init phase mark-control-plane");
        }
        return gaps.stream().limit(MAX_GAPS).map(StatusText::truncate).toList();
    }

    private ScheduledRun run(KeepReport.FailedRun run) {
        return new ScheduledRun(
                disk.nameOf(run),
                seconds(run.due()),
                seconds(run.time()),
                NodeDisk.problem(run).reason().toString(),
                StatusText.truncate(run.message()));
    }

    /** Detects a {@code keep} that does not run, or cannot report because the disk is full. */
    private Optional<String> overdue() {
        Instant due = disk.report().due().orElse(activeSince);
        Instant latest = Collections.max(
                List.of(due, activeSince, disk.report().runningUntil().orElse(due)));
        return latest.plus(OVERDUE_TIMEOUT).isBefore(now)
                ? Optional.of("a backup has been due since " + seconds(due)
                        + "; check the node's disk, and the log of its container keep in "
                        + ControlPlaneNames.NAMESPACE)
                : Optional.empty();
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
