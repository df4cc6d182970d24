package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Measures the start of the command line and of the init container. */
record StartBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace, UnpackedImage image) {
    /** The server's first handshakes are slow, which must not count against the client. */
    private static final int WARM_UP_RUNS = 3;

    void run(int rounds) throws IOException, InterruptedException {
        Files.createDirectories(ticket());
        Files.writeString(ticket().resolve("size"), Long.toString((64 << 20) + 32));
        Files.writeString(ticket().resolve("sha256"), "0".repeat(64));
        for (int i = 0; i < WARM_UP_RUNS; i++) {
            overTls();
        }
        runner.alternate(
                rounds,
                () -> runner.measure(Step.VERSION, Invocation.of(programs.rekindle(), "--version")),
                () -> runner.record(Step.LOCALIZE_HTTP, overHttp()),
                () -> runner.record(Step.LOCALIZE_TLS, overTls()));
    }

    private double overTls() throws IOException, InterruptedException {
        Files.copy(
                workspace.certificates().resolve("public.crt"),
                ticket().resolve("ca"),
                StandardCopyOption.REPLACE_EXISTING);
        return firstRequest(FirstRequestTimer.tls(workspace.certificates()));
    }

    private double overHttp() throws IOException, InterruptedException {
        Files.deleteIfExists(ticket().resolve("ca"));
        return firstRequest(FirstRequestTimer.http());
    }

    private double firstRequest(FirstRequestTimer server) throws IOException, InterruptedException {
        try (server) {
            Files.writeString(ticket().resolve("url"), server.url());
            Invocation.of("rm", "-rf", image.root().resolve("tmp/data")).run();
            var arguments = Invocation.of(
                    "--token=bench",
                    "--role=Seed",
                    "--ticket-dir=/ticket",
                    "--",
                    "etcd",
                    "--name=default",
                    "--data-dir=/tmp/data",
                    "--initial-cluster=default=http://localhost:2380",
                    "--initial-advertise-peer-urls=http://localhost:2380");
            return server.time(image.entrypoint().wrap(arguments), workspace.log());
        }
    }

    private Path ticket() {
        return image.root().resolve("ticket");
    }
}
