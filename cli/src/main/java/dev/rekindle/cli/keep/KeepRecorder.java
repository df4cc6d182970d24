package dev.rekindle.cli.keep;

import dev.rekindle.backup.recorder.ContinuousBackup;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the continuous backup that the flags or the agent ask for. It reports on a thread of its own, since a backup can take long. */
final class KeepRecorder implements ContinuousBackup.Listener, AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(15);
    private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(10);
    private static final long MIN_BACKUP_ROOM = 16L << 20;

    private record Settings(Duration window, long reservedBytes) {}

    private record Running(
            Settings settings, ObjectStore store, ContinuousBackup backup, Thread reporter, CountDownLatch stop) {}

    private final KeepTask task;
    private final AgentLink agent;
    private final KeepLog log;
    private final Console console;
    private final InstantSource clock;
    private final BlockingQueue<String> baseRequest = new ArrayBlockingQueue<>(1);
    private volatile CountDownLatch watching = new CountDownLatch(1);
    private volatile Optional<ContinuousBackup> latest = Optional.empty();
    private @Nullable Running running;
    private List<String> keys = List.of();
    private long backupRoom = MIN_BACKUP_ROOM;

    KeepRecorder(KeepTask task, AgentLink agent, KeepLog log, Console console, InstantSource clock) {
        this.task = task;
        this.agent = agent;
        this.log = log;
        this.console = console;
        this.clock = clock;
    }

    /** Starts or stops the recorder as it is wanted now. Returns why it needs a full backup; it asks again if that fails. */
    Optional<String> follow() throws CommandFailedException, IOException, InterruptedException {
        Optional<Settings> wanted = (agent.schedule().isPresent()
                        ? agent.plan().continuousWindow()
                        : task.window().filter(_ -> task.continuous()))
                .map(window -> new Settings(window, reservedBytes()));
        boolean hasNewKeys = hasNewKeys();
        if (hasNewKeys || !wanted.equals(Optional.ofNullable(running).map(Running::settings))) {
            close();
            if (wanted.isPresent()) {
                start(wanted.get());
                if (hasNewKeys) {
                    // Whoever has only the new keys cannot use an earlier base.
                    baseNeeded("a key has changed");
                }
            } else {
                latest = Optional.empty();
                writeMetrics(Optional.empty());
            }
        }
        return Optional.ofNullable(baseRequest.poll());
    }

    /** Returns whether {@link #follow} has work to do. */
    boolean isDue() {
        return !baseRequest.isEmpty() || hasNewKeys();
    }

    boolean isRunning() {
        return running != null;
    }

    private boolean hasNewKeys() {
        try {
            if (running == null || task.keyDigests().equals(keys)) {
                return false;
            }
            var _ = task.verifier();
            var _ = task.backupOptions().request(task.job(), clock.instant());
            return true;
        } catch (IOException | CommandFailedException _) {
            // A file may be half written. The recorder keeps its keys, and the next backup reports a lasting fault.
            return false;
        }
    }

    /** Tells the recorder. Without one, deletes the changes that have left the window. */
    void backupCompleted(ObjectStore store) throws IOException {
        baseRequest.clear();
        Optional<Duration> window = agent.plan().logWindow().or(task::window);
        if (running != null) {
            running.backup().backupCompleted();
        } else if (window.isPresent()) {
            var changes = new ChangeLog(store, ObjectPrefix.ROOT, task.verifier(), List.of());
            LogRetention.plan(LogIndex.read(changes), clock.instant(), window.get())
                    .applyAsAllowed(changes)
                    .denied()
                    .ifPresent(denied -> event("old changes stay: " + denied.getMessage()));
            agent.continuous(
                    Optional.of(LogIndex.read(changes).window())
                            .filter(left -> left.segments() > 0)
                            .map(KeepRecorder::stopped),
                    clock.instant());
        }
    }

    /** The log leaves room for etcd, and for the next backup, without which it could never shrink. */
    private long reservedBytes() {
        if (task.url().scheme() != StoreUrl.Scheme.FILE) {
            return 0;
        }
        try {
            // Grows in steps, because each change restarts the recorder.
            long size = task.source().inspect().databaseSize();
            backupRoom = size + size / 2 > backupRoom ? 2 * size : backupRoom;
        } catch (EtcdException _) {
            // The backups report this, and the recorder waits for etcd.
        }
        return backupRoom
                + (task.freeSpace().equals(FreeSpaceCheck.DISABLED)
                        ? Math.min(
                                KeepCommand.NODE_MIN_FREE,
                                Path.of(task.url().path()).toFile().getTotalSpace() / 10)
                        : task.freeSpace().minimum());
    }

    private void start(Settings settings) throws CommandFailedException, IOException, InterruptedException {
        keys = task.keyDigests();
        ObjectEncoding encoding = task.backupOptions()
                .request(task.job(), clock.instant())
                .options()
                .encoding();
        Optional<ManifestSigner> signer = task.backupOptions().signer();
        Optional<ManifestVerifier> verifier = task.verifier();
        ObjectStore store = Stores.openDirectory(task.url(), console);
        watching = new CountDownLatch(1);
        ContinuousBackup backup = ContinuousBackup.start(
                new ContinuousBackup.Config(
                        new ChangeLog(store, ObjectPrefix.ROOT, verifier, List.of()),
                        encoding,
                        signer,
                        () -> new ContinuousBackup.Access(
                                task.job().endpoints(), task.job().connection(), () -> {}),
                        settings.window(),
                        settings.reservedBytes(),
                        RecorderOptions.DEFAULTS),
                this);
        latest = Optional.of(backup);
        var stop = new CountDownLatch(1);
        running = new Running(settings, store, backup, Thread.ofVirtual().start(() -> reportUntil(stop, backup)), stop);
        // A backup from before the watch is no base, so a second one would follow it.
        var _ = watching.await(WATCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void reportUntil(CountDownLatch stop, ContinuousBackup backup) {
        boolean wasRecording = false;
        long due = System.nanoTime();
        try {
            while (!stop.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                LogStatus status = backup.status();
                boolean hasChanged = status.recording() != wasRecording;
                wasRecording = status.recording();
                if (hasChanged || System.nanoTime() - due >= 0) {
                    due = System.nanoTime() + REPORT_INTERVAL.toNanos();
                    report(status);
                }
                if (hasChanged) {
                    watching.countDown();
                    log.recording(status);
                }
            }
        } catch (InterruptedException | IOException _) {
            // The command is ending.
        }
    }

    private void report(LogStatus status) {
        agent.continuous(Optional.of(status), clock.instant());
        writeMetrics(Optional.of(status));
    }

    private void writeMetrics(Optional<LogStatus> status) {
        try {
            if (task.metrics().isPresent()) {
                task.metrics().get().writeLog(status, clock.instant());
            }
        } catch (IOException _) {
            // The backups write the same file, and log the error.
        }
    }

    private static LogStatus stopped(RestoreWindow window) {
        return new LogStatus(
                false,
                Optional.of("the recorder is stopped"),
                Optional.empty(),
                window,
                OptionalLong.empty(),
                List.of());
    }

    @Override
    public void baseNeeded(String why) {
        var _ = baseRequest.offer(why);
        watching.countDown();
    }

    @Override
    public void event(String message) {
        try {
            if (latest.flatMap(ContinuousBackup::unstored).equals(Optional.of(message))) {
                log.notStored(message);
            } else {
                log.continuous(message);
            }
        } catch (IOException _) {
            // A closed stdout ends the command at the next backup.
        }
    }

    /** Stops the recording, from any thread. Returns what it could not store. */
    Optional<String> flush() {
        Optional<ContinuousBackup> backup = latest;
        backup.ifPresent(ContinuousBackup::close);
        return backup.flatMap(ContinuousBackup::unstored);
    }

    /** Stores the pending changes, also if a signal has interrupted this thread. */
    @Override
    public void close() {
        if (running == null) {
            return;
        }
        Running last = running;
        running = null;
        boolean wasInterrupted = Thread.interrupted();
        try (var _ = last.store()) {
            last.stop().countDown();
            last.backup().close();
            last.reporter().join();
            RestoreWindow window = last.backup().status().window();
            report(stopped(window));
            event("stopped"
                    + window.last()
                            .map(range -> "; restorable to " + range.to() + ", revision " + range.lastRevision())
                            .orElse(""));
        } catch (InterruptedException _) {
            wasInterrupted = true;
        }
        baseRequest.clear();
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
