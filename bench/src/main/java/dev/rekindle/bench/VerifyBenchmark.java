package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Path;

/** Compares status and verify with etcdutl's status, the closest that etcd has. */
record VerifyBenchmark(BenchmarkRunner runner, Programs programs, Path snapshot) {
    void run(int rounds) throws IOException, InterruptedException {
        runner.alternate(
                rounds,
                () -> measure(Step.STATUS, programs.rekindle(), "status"),
                () -> measure(Step.ETCDUTL_STATUS, programs.etcdutl(), "status"),
                () -> measure(Step.VERIFY, programs.rekindle(), "verify"));
    }

    private void measure(Step step, Path program, String command) throws IOException, InterruptedException {
        PageCache.load(snapshot);
        runner.measure(step, snapshot, Invocation.of(program, "snapshot", command, snapshot));
    }
}
