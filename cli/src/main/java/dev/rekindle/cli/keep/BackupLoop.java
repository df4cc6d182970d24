package dev.rekindle.cli.keep;

import dev.rekindle.backup.BackupEvent;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.catalogue.Catalogue;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.cli.store.BackupJob;
import dev.rekindle.cli.store.BackupOptionsMixin;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputClosedException;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import dev.rekindle.recovery.failure.ErrorReports;
import dev.rekindle.recovery.lookup.Stores;
import dev.rekindle.timetable.Timetable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Takes scheduled backups until its thread is interrupted. The due time is derived from the newest backup in the store,
 * so a restart needs no local state. Failures are logged and retried.
 */
final class BackupLoop {
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(5);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(10);

    /** Limits each sleep, because the clock may be adjusted or the machine suspended. */
    private static final Duration MAX_SLEEP = Duration.ofSeconds(30);

    /** The loop's configuration. */
    record Task(
            BackupJob job,
            BackupOptionsMixin backupOptions,
            Timetable timetable,
            FreeSpaceCheck freeSpace,
            PruneJob pruneJob,
            Optional<MetricsFile> metrics) {
        KeepSource source() {
            return new KeepSource(job.endpoints(), job.connection());
        }

        StoreUrl url() {
            return job.url();
        }
    }

    private final Task task;
    private final Console console;
    private final InstantSource clock;
    private final KeepLog log;
    private final Instant startedAt;

    BackupLoop(Task task, Console console, InstantSource clock) {
        this.task = task;
        this.console = console;
        this.clock = clock;
        this.log = new KeepLog(console, clock);
        this.startedAt = clock.instant();
    }

    /**
     * Runs until an exception is thrown.
     *
     * @throws Exception if the thread is interrupted, the options are invalid or stdout is closed
     */
    void run() throws Exception {
        int failures = 0;
        while (true) {
            try {
                awaitSlot(failures == 0);
                backUp();
                failures = 0;
            } catch (OutputClosedException e) {
                throw e;
            } catch (Exception e) {
                ErrorReport error = ErrorReports.of(e);
                if (error.isInterruption() || error.exitCode() == ExitCode.USAGE) {
                    throw e;
                }
                Instant retryAt = clock.instant().plus(backoff(failures));
                log.failed(error, retryAt);
                sleepUntil(retryAt);
                failures++;
            }
        }
    }

    private static Duration backoff(int failures) {
        Duration doubled = INITIAL_BACKOFF.multipliedBy(1L << Math.min(failures, 10));
        return doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
    }

    /** Waits until the next backup should start. Retries are not staggered again. */
    private void awaitSlot(boolean first) throws Exception {
        Instant start;
        do {
            start = start(first);
            if (start.isAfter(clock.instant())) {
                log.waiting(start);
            }
        } while (!sleepUntil(start));
    }

    private Instant start(boolean first) throws Exception {
        Optional<CatalogueEntry> newest = newest();
        var schedule =
                new StaggeredSchedule(task.timetable(), task.source().inspect().slot());
        Instant now = clock.instant();
        // Without any backup, one has been due since startup. Failures do not move that time.
        Instant due = newest.map(entry -> schedule.due(entry.time())).orElse(startedAt.isAfter(now) ? now : startedAt);
        writeMetrics(due, newest);
        return first ? schedule.start(due, now) : due;
    }

    /** Returns the newest verified backup, ignoring those that a wrong clock dated in the future. */
    private Optional<CatalogueEntry> newest() throws CommandFailedException, IOException {
        try (ObjectStore store = Stores.openDirectory(task.url(), console)) {
            Instant now = clock.instant();
            Catalogue catalogue = new CatalogueReader(store, Optional.empty()).read(ObjectPrefix.ROOT);
            Optional<CatalogueEntry> newest = catalogue.entries().stream()
                    .filter(entry -> entry.verified() && !entry.time().isAfter(now))
                    .findFirst();
            // Backups go on regardless: one too many does no harm.
            catalogue.entries().stream()
                    .takeWhile(entry -> !newest.equals(Optional.of(entry)))
                    .filter(entry -> entry.checkFailure().isPresent())
                    .findFirst()
                    .ifPresent(entry -> console.note(
                            "note: " + entry.key() + " does not count as the last backup: " + entry.explanation()));
            return newest;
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

    private void backUp() throws Exception {
        long databaseSize = task.source().inspect().databaseSize();
        try (ObjectStore store = Stores.openDirectory(task.url(), console)) {
            if (!task.freeSpace().hasSpaceFor(databaseSize)) {
                log.retentionDone(task.pruneJob().run(store));
            }
            if (!task.freeSpace().hasSpaceFor(databaseSize)) {
                throw task.freeSpace().shortage(databaseSize).asException();
            }

            BackupResult result = new BackupPipeline(store, task.backupOptions().signer(), this::onEvent, clock)
                    .run(task.backupOptions().request(task.job(), clock.instant()));
            log.backedUp(task.url().resolve("").toString(), result);
            prune(store);
        }
    }

    private void onEvent(BackupEvent event) {
        if (event instanceof BackupEvent.Retrying(var member, String reason)) {
            console.note("note: " + member.member().label() + ": " + reason + "; trying another member");
        }
    }

    /** Runs retention. A failure here does not fail the backup. */
    private void prune(ObjectStore store) throws IOException {
        try {
            log.retentionDone(task.pruneJob().run(store));
            task.pruneJob().sweep(store);
        } catch (OutputClosedException e) {
            throw e;
        } catch (IOException e) {
            ErrorReport error = ErrorReports.of(e);
            if (error.isInterruption()) {
                throw e;
            }
            log.retentionFailed(error);
        }
    }

    /**
     * Sleeps until the given time. Returns false if the clock moved backwards, because the time must then be
     * recomputed.
     */
    private boolean sleepUntil(Instant time) throws InterruptedException {
        Instant now = clock.instant();
        while (now.isBefore(time)) {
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

    /**
     * Staggers the members' backups evenly across the schedule's interval, up to one hour. With {@code 17 * * * *}, three
     * members start at :17, :37 and :57.
     */
    record StaggeredSchedule(Timetable timetable, MemberSlot slot) {
        private static final Duration MAX_STAGGER_WINDOW = Duration.ofHours(1);

        /** Spreads out missed backups. After a power failure all members have missed one and are busy starting. */
        private static final Duration CATCH_UP_WINDOW = Duration.ofMinutes(5);

        /** Returns this member's first slot after the newest backup started. It is in the past if a backup was missed. */
        Instant due(Instant newest) {
            // The slot for an earlier scheduled time may still be ahead.
            Instant time = next(newest.minus(MAX_STAGGER_WINDOW));
            while (!slotTime(time).isAfter(newest)) {
                time = next(time);
            }
            return slotTime(time);
        }

        /** Returns the due time, or a staggered catch-up time if it has passed. */
        Instant start(Instant due, Instant now) {
            return due.isAfter(now) ? due : now.plus(slot.offsetIn(CATCH_UP_WINDOW));
        }

        private Instant slotTime(Instant time) {
            Duration interval = Duration.between(time, next(time));
            return time.plus(slot.offsetIn(interval.compareTo(MAX_STAGGER_WINDOW) > 0 ? MAX_STAGGER_WINDOW : interval));
        }

        private Instant next(Instant after) {
            return timetable
                    .next(after)
                    .orElseThrow(() -> new IllegalStateException("a valid schedule always has a next time"));
        }
    }
}
