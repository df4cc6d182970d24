package dev.rekindle.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Throttles the loopback interface of a private network namespace to simulate a remote store. Needs root and {@code tc}
 * from iproute2.
 */
final class LoopbackThrottle {
    /** In {@code tc} syntax. */
    static final String SPEED = "1gbit";

    private LoopbackThrottle() {}

    /** Throttles loopback until {@link #disable} is called. */
    static void enable() throws IOException, InterruptedException {
        tc("add", "dev", "lo", "root", "tbf", "rate", SPEED, "burst", "256kb", "latency", "50ms");
    }

    /** Removes the limit. */
    static void disable() throws IOException, InterruptedException {
        tc("del", "dev", "lo", "root");
    }

    private static void tc(String... words) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("tc", "qdisc"));
        command.addAll(List.of(words));
        int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (exit != 0) {
            throw new IOException(String.join(" ", command) + " exited with " + exit);
        }
    }
}
