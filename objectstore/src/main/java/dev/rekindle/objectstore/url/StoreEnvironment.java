package dev.rekindle.objectstore.url;

import dev.rekindle.common.text.UserInput;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Environment variables that configure a store. Errors name the variable, because the user may not know that it is set.
 */
record StoreEnvironment(Map<String, String> values) {

    /** Parses the first variable that is set. */
    <T> Optional<T> first(Function<String, T> reader, String... names) {
        for (String name : names) {
            String value = UserInput.value(values.getOrDefault(name, ""));
            if (!value.isEmpty()) {
                try {
                    return Optional.of(reader.apply(value));
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException("the variable " + name + " is invalid: " + e.getMessage(), e);
                }
            }
        }
        return Optional.empty();
    }

    /** Omits the values, which may be secrets. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
