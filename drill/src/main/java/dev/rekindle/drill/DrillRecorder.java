package dev.rekindle.drill;

import dev.rekindle.backup.recorder.ContinuousBackup;
import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.ListedSegment;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.repository.manifest.ManifestSigner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Records the changes of a temporary etcd, at intervals that keep a drill short. */
public final class DrillRecorder implements AutoCloseable, ContinuousBackup.Listener {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final CountDownLatch watching = new CountDownLatch(1);
    private final ChangeLog log;
    private final ContinuousBackup recorder;
    private volatile String lastEvent = "it reports no cause";

    /** Starts to record. */
    public DrillRecorder(
            ChangeLog log,
            ObjectEncoding encoding,
            Optional<ManifestSigner> signer,
            String endpoint,
            ConnectionOptions connection) {
        this.log = log;
        var access = new ContinuousBackup.Access(
                List.of(Endpoint.parse(endpoint, Endpoint.Scheme.HTTP)), connection, () -> {});
        RecorderOptions options = RecorderOptions.DEFAULTS
                .withMarkInterval(INTERVAL)
                .withSealInterval(INTERVAL)
                .withIdleInterval(INTERVAL);
        this.recorder = ContinuousBackup.start(
                new ContinuousBackup.Config(log, encoding, signer, () -> access, Duration.ofDays(1), 0, options), this);
    }

    /** Takes the full backup once the watch is open. */
    public void takeBase(Callable<?> backup) throws Exception {
        if (!watching.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw stalled();
        }
        backup.call();
        recorder.backupCompleted();
    }

    /** Returns a whole second at which etcd had its present state, once that second is stored. Nobody may write meanwhile. */
    public Instant awaitSecond() throws IOException, InterruptedException {
        Instant second = RestoreWindow.roundUp(awaitMark(Instant.now()).answered());
        TimeMark _ = awaitMark(second);
        return second;
    }

    /** Waits until all writes before a time are stored. */
    public TimeMark awaitMark(Instant after) throws IOException, InterruptedException {
        for (long start = System.nanoTime(); System.nanoTime() - start < TIMEOUT.toNanos(); Thread.sleep(INTERVAL)) {
            List<ListedSegment> stored = log.list();
            if (!stored.isEmpty()) {
                TimeMark mark = log.header(stored.getLast()).header().marks().getLast();
                if (mark.sent().isAfter(after)) {
                    return mark;
                }
            }
        }
        throw stalled();
    }

    private IOException stalled() {
        return new IOException("the recorder made no progress for " + TIMEOUT.toSeconds() + " s: "
                + recorder.status().problem().orElse(lastEvent));
    }

    @Override
    public void baseNeeded(String why) {
        watching.countDown();
    }

    @Override
    public void event(String message) {
        lastEvent = message;
    }

    @Override
    public void close() {
        recorder.close();
    }
}
