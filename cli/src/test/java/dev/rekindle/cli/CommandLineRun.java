package dev.rekindle.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.cli.terminal.Streams.Screen;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of running the command line in this JVM. */
public record CommandLineRun(List<String> arguments, int exit, String out, String err) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Runs a command with empty stdin, no environment and no terminal. */
    public static CommandLineRun of(Object... arguments) {
        return with(Map.of(), "", Optional.empty(), arguments);
    }

    /** Runs a command with JSON output. */
    public static CommandLineRun inJson(Object... arguments) {
        return of(
                Stream.concat(Stream.of("-o", "json"), Arrays.stream(arguments)).toArray());
    }

    /** Runs a command with an environment, stdin and a reply to the password prompt. */
    public static CommandLineRun with(
            Map<String, String> environment, String in, Optional<String> typed, Object... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        List<String> words = Arrays.stream(arguments).map(String::valueOf).toList();
        int exit = Rekindle.run(
                words,
                new Streams(
                        new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)),
                        out,
                        err,
                        Screen.PLAIN,
                        environment,
                        _ -> typed));
        return new CommandLineRun(
                words, exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Asserts that the exit code is 0. */
    public CommandLineRun orFail() {
        if (exit != 0) {
            throw new AssertionError(this);
        }
        return this;
    }

    /** Parses stdout as JSON. */
    public JsonNode json() {
        try {
            return JSON.readTree(out);
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON on stdout: " + this, e);
        }
    }

    @Override
    public String toString() {
        return "rekindle " + String.join(" ", arguments) + "\nexit code " + exit + "\nstdout: " + out + "\nstderr: "
                + err;
    }
}
