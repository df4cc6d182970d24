package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Schedules the copies of completed backups. Copies have their own slots, so no backup waits for one. */
final class Copying implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copying.class);

    /** A copy needs as much memory as a backup. The limit in config/manager allows for this many and a spare slot. */
    private static final int AT_ONCE = 1;

    /** How often a queued copy is reconciled without an event. */
    private static final Duration QUEUE_LOOK = Duration.ofMinutes(1);

    private static final Duration SOON = Duration.ofSeconds(1);

    private final BackupTools tools;
    private final Runs runs;

    /**
     * Creates the scheduler.
     *
     * @param changed called when a copy attempt ends
     */
    Copying(BackupTools tools, Consumer<BackupId> changed) {
        this.tools = tools;
        this.runs = new Runs(AT_ONCE, changed);
    }

    /** Schedules the next copy. Returns the requeue delay, or empty if no work remains. */
    Optional<Duration> see(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        if (runs.knows(id)) {
            return Optional.of(QUEUE_LOOK);
        }
        Instant now = tools.now();
        return switch (CopyStep.of(live, tools.pace(), now)) {
            case CopyStep.Nothing() -> Optional.empty();
            case CopyStep.Wait(Duration time) -> Optional.of(time);
            case CopyStep.Copy(String destination) -> {
                // Either store may be the unavailable one.
                String way = Objects.requireNonNull(live.getStatus().object()).destination() + " to " + destination;
                runs.submit(way, new CopyRun(id, destination, tools));
                yield Optional.of(QUEUE_LOOK);
            }
            case CopyStep.GiveUp giveUp -> {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .addKeyValue("destination", giveUp.destination())
                        .log("giving up on the copy: its deadline has passed");
                tools.statuses().write(id, read -> giveUp(read, giveUp, now));
                yield Optional.of(SOON);
            }
        };
    }

    private EtcdBackup giveUp(EtcdBackup read, CopyStep.GiveUp decided, Instant now) {
        return CopyStep.of(read, tools.pace(), now).equals(decided)
                ? new Copies(read, now).givenUp(decided.destination())
                : read;
    }

    /** Cancels the copies of a deleted backup. Returns whether any controller may still be running one. */
    boolean end(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        runs.cancel(id, Run.Cancel.DELETED);
        return runs.knows(id) || CopyStep.isWorkedOn(live, tools.pace(), tools.now());
    }

    /** Cancels all copies without waiting. */
    void stop() {
        runs.stop();
    }

    @Override
    public void close() {
        runs.close();
    }
}
