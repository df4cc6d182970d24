package dev.rekindle.testing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;

/**
 * The result of a command.
 *
 * @param command the program and its arguments; secrets are passed in the environment instead
 * @param took wall time
 */
public record CommandResult(List<String> command, int exit, String out, String err, Duration took) {
    public CommandResult {
        command = List.copyOf(command);
    }

    /** Returns this result, or fails if the exit code is not 0. */
    public CommandResult orFail() {
        if (exit != 0) {
            throw new AssertionError(this);
        }
        return this;
    }

    /** Parses stdout as JSON. */
    public JsonNode json() {
        try {
            return Json.MAPPER.readTree(out);
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON on stdout: " + this, e);
        }
    }

    @Override
    public String toString() {
        return String.join(" ", command) + "\nexit code " + exit + " after " + took.toMillis() + " ms\nstdout: " + out
                + "\nstderr: " + err;
    }
}
