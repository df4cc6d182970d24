package dev.rekindle.cli.keep;

import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputClosedException;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.retention.PruneJob;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.timetable.Timetable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Takes scheduled backups until its thread is interrupted. The due time is derived from the newest backup in the store,
 * so a restart needs no local state. Failures are logged and retried.
 */
final class BackupLoop {
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(5);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(10);

    /** Limits each sleep, because the clock may be adjusted, the machine suspended or the plan changed. */
    private static final Duration MAX_SLEEP = Duration.ofSeconds(1);

    private final KeepTask task;
    private final Console console;
    private final InstantSource clock;
    private final KeepLog log;
    private final Instant startedAt;
    private final AgentLink agent;
    private final KeepRun backup;
    private final KeepRecorder recorder;
    private int reportedUntrusted;
    private Optional<WalReach> wal = Optional.empty();
    private Optional<String> reportedWalGap = Optional.empty();

    /** The options have worked, so a later usage error comes from a file that is being replaced. */
    private boolean hasValidOptions;

    BackupLoop(KeepTask task, Console console, InstantSource clock) throws IOException {
        this.task = task;
        this.console = console;
        this.clock = clock;
        this.log = new KeepLog(console, clock);
        this.startedAt = clock.instant();
        this.agent = new AgentLink(task.agent(), console);
        this.recorder = new KeepRecorder(task, agent, log, console, clock);
        this.backup = new KeepRun(task, agent, recorder, new PruneJob(clock), log, console, clock);
    }

    /**
     * Runs until an exception is thrown.
     *
     * @throws Exception if the thread is interrupted, the options are invalid or stdout is closed
     */
    void run() throws Exception {
        try (recorder) {
            loop();
        } catch (Exception e) {
            Optional<String> unstored = flush();
            if (unstored.isEmpty()
                    || !(e instanceof OutputClosedException
                            || ErrorReports.of(e).isInterruption())) {
                throw e;
            }
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            "ChangesNotStored",
                            unstored.get(),
                            "",
                            "",
                            "fix that and start rekindle keep again; it fetches the changes unless etcd has compacted them")
                    .asException();
        }
    }

    /** Stops the recorder, from any thread. Returns what it could not store. */
    Optional<String> flush() {
        return recorder.flush();
    }

    private void loop() throws Exception {
        int failures = 0;
        while (true) {
            agent.refresh();
            for (KeepPlan.Request request : agent.openRequests()) {
                agent.answer(request, take(request), clock.instant());
            }
            try {
                Optional<String> baseRequest = recorder.follow();
                hasValidOptions |= recorder.isRunning();
                if (takeScheduled(failures == 0, baseRequest)) {
                    hasValidOptions = true;
                    failures = 0;
                }
            } catch (Exception e) {
                ErrorReport error = retryable(e);
                Instant retryAt = clock.instant().plus(backoff(failures++));
                log.failed(error, retryAt);
                agent.failed(error, clock.instant());
                sleepUntil(retryAt);
            }
        }
    }

    /** Takes a requested backup. Returns the last error if every attempt fails. */
    private Optional<ErrorReport> take(KeepPlan.Request request) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                backup.run(Optional.of(request));
                return Optional.empty();
            } catch (Exception e) {
                ErrorReport error = retryable(e);
                if (attempt >= request.maxAttempts()) {
                    return Optional.of(error);
                }
                Instant retryAt = clock.instant().plus(INITIAL_BACKOFF);
                log.failed(error, retryAt);
                Thread.sleep(INITIAL_BACKOFF);
            }
        }
    }

    /** Describes a failure, or throws it if it ends the command. */
    private ErrorReport retryable(Exception e) throws Exception {
        ErrorReport error = ErrorReports.of(e);
        if (e instanceof OutputClosedException
                || error.isInterruption()
                || (error.exitCode() == ExitCode.USAGE && !hasValidOptions)) {
            throw e;
        }
        return error;
    }

    private static Duration backoff(int failures) {
        Duration doubled = INITIAL_BACKOFF.multipliedBy(1L << Math.min(failures, 10));
        return doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
    }

    /** Takes the next backup when it is due, or a base at once. Returns false if its time must be computed again. */
    private boolean takeScheduled(boolean isFirstAttempt, Optional<String> baseRequest) throws Exception {
        Optional<KeepPlan.Schedule> planned = agent.schedule();
        if (planned.filter(KeepPlan.Schedule::suspended).isPresent()) {
            agent.due(Optional.empty());
            if (task.metrics().isPresent()) {
                // Its due time would raise an alert.
                task.metrics().get().delete();
            }
            return sleepUntil(Instant.MAX);
        }
        Optional<CatalogueEntry> newest = newest();
        KeepSource.SourceState etcd = task.source().inspect();
        wal = newest.flatMap(entry -> entry.state().readManifest())
                .flatMap(manifest -> walDirectory().flatMap(path -> WalReach.of(path, manifest, etcd.clusterId())));
        checkWal();
        var schedule = new StaggeredSchedule(
                planned.map(plan -> Timetable.of(plan.cron(), plan.zone())).orElse(task.timetable()), etcd.slot());
        Instant now = clock.instant();
        // Without any backup, one has been due since startup. Failures do not move that time.
        Instant due = newest.map(entry -> schedule.due(entry.time())).orElse(startedAt.isAfter(now) ? now : startedAt);
        writeMetrics(due, newest);
        agent.due(Optional.of(due));

        // A control plane's nodes catch up at once, since the lock keeps them apart.
        Instant start = isFirstAttempt && !task.isControlPlane() ? schedule.start(due, now) : due;
        if (baseRequest.isPresent()) {
            log.baseNeeded(baseRequest.get());
        } else if (start.isAfter(now)) {
            log.waiting(start);
        }
        if (baseRequest.isEmpty() && !sleepUntil(start)) {
            return false;
        }
        Instant begun = clock.instant();
        backup.run(Optional.empty());
        planned.ifPresent(plan ->
                agent.missed(schedule.slotsBetween(due.isAfter(plan.countsFrom()) ? due : plan.countsFrom(), begun)));
        return true;
    }

    /** Returns the newest verified backup, ignoring those that a wrong clock dated in the future. */
    private Optional<CatalogueEntry> newest() throws CommandFailedException, IOException {
        try (ObjectStore store = Stores.openDirectory(task.url(), console)) {
            Instant now = clock.instant();
            Catalogue catalogue = new CatalogueReader(store, task.verifier()).read(ObjectPrefix.ROOT);
            Optional<CatalogueEntry> newest = catalogue.entries().stream()
                    .filter(entry -> entry.verified() && !entry.time().isAfter(now))
                    // The snapshots of an install without the files do not put off the first whole backup.
                    .filter(entry -> task.agent().isEmpty() || entry.hasFiles())
                    .findFirst();
            // Backups go on regardless: one too many does no harm.
            catalogue.entries().stream()
                    .takeWhile(entry -> !newest.equals(Optional.of(entry)))
                    .filter(entry -> entry.checkFailure().isPresent())
                    .findFirst()
                    .ifPresent(entry -> console.note(
                            "note: " + entry.key() + " does not count as the last backup: " + entry.explanation()));
            reportUntrusted(catalogue);
            return newest;
        }
    }

    /** They would otherwise fill the store unnoticed, as after signing was turned on. */
    private void reportUntrusted(Catalogue catalogue) {
        List<CatalogueEntry> untrusted = catalogue.entries().stream()
                .filter(entry -> !entry.signatureCheck().permits())
                .toList();
        if (untrusted.size() > reportedUntrusted) {
            console.note(
                    "warning: backups without a valid signature are neither counted nor deleted (" + untrusted.size()
                            + ", such as " + untrusted.getFirst().key()
                            + "); pass an earlier key with --verify-key, or delete them when they are no longer needed");
        }
        reportedUntrusted = untrusted.size();
    }

    private Optional<Path> walDirectory() {
        try {
            return task.isControlPlane() ? task.job().node().orElseThrow().walDirectory() : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // the next backup reads the same settings, and reports a lasting fault
        }
    }

    /** Reports each gap once. With a recorder, the change log has the writes since the backup. */
    private void checkWal() throws IOException {
        Optional<String> gap = wal.filter(_ -> !recorder.isRunning()).flatMap(WalReach::gap);
        if (!gap.equals(reportedWalGap)) {
            reportedWalGap = gap;
            agent.walGap(gap);
            if (gap.isPresent()) {
                log.walGap(gap.get());
            }
        }
    }

    private void writeMetrics(Instant due, Optional<CatalogueEntry> newest) throws IOException {
        if (task.metrics().isPresent()) {
            try {
                task.metrics()
                        .get()
                        .write(due, newest.flatMap(entry -> entry.state().readManifest()));
            } catch (IOException e) {
                log.metricsFailed(ErrorReports.of(e));
            }
        }
    }

    /**
     * Sleeps until the given time. Returns false if the clock moved backwards or the agent or the recorder asks for something else.
     */
    private boolean sleepUntil(Instant time) throws IOException, InterruptedException {
        Instant now = clock.instant();
        while (now.isBefore(time)) {
            if (agent.refresh() || recorder.isDue()) {
                return false;
            }
            checkWal();
            Duration left = Duration.between(now, time);
            Thread.sleep(left.compareTo(MAX_SLEEP) < 0 ? left : MAX_SLEEP);
            Instant before = now;
            now = clock.instant();
            if (now.isBefore(before)) {
                return false;
            }
        }
        return true;
    }
}
