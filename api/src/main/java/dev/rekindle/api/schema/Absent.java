package dev.rekindle.api.schema;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies the CRD defaults to objects that did not come from the API server, and to values of a later release, which
 * are read as absent.
 */
public final class Absent {
    private Absent() {}

    /** Returns the value, or the default if it is null. */
    public static <T> T or(@Nullable T value, T defaultValue) {
        return value == null ? defaultValue : value;
    }

    /** Returns the list without unreadable items of a later release, or an empty list if it is null. */
    public static <T> List<T> list(@Nullable List<T> values) {
        return values == null
                ? List.of()
                : values.stream().filter(Objects::nonNull).toList();
    }

    /** Also drops items that lack a required part, because the API server would reject them on the next write. */
    public static <T> List<T> list(@Nullable List<T> values, Function<T, @Nullable Object> part) {
        return list(values).stream().filter(item -> part.apply(item) != null).toList();
    }
}
