package dev.rekindle.kubectl.web;

import dev.rekindle.kubectl.terminal.Invocation;
import java.io.IOException;
import java.time.Duration;

/** Serves the web console. {@link ConsoleCommand} loads it as a service, so other commands do not load its classes. */
public interface WebConsole {

    /**
     * Serves pages until the console has been idle for too long.
     *
     * @param port 0 for any free port
     */
    void serve(Invocation invocation, int port, boolean openBrowser, Duration idleTimeout)
            throws IOException, InterruptedException;
}
