package dev.rekindle.objectstore.url;

import dev.rekindle.common.text.UserInput;
import dev.rekindle.objectstore.net.EndpointUrl;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The query parameters of a store URL. Tracks which were read, to reject misspelled ones. */
public final class Parameters {
    private static final int MAX_KEY_BYTES = 4096;

    private final Map<String, String> values;
    private final TreeSet<String> unread;
    private final TreeSet<String> known = new TreeSet<>();

    private Parameters(Map<String, String> values) {
        this.values = values;
        this.unread = new TreeSet<>(values.keySet());
    }

    static Parameters parse(String query) {
        Map<String, String> values = new TreeMap<>();
        for (String pair : query.split("&", -1)) {
            if (pair.isEmpty()) {
                continue;
            }
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("a store URL parameter must be name=value");
            }
            String name = URLDecoder.decode(pair.substring(0, equals), StandardCharsets.UTF_8);
            String value = URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8);
            if (values.put(name, value) != null) {
                throw new IllegalArgumentException("the parameter " + name + " is given twice");
            }
        }
        return new Parameters(values);
    }

    Optional<String> text(String name) {
        known.add(name);
        unread.remove(name);
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isBlank());
    }

    Optional<URI> uri(String name) {
        return text(name).map(value -> {
            try {
                return new URI(value);
            } catch (URISyntaxException _) {
                // The cause would quote the value, which may contain a proxy password.
                throw invalid(name, "a URL");
            }
        });
    }

    Optional<URI> endpoint() {
        return text("endpoint").map(value -> {
            try {
                return EndpointUrl.parse(value);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("the parameter endpoint is invalid: " + e.getMessage(), e);
            }
        });
    }

    Optional<Path> path(String name) {
        return text(name).map(Path::of);
    }

    Optional<Boolean> flag(String name) {
        return choice(name, Flag.class).map(flag -> flag == Flag.TRUE);
    }

    private enum Flag {
        TRUE,
        FALSE
    }

    /** Parses an enum constant, written in lower case with {@code -} for {@code _}. */
    <E extends Enum<E>> Optional<E> choice(String name, Class<E> type) {
        return text(name)
                .map(value -> Arrays.stream(type.getEnumConstants())
                        .filter(constant -> kebabCase(constant).equals(value.toLowerCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(() -> invalid(
                                name,
                                Arrays.stream(type.getEnumConstants())
                                        .map(Parameters::kebabCase)
                                        .collect(Collectors.joining(" or ")))));
    }

    private static String kebabCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses a number of days, such as {@code 30d}. */
    Optional<Duration> days(String name) {
        return text(name).map(value -> {
            if (!value.matches("[0-9]{1,5}d")) {
                throw invalid(name, "days, such as 30d");
            }
            return Duration.ofDays(Integer.parseInt(value.substring(0, value.length() - 1)));
        });
    }

    /** Reads a secret from the first line of a file. */
    Optional<String> secretIn(String name) {
        return path(name).map(file -> {
            try {
                if (Files.size(file) > MAX_KEY_BYTES) {
                    throw invalid(name, "a file with a key in its first line");
                }
                return UserInput.value(UserInput.decode(Files.readAllBytes(file))
                        .lines()
                        .findFirst()
                        .orElse(""));
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        "the file in " + name + " cannot be read ("
                                + e.getClass().getSimpleName() + ")",
                        e);
            }
        });
    }

    /** Rejects parameters that were never read. */
    void rejectUnknown(String scheme) {
        if (!unread.isEmpty()) {
            throw new IllegalArgumentException("unknown parameter '" + unread.first() + "' for " + scheme
                    + (known.isEmpty() ? ", which takes none" : "; valid parameters: " + String.join(", ", known)));
        }
    }

    private static IllegalArgumentException invalid(String name, String expected) {
        return new IllegalArgumentException("the parameter " + name + " must be " + expected);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Parameters parameters && values.equals(parameters.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
