package dev.rekindle.snapshot;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads etcd's settings from a command and its environment. As in etcd, a flag overrides its {@code ETCD_*} variable,
 * the last occurrence of a flag wins, and an empty value counts as absent (pkg/flags/flag.go, {@code setFlagFromEnv}).
 *
 * <p>Flags inside a shell script are read as written, without evaluating the script. That is enough to find a member
 * for a backup, but not to write its data directory, so a restore must check {@link #whyUnreliable} first.
 */
public final class EtcdFlags {
    private static final List<String> SHELLS = List.of("sh", "bash", "ash", "dash", "busybox", "env");
    private static final List<String> EXTERNAL_IDENTITY_FLAGS =
            List.of("config-file", "discovery", "discovery-srv", "discovery-endpoints");
    /** Finds a flag that is one of several words in an argument. Only a shell can split such an argument. */
    private static final Pattern EMBEDDED_FLAG = Pattern.compile("\\s[\"']?--?[a-z]|^--?[a-z-]+\\s");

    private static final Pattern SCRIPT_SEPARATOR = Pattern.compile("[\\s\\\\\"']+");

    /** Linux starts no program with a longer argument or variable (MAX_ARG_STRLEN). */
    private static final int MAX_ARGUMENT_LENGTH = 128 << 10;

    private final String executable;
    private final boolean scripted;
    private final Map<String, String> flags;
    private final Map<String, String> environment;

    /**
     * Parses a command.
     *
     * @param command the executable and its arguments, after {@link #expand}
     */
    public EtcdFlags(List<String> command, Map<String, String> environment) {
        String path = command.isEmpty() ? "" : command.getFirst();
        this.executable = path.substring(path.lastIndexOf('/') + 1);
        this.scripted = SHELLS.contains(executable) || command.stream().anyMatch(EMBEDDED_FLAG.asPredicate());
        this.flags = parse(scripted ? splitScript(command) : command);
        this.environment = Map.copyOf(environment);
    }

    /** Returns a setting by its flag name, such as {@code data-dir}. A flag without a value yields {@code true}. */
    public Optional<String> get(String flag) {
        String variable = "ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_');
        return Optional.ofNullable(flags.getOrDefault(flag, environment.get(variable)))
                .filter(value -> !value.isEmpty());
    }

    /** Returns why etcd may start with other settings than these, and what the user can do about it. */
    public Optional<String> whyUnreliable() {
        if (scripted) {
            return Optional.of("etcd's command starts " + (SHELLS.contains(executable) ? executable : "a script")
                    + ", so its flags cannot be determined; start etcd directly, with its flags as arguments");
        }
        return EXTERNAL_IDENTITY_FLAGS.stream()
                .filter(flag -> get(flag).isPresent())
                .findFirst()
                .map(flag -> "--" + flag + " is set, so etcd's identity would come from elsewhere; give etcd --name,"
                        + " --data-dir, --initial-advertise-peer-urls and --initial-cluster instead");
    }

    /**
     * Expands {@code $(VAR)} as the kubelet does: an unset variable stays as written, and {@code $$} is one dollar sign
     * (Kubernetes third_party/forked/golang/expansion/expand.go).
     */
    public static String expand(String text, Map<String, String> environment) {
        var out = new StringBuilder(text.length());
        int i = 0;
        while (i < text.length()) {
            if (out.length() > MAX_ARGUMENT_LENGTH) {
                return text;
            }
            int end = text.startsWith("$(", i) ? text.indexOf(')', i) : -1;
            if (end >= 0) {
                out.append(environment.getOrDefault(text.substring(i + 2, end), text.substring(i, end + 1)));
                i = end + 1;
            } else {
                out.append(text.charAt(i));
                i += text.startsWith("$$", i) ? 2 : 1;
            }
        }
        return out.toString();
    }

    private static List<String> splitScript(List<String> command) {
        return command.stream()
                .flatMap(SCRIPT_SEPARATOR::splitAsStream)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /**
     * Parses Go's flag syntax: one or two dashes, then {@code flag=value} or {@code flag value}. etcd has no positional
     * arguments, so {@code --} belongs to a wrapper, as in {@code tini -- etcd}, and does not end the flags.
     */
    private static Map<String, String> parse(List<String> words) {
        var values = new HashMap<String, String>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (isFlag(word)) {
                String[] parts = word.substring(word.startsWith("--") ? 2 : 1).split("=", 2);
                String next = i + 1 < words.size() && !isFlag(words.get(i + 1)) ? words.get(i + 1) : "true";
                values.put(parts[0], parts.length == 2 ? parts[1] : next);
            }
        }
        return values;
    }

    /** A negative number is a value. */
    private static boolean isFlag(String word) {
        return word.startsWith("-") && !word.matches("-[0-9]+");
    }
}
