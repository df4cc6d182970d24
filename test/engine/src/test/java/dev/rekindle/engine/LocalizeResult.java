package dev.rekindle.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.testing.CommandResult;
import java.io.IOException;

/**
 * The result of a {@code restore-localize} run.
 *
 * @param reason from its last event, or empty if it was killed first
 */
public record LocalizeResult(int exit, String reason) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Parses the {@code end} event from stdout. */
    public static LocalizeResult of(CommandResult result) {
        var reason = result.out()
                .lines()
                .map(LocalizeResult::json)
                .filter(line -> line.path("event").asText().equals("end"))
                .map(line -> line.path("reason").asText())
                .findFirst();
        return new LocalizeResult(result.exit(), reason.orElse(""));
    }

    private static JsonNode json(String line) {
        try {
            return JSON.readTree(line);
        } catch (IOException e) {
            throw new AssertionError("no JSON: " + line, e);
        }
    }
}
