package dev.rekindle.bench;

import java.io.IOException;

/** Throttles the loopback interface of the private network namespace that {@code hack/bench} creates. */
final class LoopbackThrottle {
    private LoopbackThrottle() {}

    static void enable(long bytesPerSecond) throws IOException, InterruptedException {
        // The queue holds the windows of all connections, so the link is slow but loses nothing.
        Invocation.of(
                        "tc",
                        "qdisc",
                        "add",
                        "dev",
                        "lo",
                        "root",
                        "tbf",
                        "rate",
                        8 * bytesPerSecond + "bit",
                        "burst",
                        "256kb",
                        "limit",
                        "64mb")
                .run();
    }

    static void disable() throws IOException, InterruptedException {
        Invocation.of("tc", "qdisc", "del", "dev", "lo", "root").run();
    }
}
