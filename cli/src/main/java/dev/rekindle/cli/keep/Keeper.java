package dev.rekindle.cli.keep;

import dev.rekindle.backup.BackupEvent;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.backup.timetable.Timetable;
import dev.rekindle.cli.console.Console;
import dev.rekindle.cli.console.OutputClosedException;
import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.cli.failure.Diagnosis;
import dev.rekindle.cli.store.Place;
import dev.rekindle.cli.store.TakingOptions;
import dev.rekindle.localize.failure.ExitCode;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Takes scheduled backups until its thread is interrupted. The due time is derived from the newest backup in the store,
 * so a restart needs no local state. Failures are logged and retried.
 */
final class Keeper {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** Limits each sleep, because the clock may be adjusted or the machine suspended. */
    private static final Duration LONGEST_NAP = Duration.ofSeconds(30);

    /** The loop's configuration. */
    record Task(
            Source source,
            StoreUrl place,
            TakingOptions taking,
            Timetable timetable,
            Room room,
            Housekeeping housekeeping,
            Optional<MetricsFile> metrics) {}

    private final Task task;
    private final Console console;
    private final InstantSource clock;
    private final KeepLog log;
    private final Instant begun;

    Keeper(Task task, Console console, InstantSource clock) {
        this.task = task;
        this.console = console;
        this.clock = clock;
        this.log = new KeepLog(console, clock);
        this.begun = clock.instant();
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
                awaitTurn(failures == 0);
                take();
                failures = 0;
            } catch (OutputClosedException e) {
                throw e;
            } catch (Exception e) {
                Complaint complaint = Diagnosis.of(e);
                if (complaint.isInterruption() || complaint.exitCode() == ExitCode.USAGE) {
                    throw e;
                }
                Instant again = clock.instant().plus(pause(failures));
                log.failed(complaint, again);
                sleepUntil(again);
                failures++;
            }
        }
    }

    private static Duration pause(int failures) {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(failures, 10));
        return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    }

    /** Waits until the next backup should start. Retries are not staggered again. */
    private void awaitTurn(boolean first) throws Exception {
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
        var rota = new Rota(task.timetable(), task.source().look().turn());
        Instant now = clock.instant();
        // Without any backup, one has been due since startup. Failures do not move that time.
        Instant due = newest.map(entry -> rota.due(entry.time())).orElse(begun.isAfter(now) ? now : begun);
        tellFigures(due, newest);
        return first ? rota.start(due, now) : due;
    }

    /** Returns the newest verified backup, ignoring those that a wrong clock dated in the future. */
    private Optional<CatalogueEntry> newest() throws CommandFailedException, IOException {
        try (ObjectStore store = Place.directory(task.place(), console)) {
            Instant now = clock.instant();
            return new CatalogueReader(store, Optional.empty())
                    .read(ObjectPrefix.ROOT).entries().stream()
                            .filter(entry -> entry.verified() && !entry.time().isAfter(now))
                            .findFirst();
        }
    }

    private void tellFigures(Instant due, Optional<CatalogueEntry> newest) throws IOException {
        if (task.metrics().isPresent()) {
            try {
                task.metrics()
                        .get()
                        .write(due, newest.flatMap(entry -> entry.state().readManifest()));
            } catch (IOException e) {
                log.metricsFailed(Diagnosis.of(e));
            }
        }
    }

    private void take() throws Exception {
        long databaseSize = task.source().look().databaseSize();
        try (ObjectStore store = Place.directory(task.place(), console)) {
            if (!task.room().isFor(databaseSize)) {
                log.tidied(task.housekeeping().run(store));
            }
            if (!task.room().isFor(databaseSize)) {
                throw task.room().shortage(databaseSize).asException();
            }
            Source source = task.source();
            BackupResult result = new BackupPipeline(store, task.taking().signer(), this::hear, clock)
                    .run(task.taking().request(source.endpoints(), source.connection(), clock.instant()));
            log.backedUp(task.place().below("").toString(), result);
            tidyUp(store);
        }
    }

    private void hear(BackupEvent event) {
        if (event instanceof BackupEvent.Retrying(var member, String reason)) {
            console.note("note: " + member.member().label() + ": " + reason + "; trying another member");
        }
    }

    /** Runs retention. A failure here does not fail the backup. */
    private void tidyUp(ObjectStore store) throws IOException {
        try {
            log.tidied(task.housekeeping().run(store));
            task.housekeeping().sweep(store);
        } catch (OutputClosedException e) {
            throw e;
        } catch (IOException e) {
            Complaint complaint = Diagnosis.of(e);
            if (complaint.isInterruption()) {
                throw e;
            }
            log.retentionFailed(complaint);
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
            Thread.sleep(left.compareTo(LONGEST_NAP) < 0 ? left : LONGEST_NAP);
            Instant before = now;
            now = clock.instant();
            if (now.isBefore(before)) {
                return false;
            }
        }
        return true;
    }
}
