package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sees to it that backups that are complete get their copies. They have turns of their own, so that no backup ever waits for one. */
final class Copying implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Copying.class);

    /** It takes as much memory as a backup, and the container's limit (config/manager) has room for this and a spare turn. */
    private static final int AT_ONCE = 1;

    /** How often one that waits for its turn is looked at, where nobody tells of it. */
    private static final Duration QUEUE_LOOK = Duration.ofMinutes(1);

    private static final Duration SOON = Duration.ofSeconds(1);

    private final BackupTools tools;
    private final Runs runs;

    /**
     * Copies with these tools.
     *
     * @param changed hears of every backup that was copied, or was not
     */
    Copying(BackupTools tools, Consumer<BackupId> changed) {
        this.tools = tools;
        this.runs = new Runs(AT_ONCE, changed);
    }

    /** Sees to the copy that comes next. When to look again; empty where nothing is left to do. */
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
                // Either store may be the one that is away.
                String way = Objects.requireNonNull(live.getStatus().object()).destination() + " to " + destination;
                runs.submit(way, new CopyRun(id, destination, tools));
                yield Optional.of(QUEUE_LOOK);
            }
            case CopyStep.GiveUp giveUp -> {
                LOG.atWarn()
                        .addKeyValue("backup", id)
                        .addKeyValue("destination", giveUp.destination())
                        .log("is not copied: its time is up");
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

    /** Ends the work on a backup that goes. Whether somebody may still be at it, here or elsewhere. */
    boolean end(EtcdBackup live) {
        BackupId id = BackupId.of(live);
        runs.cancel(id, Run.Cancel.DELETED);
        return runs.knows(id) || CopyStep.isWorkedOn(live, tools.pace(), tools.now());
    }

    /** Ends everything, and does not wait for it. */
    void stop() {
        runs.stop();
    }

    @Override
    public void close() {
        runs.close();
    }
}
