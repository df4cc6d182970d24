package dev.rekindle.controller.restore.target;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The annotation {@code rekindle.dev/restore-lock: NAME/UID/TOKEN}, which names the EtcdRestore that has locked a
 * target in its namespace. It is only a reference and triggers nothing.
 */
public record RestoreLock(String restore, String uid, String token) {
    /** The annotation's key. */
    public static final String ANNOTATION = "rekindle.dev/restore-lock";

    private static final Pattern TEXT = Pattern.compile("([^/]+)/([^/]+)/([^/]+)");

    /** Parses the output of {@link #text}; empty for anything else. */
    public static Optional<RestoreLock> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new RestoreLock(parts.group(1), parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    /** Returns the annotation's value. */
    public String text() {
        return restore + "/" + uid + "/" + token;
    }
}
