package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Measures the longest put on a cluster of three members while a backup runs. */
record WriteDelayBenchmark(
        BenchmarkRunner runner, Programs programs, Workspace workspace, Optional<Path> before, Path snapshot) {
    private static final List<Integer> MEMBERS = List.of(0, 1, 2);
    private static final Duration PUT_INTERVAL = Duration.ofMillis(20);
    private static final int WARM_UP_PUTS = 200;

    void run(int rounds) throws IOException, InterruptedException {
        for (int member : MEMBERS) {
            Programs.restoreFile(programs.rekindle(), snapshot, data(member))
                    .wrap(identity(member))
                    .run();
        }
        var members = new ArrayList<Process>();
        try {
            for (int member : MEMBERS) {
                members.add(LiveEtcd.command(programs.etcd(), data(member), url(member), peerUrl(member))
                        .wrap(identity(member))
                        .start(workspace.root().resolve("member-" + member + ".log")));
            }
            for (int member : MEMBERS) {
                LiveEtcd.awaitWrite(
                        members.get(member), url(member), workspace.root().resolve("member-" + member + ".log"));
                for (int i = 0; i < WARM_UP_PUTS; i++) {
                    put(member);
                }
            }
            runner.alternate(rounds, turns());
        } finally {
            members.forEach(member -> member.destroyForcibly().onExit().join());
            for (int member : MEMBERS) {
                Invocation.of("rm", "-rf", data(member)).run();
            }
        }
    }

    private BenchmarkRunner.Turn[] turns() {
        var turns = new ArrayList<BenchmarkRunner.Turn>();
        turns.add(() -> measure(
                Step.ETCDCTL_SAVE,
                Invocation.of(
                        programs.etcd().resolve("etcdctl"),
                        "snapshot",
                        "save",
                        "--endpoints",
                        follower(),
                        workspace.copy())));
        turns.add(() -> measure(Step.BACKUP_FILE, backUp(programs.rekindle())));
        turns.add(() ->
                measure(Step.BACKUP_FILE_UNCOMPARED, backUp(programs.rekindle()).wrap(Invocation.of("--no-compare"))));
        before.ifPresent(earlier -> turns.add(() -> measure(Step.BACKUP_FILE_BEFORE, backUp(earlier))));
        return turns.toArray(BenchmarkRunner.Turn[]::new);
    }

    private Invocation backUp(Path program) {
        String endpoints = MEMBERS.stream().map(WriteDelayBenchmark::url).collect(Collectors.joining(","));
        return Invocation.of(
                program,
                "backup",
                "--endpoints",
                endpoints,
                "--to",
                workspace.copy().resolveSibling("").toUri());
    }

    /** Rekindle streams from a follower, so etcdctl does too. */
    private String follower() throws IOException, InterruptedException {
        for (int member : MEMBERS) {
            String status = Invocation.of(
                            programs.etcd().resolve("etcdctl"), "endpoint", "status", "--endpoints", url(member))
                    .run();
            if (!status.contains("true")) {
                return url(member);
            }
        }
        throw new IOException("every member calls itself the leader");
    }

    private void measure(Step step, Invocation command) throws IOException, InterruptedException {
        var ended = new AtomicBoolean();
        try (ExecutorService threads = Executors.newFixedThreadPool(MEMBERS.size())) {
            List<Future<Long>> writers = MEMBERS.stream()
                    .map(member -> threads.submit(() -> longestPut(member, ended)))
                    .toList();
            try {
                runner.measure(step, snapshot, command);
            } finally {
                ended.set(true);
            }
            long longest = 0;
            for (Future<Long> writer : writers) {
                longest = Math.max(longest, writer.get());
            }
            runner.addToLast(Metric.LONGEST_PUT_MILLIS, longest / 1e6);
        } catch (ExecutionException e) {
            throw new IOException("a put failed during " + step.title(), e.getCause());
        }
    }

    /** Returns nanoseconds. A put that etcd lets time out counts with the time that it took. */
    private static long longestPut(int member, AtomicBoolean ended) throws IOException, InterruptedException {
        long longest = 0;
        while (!ended.get()) {
            long start = System.nanoTime();
            put(member);
            long took = System.nanoTime() - start;
            longest = Math.max(longest, took);
            TimeUnit.NANOSECONDS.sleep(PUT_INTERVAL.toNanos() - took);
        }
        return longest;
    }

    private static void put(int member) throws IOException {
        LiveEtcd.put(url(member));
    }

    private static Invocation identity(int member) {
        String cluster = MEMBERS.stream()
                .map(other -> "m" + other + "=" + peerUrl(other))
                .collect(Collectors.joining(","));
        return Invocation.of(
                "--name=m" + member,
                "--initial-cluster=" + cluster,
                "--initial-advertise-peer-urls=" + peerUrl(member));
    }

    private Path data(int member) {
        return workspace.root().resolve("member-" + member);
    }

    private static String url(int member) {
        return "http://127.0.0.1:" + (13379 + 10 * member);
    }

    private static String peerUrl(int member) {
        return "http://127.0.0.1:" + (13380 + 10 * member);
    }
}
