package dev.rekindle.testing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A server as a child process with its own {@link ServerHome}. Closing it, or the JVM's exit, kills the process and
 * deletes its files.
 */
public final class ServerProcess implements AutoCloseable {
    private static final Duration START_DEADLINE = Duration.ofMinutes(3);
    private static final Duration KILL_DEADLINE = Duration.ofMinutes(1);
    private static final int LAST_LINES = 30;
    private static final int MAX_LINE_LENGTH = 400;

    private final ServerHome home;
    private final RunningCommand running;
    private final Thread closedWithTheJvm;

    private ServerProcess(ServerHome home, Command command) {
        this.home = home;
        String directory = home.directory().toString();
        // Servers keep settings and certificates in the home directory if they find any there, and logs in the
        // temporary one.
        this.running = command.environment("HOME", directory)
                .environment("TMPDIR", directory)
                .start();
        this.closedWithTheJvm = new Thread(this::end, "end-" + home.name());
        Runtime.getRuntime().addShutdownHook(closedWithTheJvm);
    }

    /**
     * Starts the server and waits until it is ready. Fails if it exits first.
     *
     * @param command {@code HOME} and {@code TMPDIR} are set to the server's directory
     * @param serves the readiness check; must not throw
     */
    public static ServerProcess start(ServerHome home, Command command, BooleanSupplier serves) {
        ServerProcess server = launch(home, command);
        try {
            server.awaitServing(serves);
            return server;
        } catch (AssertionError failure) {
            server.close();
            throw failure;
        }
    }

    /** Starts the server without waiting, for one that depends on another that is still starting. */
    public static ServerProcess launch(ServerHome home, Command command) {
        return new ServerProcess(home, command);
    }

    /** Waits until the server is ready. Fails if it exits first; the caller must still close it. */
    public void awaitServing(BooleanSupplier serves) {
        Await.until(home.name() + " to serve", START_DEADLINE, () -> runs() && serves.getAsBoolean(), this::tail);
    }

    public String log() {
        return running.output();
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(closedWithTheJvm);
        end();
    }

    @Override
    public String toString() {
        return home.toString();
    }

    private boolean runs() {
        if (!running.process().isAlive()) {
            throw new AssertionError(
                    this + " ended with exit code " + running.process().exitValue() + " instead of serving" + tail());
        }
        return true;
    }

    private void end() {
        running.process().destroyForcibly();
        try {
            if (!running.process().waitFor(KILL_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(
                        this + " did not end within " + KILL_DEADLINE.toSeconds() + " s after SIGKILL");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for the end of " + this, e);
        }
        running.close();
        home.close();
    }

    /** Returns the end of the log, to append to a message. */
    public String tail() {
        List<String> lines = log().lines()
                .map(line -> line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "..." : line)
                .toList();
        return "; the last lines of its log:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }
}
