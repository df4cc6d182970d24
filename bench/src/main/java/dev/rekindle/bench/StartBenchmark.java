package dev.rekindle.bench;

import java.io.IOException;

/** Measures the start of the command line and of the init container. */
record StartBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace, InitContainer localize) {
    /** The server's first handshakes are slow, which must not count against the client. */
    private static final int WARM_UP_RUNS = 3;

    private static final long ANNOUNCED_BYTES = (64 << 20) + 32;

    void run(int rounds) throws IOException, InterruptedException {
        for (int i = 0; i < WARM_UP_RUNS; i++) {
            overTls();
        }
        runner.alternate(
                rounds,
                () -> runner.measure(Step.VERSION, Invocation.of(programs.rekindle(), "--version")),
                () -> runner.record(Step.LOCALIZE_HTTP, firstRequest(FirstRequestTimer.http())),
                () -> runner.record(Step.LOCALIZE_TLS, overTls()));
    }

    private double overTls() throws IOException, InterruptedException {
        return firstRequest(FirstRequestTimer.tls(workspace.certificates()));
    }

    private double firstRequest(FirstRequestTimer server) throws IOException, InterruptedException {
        try (server) {
            return server.time(localize.restore(server.url(), ANNOUNCED_BYTES), workspace.log());
        }
    }
}
