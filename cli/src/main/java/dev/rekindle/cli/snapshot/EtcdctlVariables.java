package dev.rekindle.cli.snapshot;

import dev.rekindle.common.text.UserInput;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The environment variables that etcdctl uses as flag defaults. */
record EtcdctlVariables(Map<String, String> environment) {
    private static final String PREFIX = "ETCDCTL_";

    private static final Set<String> SUPPORTED = Set.of(
            "ENDPOINTS",
            "CACERT",
            "CERT",
            "KEY",
            "USER",
            "PASSWORD",
            "INSECURE_SKIP_TLS_VERIFY",
            "INSECURE_TRANSPORT",
            "DIAL_TIMEOUT",
            "COMMAND_TIMEOUT");

    /** Variables that affect neither the connection target nor the result. */
    private static final Set<String> WITHOUT_EFFECT =
            Set.of("API", "DEBUG", "HEX", "INSECURE_DISCOVERY", "KEEPALIVE_TIME", "KEEPALIVE_TIMEOUT");

    /** Returns the user from the flag or variable. Spaces are kept, because the value may include a password. */
    Optional<String> user(@Nullable String flag) {
        return Optional.ofNullable(flag)
                .or(() -> Optional.ofNullable(environment.get(PREFIX + "USER"))
                        .map(UserInput::withoutLineEnd)
                        .filter(text -> !text.isBlank()));
    }

    /** Returns the flag's value, or else the variable's. An error for an invalid value includes the variable's name. */
    <T> Optional<T> flagOrVariable(@Nullable T flag, String name, Function<String, T> reader)
            throws CommandFailedException {
        String value = flag == null ? UserInput.value(environment.getOrDefault(PREFIX + name, "")) : "";
        if (value.isEmpty()) {
            return Optional.ofNullable(flag);
        }
        try {
            return Optional.of(reader.apply(value));
        } catch (RuntimeException e) {
            throw ErrorReport.usage(
                            PREFIX + name + ": " + e.getMessage(),
                            "correct the variable " + PREFIX + name + ", or pass the flag")
                    .asException();
        }
    }

    /** Returns the variables that are set and affect etcdctl but are ignored here. */
    List<String> ignored() {
        return environment.entrySet().stream()
                .filter(entry ->
                        entry.getKey().startsWith(PREFIX) && !entry.getValue().isBlank())
                .filter(entry -> !isTextFormat(entry))
                .map(Map.Entry::getKey)
                .filter(name -> !SUPPORTED.contains(name.substring(PREFIX.length()))
                        && !WITHOUT_EFFECT.contains(name.substring(PREFIX.length())))
                .sorted()
                .toList();
    }

    /** Returns whether the variable selects a human-readable format, which is already the default. */
    private static boolean isTextFormat(Map.Entry<String, String> entry) {
        return entry.getKey().equals(PREFIX + "WRITE_OUT")
                && Set.of("simple", "table", "fields").contains(UserInput.value(entry.getValue()));
    }

    /** Omits the values, which may be passwords. */
    @Override
    public String toString() {
        return environment.keySet().toString();
    }
}
