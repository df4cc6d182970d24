package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.repository.manifest.ManifestSigner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Records one etcd in a change log and keeps its window, through every failure, until it is closed. Thread-safe. */
public final class ContinuousBackup implements AutoCloseable {
    /**
     * What to record, and where. The caller closes the log's store afterwards.
     *
     * @param reservedBytes free space that the log never uses, if the store knows its free space
     * @param ownedSince what the store got earlier is somebody else's, and retention leaves it
     */
    public record Config(
            ChangeLog log,
            ObjectEncoding encoding,
            Optional<ManifestSigner> signer,
            Source etcd,
            Duration window,
            long reservedBytes,
            RecorderOptions options,
            Instant ownedSince) {
        /** Owns the whole log. */
        public Config(
                ChangeLog log,
                ObjectEncoding encoding,
                Optional<ManifestSigner> signer,
                Source etcd,
                Duration window,
                long reservedBytes,
                RecorderOptions options) {
            this(log, encoding, signer, etcd, window, reservedBytes, options, Instant.MIN);
        }
    }

    /** Finds etcd. */
    public interface Source {
        /** Returns the current members and credentials. It is called at every connect. */
        Access open() throws IOException;
    }

    /**
     * How to reach the members of one etcd.
     *
     * @param release runs when the connection has ended
     */
    public record Access(List<Endpoint> endpoints, ConnectionOptions options, Runnable release) {}

    /** The program that hosts the recorder. It is called from several threads. */
    public interface Listener {
        /** Asks for a full backup now. The call is repeated, with back-off, until the timeline has one. */
        void baseNeeded(String why);

        /** Reports something for the log. It must not block. */
        void event(String message);

        /** Names a segment of this recorder, before it is stored. It must not block. */
        default void storing(StoredSegment segment) {}
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    private final LogSummary summary = new LogSummary();
    private final RecorderState state;
    private final MemoryShare memory;
    private final LogMaintenance maintenance;
    private final SegmentUploader uploader;
    private final Duration callTimeout;
    private final List<Thread> threads;
    private volatile Optional<String> unstored = Optional.empty();

    private ContinuousBackup(Config config, Listener listener) {
        state = new RecorderState(listener);
        memory = new MemoryShare(2L * config.options().maxMessageBytes());
        maintenance = new LogMaintenance(config, state, summary);
        uploader = new SegmentUploader(config, state, memory, summary, maintenance);
        callTimeout = config.options().callTimeout();
        threads = List.of(
                thread("recorder", new ChangeRecorder(config, state, memory, uploader, maintenance)::run),
                thread("log-uploader", uploader::run),
                thread("log-maintenance", () -> maintenance.run(listener)),
                thread("log-activity", maintenance::recount));
    }

    /** Starts recording, and returns at once. */
    public static ContinuousBackup start(Config config, Listener listener) {
        var backup = new ContinuousBackup(config, listener);
        backup.threads.forEach(Thread::start);
        return backup;
    }

    private Thread thread(String name, Task task) {
        return Thread.ofVirtual()
                .name(name)
                .uncaughtExceptionHandler((_, error) ->
                        state.report(Part.THREAD, "the " + name + " stopped: " + error + "; restart this program"))
                .unstarted(() -> {
                    try {
                        task.run();
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /** Reads the window again and applies retention, in the background. Call it after each full backup. */
    public void backupCompleted() {
        maintenance.backupCompleted();
    }

    /** Returns the state, without I/O. */
    public LogStatus status() {
        return summary.status(state);
    }

    /** Returns what {@link #close} could not store, and why. The listener has got the same message. */
    public Optional<String> unstored() {
        return unstored;
    }

    /** Stores what is pending and stops, in less than two call timeouts. A second call only waits for the first. */
    @Override
    public synchronized void close() {
        if (state.closing) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        state.closing = true;
        state.signal();
        var flush = Countdown.of(callTimeout.plus(callTimeout.dividedBy(2)));
        while (!flush.isOver() && (state.watching || !uploader.isIdle())) {
            try {
                state.await(flush.left(), () -> !state.watching && uploader.isIdle());
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        unstored = uploader.unstored();
        unstored.ifPresent(state::event);
        threads.forEach(Thread::interrupt);
        // The last status says what can be restored, and may stand for a long time.
        Thread lastCheck = thread("log-check", maintenance::checkOnceMore);
        lastCheck.start();
        try {
            var limit = Countdown.of(callTimeout.dividedBy(4));
            lastCheck.join(limit.left());
            for (Thread thread : threads) {
                thread.join(limit.left());
            }
        } catch (InterruptedException _) {
            interrupted = true;
        }
        lastCheck.interrupt();
        uploader.discard();
        memory.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
