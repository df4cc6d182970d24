package dev.rekindle.released;

import dev.rekindle.cli.Rekindle;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.testing.CommandResult;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the current CLI in this JVM. */
final class RekindleCommand {
    private RekindleCommand() {}

    /** Runs a command and returns its result, whatever the exit code. */
    static CommandResult run(Object... arguments) {
        return run(Arrays.stream(arguments).map(String::valueOf).toList());
    }

    static CommandResult run(List<String> arguments) {
        return runWith(Map.of(), arguments);
    }

    static CommandResult runWith(Map<String, String> environment, List<String> arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        long begun = System.nanoTime();
        var streams = new Streams(
                InputStream.nullInputStream(), out, err, Streams.Screen.PLAIN, environment, _ -> Optional.empty());
        int exit = Rekindle.run(arguments, streams);
        var command = new ArrayList<>(List.of("rekindle"));
        command.addAll(arguments);
        return new CommandResult(
                command,
                exit,
                out.toString(StandardCharsets.UTF_8),
                err.toString(StandardCharsets.UTF_8),
                Duration.ofNanos(System.nanoTime() - begun));
    }
}
