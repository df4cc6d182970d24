package dev.rekindle.testing;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An external command. After its timeout it is killed and the test fails. */
public final class Command {
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    private final List<String> words;
    private final Map<String, String> environment;
    private final Duration deadline;

    private Command(List<String> words, Map<String, String> environment, Duration deadline) {
        this.words = List.copyOf(words);
        this.environment = Map.copyOf(environment);
        this.deadline = deadline;
    }

    /** Creates a command. No shell interprets the arguments. */
    public static Command of(Path program, String... arguments) {
        var words = new ArrayList<String>();
        words.add(program.toString());
        words.addAll(List.of(arguments));
        return new Command(words, Map.of(), DEADLINE);
    }

    /** Returns this JVM's launcher without the C2 compiler, which only slows down short-lived programs. */
    public static Command java() {
        return of(
                Path.of(System.getProperty("java.home"), "bin", "java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    }

    public Command with(List<String> arguments) {
        var all = new ArrayList<>(words);
        all.addAll(arguments);
        return new Command(all, environment, deadline);
    }

    /** Adds an environment variable. Use this for secrets. */
    public Command environment(String name, String value) {
        var all = new HashMap<>(environment);
        all.put(name, value);
        return new Command(words, all, deadline);
    }

    /** Sets the timeout. The default is five minutes. */
    public Command within(Duration limit) {
        return new Command(words, environment, limit);
    }

    /** Prepends a wrapper command, such as a tracer or limiter. */
    public Command under(List<String> wrapper) {
        var all = new ArrayList<>(wrapper);
        all.addAll(words);
        return new Command(all, environment, deadline);
    }

    /** Starts the command. The caller closes the result. */
    public RunningCommand start() {
        return RunningCommand.start(words, environment);
    }

    /** Runs the command and returns its result, whatever the exit code. */
    public CommandResult run() {
        try (RunningCommand running = start()) {
            return running.await(deadline);
        }
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
