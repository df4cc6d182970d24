package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.objectstore.text.TypedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The variables in which etcdctl looks for each flag that is not given. */
record EtcdctlVariables(Map<String, String> environment) {
    private static final String PREFIX = "ETCDCTL_";

    /** What is followed here. */
    private static final Set<String> FOLLOWED = Set.of(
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

    /** What changes neither which etcd is asked nor what it answers. */
    private static final Set<String> WITHOUT_EFFECT =
            Set.of("API", "DEBUG", "HEX", "INSECURE_DISCOVERY", "KEEPALIVE_TIME", "KEEPALIVE_TIMEOUT");

    /** The user that the flag or else the variable names, perhaps with a password, whose spaces count. */
    Optional<String> user(@Nullable String flag) {
        return Optional.ofNullable(flag)
                .or(() -> Optional.ofNullable(environment.get(PREFIX + "USER"))
                        .map(TypedText::withoutLineEnd)
                        .filter(text -> !text.isBlank()));
    }

    /** What the flag says, else the variable of this name. A bad value is refused under the name of its variable. */
    <T> Optional<T> either(@Nullable T flag, String name, Function<String, T> reader) throws CommandFailedException {
        String value = flag == null ? TypedText.value(environment.getOrDefault(PREFIX + name, "")) : "";
        if (value.isEmpty()) {
            return Optional.ofNullable(flag);
        }
        try {
            return Optional.of(reader.apply(value));
        } catch (RuntimeException e) {
            throw Complaint.usage(
                            PREFIX + name + ": " + e.getMessage(),
                            "correct the variable " + PREFIX + name + ", or pass the flag")
                    .asException();
        }
    }

    /** Those that are set, would matter to etcdctl, and are not followed here. */
    List<String> passedOver() {
        return environment.entrySet().stream()
                .filter(entry ->
                        entry.getKey().startsWith(PREFIX) && !entry.getValue().isBlank())
                .filter(entry -> !isTextForPeople(entry))
                .map(Map.Entry::getKey)
                .filter(name -> !FOLLOWED.contains(name.substring(PREFIX.length()))
                        && !WITHOUT_EFFECT.contains(name.substring(PREFIX.length())))
                .sorted()
                .toList();
    }

    /** What is printed for people is a text here, too, whichever form of it etcdctl would take. */
    private static boolean isTextForPeople(Map.Entry<String, String> entry) {
        return entry.getKey().equals(PREFIX + "WRITE_OUT")
                && Set.of("simple", "table", "fields").contains(TypedText.value(entry.getValue()));
    }

    /** Names alone: a value may be a password. */
    @Override
    public String toString() {
        return environment.keySet().toString();
    }
}
