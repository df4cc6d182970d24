package dev.rekindle.console.activity;

import dev.rekindle.kubectl.view.Resource;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/** A change that a user made in the console. The changed resource records it in an annotation: {@code TIME USER}. */
public enum Action {
    CREATE("create", "created"),
    SUSPEND("suspend", "suspended"),
    RESUME("resume", "resumed"),
    CANCEL("cancel", "cancelled"),
    UNDO("undo", "asked for the old data of"),
    DELETE_ARCHIVES("delete-archives", "deleted the archives of");

    private static final String PREFIX = "console.rekindle.dev/";

    private final String key;
    private final String verb;

    Action(String key, String verb) {
        this.key = key;
        this.verb = verb;
    }

    /** Who made a change, and when. */
    public record Author(Instant time, String user) {}

    String verb() {
        return verb;
    }

    /** Returns the annotation for a change that the user makes now. */
    public Map<String, String> annotation(String user) {
        return Map.of(PREFIX + key, Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + user);
    }

    /** Reads the annotation. Any user who may edit the resource can write it, so it may be malformed. */
    public Optional<Author> author(Resource resource) {
        String[] parts = resource.json()
                .at("/metadata/annotations")
                .path(PREFIX + key)
                .asText()
                .split(" ", 2);
        try {
            return parts.length == 2 ? Optional.of(new Author(Instant.parse(parts[0]), parts[1])) : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
