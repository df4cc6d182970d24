package dev.rekindle.bench;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.file.FileStoreOptions;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Measures puts with and without the recorder, and what is lost when it is killed together with etcd. */
record RecorderBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace, int seconds) {
    /** Together, 500 puts a second. */
    private static final int WRITERS = 25;

    private static final long PUT_INTERVAL_NANOS = 50_000_000;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private record Put(long revision, long sent, long acknowledged) {}

    void run(int rounds) throws IOException, InterruptedException {
        // Each round is longer, so that the kills fall on different moments between two segments.
        var round = new AtomicInteger();
        runner.alternate(rounds, this::alone, () -> recorded(round.getAndIncrement() * 5.0 / rounds));
    }

    private void alone() throws IOException, InterruptedException {
        try (var _ = LiveEtcd.start(programs.etcd(), workspace.data())) {
            runner.record(Step.PUTS, latency(write(0)));
        }
    }

    private void recorded(double extraSeconds) throws IOException, InterruptedException {
        Path backups = Files.createDirectory(workspace.copy().resolveSibling("backups"));
        List<Put> puts;
        long killed;
        try (LiveEtcd etcd = LiveEtcd.start(programs.etcd(), workspace.data())) {
            Process keep = Invocation.of(
                            programs.rekindle(),
                            "keep",
                            "--endpoints",
                            LiveEtcd.ENDPOINT,
                            "--to",
                            backups.toUri(),
                            "--schedule",
                            "@daily",
                            "--keep-last",
                            2,
                            "--continuous")
                    .start(workspace.log());
            try {
                awaitRecording(keep, backups);
                puts = write(extraSeconds);
                killed = System.nanoTime();
            } finally {
                keep.descendants().forEach(ProcessHandle::destroyForcibly);
                keep.destroyForcibly();
                etcd.process().destroyForcibly();
                keep.waitFor();
            }
        }
        programs.build(backups, workspace.copy()).run();
        try (SnapshotFile restored = SnapshotFile.open(workspace.copy())) {
            long firstLost = puts.stream()
                    .filter(put -> put.revision() > restored.revision())
                    .mapToLong(Put::acknowledged)
                    .min()
                    .orElse(killed);
            var metrics = new EnumMap<>(latency(puts));
            metrics.put(Metric.LOST_SECONDS, (killed - firstLost) / 1e9);
            runner.record(Step.PUTS_RECORDED, metrics);
        }
    }

    private void awaitRecording(Process keep, Path backups) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (FileStore store = FileStore.open(backups, FileStoreOptions.DEFAULTS, InstantSource.system())) {
            while (LogIndex.read(new ChangeLog(store, ObjectPrefix.ROOT))
                    .window()
                    .ranges()
                    .isEmpty()) {
                if (keep.waitFor(Duration.ofMillis(200)) || System.nanoTime() - start > START_TIMEOUT.toNanos()) {
                    throw new IOException("the recorder did not start: " + Files.readString(workspace.log()));
                }
            }
        }
    }

    /** Returns the puts in order. Those before the last {@code seconds} warm up. */
    private List<Put> write(double extraSeconds) throws IOException, InterruptedException {
        var puts = new ConcurrentLinkedQueue<Put>();
        ByteString value = ByteString.copyFrom(new byte[1000]);
        try (EtcdConnection etcd = LiveEtcd.connect();
                ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            etcd.kv().linearizableRevision();
            long start = System.nanoTime();
            long end = start + (long) ((1.5 * seconds + extraSeconds) * 1e9);
            List<Callable<Integer>> writers = IntStream.range(0, WRITERS)
                    .<Callable<Integer>>mapToObj(writer -> () -> {
                        for (long due = start + writer * PUT_INTERVAL_NANOS / WRITERS;
                                due < end;
                                due += PUT_INTERVAL_NANOS) {
                            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                            long sent = System.nanoTime();
                            puts.add(new Put(
                                    etcd.kv().put(ByteString.copyFromUtf8("/bench/" + writer), value),
                                    sent,
                                    System.nanoTime()));
                        }
                        return writer;
                    })
                    .toList();
            for (Future<Integer> writer : threads.invokeAll(writers)) {
                writer.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("a put failed: " + e.getCause(), e);
        }
        return List.copyOf(puts);
    }

    private Map<Metric, Double> latency(List<Put> puts) {
        long from = puts.getLast().sent() - TimeUnit.SECONDS.toNanos(seconds);
        long[] nanos = puts.stream()
                .filter(put -> put.sent() >= from)
                .mapToLong(put -> put.acknowledged() - put.sent())
                .sorted()
                .toArray();
        return Map.of(
                Metric.SECONDS,
                (double) seconds,
                Metric.P99_PUT_MILLIS,
                nanos[nanos.length * 99 / 100] / 1e6,
                Metric.PUTS_PER_SECOND,
                (double) nanos.length / seconds);
    }
}
