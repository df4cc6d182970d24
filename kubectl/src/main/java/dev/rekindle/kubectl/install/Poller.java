package dev.rekindle.kubectl.install;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for the cluster, and reports what it waits for. */
record Poller(Console console, Duration timeout) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** What has not happened yet, and the user's next step if it never does. */
    record Pending(String what, String next) {}

    void await(Supplier<Optional<Pending>> check) throws InterruptedException {
        Instant start = Instant.now();
        var reported = new HashSet<String>();
        for (Optional<Pending> pending = check.get(); pending.isPresent(); pending = check.get()) {
            String what = pending.get().what();
            if (Instant.now().isAfter(start.plus(timeout))) {
                throw new PluginException(
                        ExitCode.ENVIRONMENT,
                        "Timeout",
                        "waited " + Text.age(timeout) + " for " + what,
                        pending.get().next());
            }
            if (reported.add(what)) {
                console.progress("waiting for " + what);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
