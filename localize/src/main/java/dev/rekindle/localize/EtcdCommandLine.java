package dev.rekindle.localize;

import dev.rekindle.localize.failure.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The identity and directories of an etcd member, from its {@link EtcdFlags} and etcd's defaults.
 *
 * @param name {@code --name}
 * @param dataDir {@code --data-dir}, relative to the container's working directory if it is relative
 * @param walDir {@code --wal-dir}
 * @param initialCluster {@code --initial-cluster}
 * @param advertisePeerUrls {@code --initial-advertise-peer-urls}
 */
public record EtcdCommandLine(
        String name, Path dataDir, Optional<Path> walDir, String initialCluster, String advertisePeerUrls) {
    private static final String DEFAULT_NAME = "default";
    private static final String DEFAULT_PEER_URL = "http://localhost:2380";
    private static final List<String> SHELLS = List.of("sh", "bash", "ash", "dash", "busybox", "env");
    private static final List<String> ELSEWHERE =
            List.of("config-file", "discovery", "discovery-srv", "discovery-endpoints");

    /**
     * Reads a command in which {@code $(VAR)} is already expanded, as it is inside a container.
     *
     * @param command the executable and its arguments
     * @throws UsageException if a script starts etcd, or etcd gets its identity from a file or from discovery
     */
    public static EtcdCommandLine of(List<String> command, Map<String, String> environment) throws UsageException {
        return of(command, environment, Optional::empty);
    }

    /**
     * Reads a command for which etcd may advertise the machine's address.
     *
     * @param address called only if the address is needed
     */
    static EtcdCommandLine of(List<String> command, Map<String, String> environment, Supplier<Optional<String>> address)
            throws UsageException {
        refuseShell(command);
        Flags flags = new Flags(parse(command), environment);
        for (String flag : ELSEWHERE) {
            if (flags.get(flag).isPresent()) {
                throw new UsageException(
                        "etcd's --" + flag + ": its identity would come from elsewhere; give etcd --name, "
                                + "--data-dir, --initial-advertise-peer-urls and --initial-cluster instead");
            }
        }
        String name = flags.get("name").orElse(DEFAULT_NAME);
        String advertised = flags.get("initial-advertise-peer-urls")
                .or(() -> listensEverywhere(flags)
                        ? address.get().map(host -> "http://" + host + ":2380")
                        : Optional.empty())
                .orElse(DEFAULT_PEER_URL);
        return new EtcdCommandLine(
                name,
                Path.of(flags.get("data-dir").orElse(name + ".etcd")),
                flags.get("wal-dir").map(Path::of),
                flags.get("initial-cluster").orElse(clusterOfOne(name, advertised)),
                advertised);
    }

    /**
     * Returns true if etcd advertises the machine's address instead of its default (embed/config.go, {@code
     * UpdateDefaultClusterFromName}).
     */
    private static boolean listensEverywhere(Flags flags) {
        return flags.get("listen-peer-urls")
                .filter(urls -> urls.equals("http://0.0.0.0:2380") || urls.equals("http://[::]:2380"))
                .isPresent();
    }

    /**
     * Expands {@code $(VAR)} in a container's command as the kubelet does: a variable that is not set stays as it is written, {@code $$} is one
     * dollar (Kubernetes third_party/forked/golang/expansion/expand.go).
     */
    public static List<String> expand(List<String> command, Map<String, String> environment) {
        List<String> expanded = new ArrayList<>(command.size());
        for (String word : command) {
            expanded.add(expand(word, environment));
        }
        return expanded;
    }

    private static String expand(String word, Map<String, String> environment) {
        StringBuilder out = new StringBuilder(word.length());
        int i = 0;
        while (i < word.length()) {
            char unit = word.charAt(i);
            char next = i + 1 < word.length() ? word.charAt(i + 1) : 0;
            int end = unit == '$' && next == '(' ? word.indexOf(')', i + 2) : -1;
            if (end >= 0) {
                String reference = word.substring(i, end + 1);
                out.append(environment.getOrDefault(word.substring(i + 2, end), reference));
                i = end + 1;
            } else if (unit == '$' && next == '$') {
                out.append('$');
                i += 2;
            } else {
                out.append(unit);
                i++;
            }
        }
        return out.toString();
    }

    /** Returns an initial cluster of this member alone, which is etcd's default. */
    public String clusterOfOne() {
        return clusterOfOne(name, advertisePeerUrls);
    }

    private static String clusterOfOne(String name, String urls) {
        StringBuilder cluster = new StringBuilder();
        for (String url : urls.split(",", -1)) {
            cluster.append(cluster.isEmpty() ? "" : ",")
                    .append(name)
                    .append('=')
                    .append(url);
        }
        return cluster.toString();
    }

    private static void refuseShell(List<String> command) throws UsageException {
        if (!command.isEmpty()) {
            String executable = String.valueOf(Path.of(command.getFirst()).getFileName());
            if (SHELLS.contains(executable)) {
                throw new UsageException(
                        "etcd's command starts " + executable
                                + ": what a script makes of its arguments cannot be known; start etcd directly, with its flags as arguments");
            }
        }
    }

    /** Go's flag package: one or two dashes, {@code -flag=value} or {@code -flag value}. */
    private static Map<String, String> parse(List<String> command) {
        Map<String, String> values = new HashMap<>();
        int i = 0;
        while (i < command.size()) {
            String word = command.get(i);
            i++;
            if (word.equals("--") && i > 1) {
                break;
            }
            if (!word.startsWith("-")) {
                continue;
            }
            String flag = word.substring(word.startsWith("--") ? 2 : 1);
            int equals = flag.indexOf('=');
            if (equals >= 0) {
                values.put(flag.substring(0, equals), flag.substring(equals + 1));
            } else if (i < command.size() && !command.get(i).startsWith("-")) {
                values.put(flag, command.get(i));
                i++;
            }
        }
        return values;
    }

    /** Flags over variables. */
    private record Flags(Map<String, String> values, Map<String, String> environment) {
        Optional<String> get(String flag) {
            String value = values.get(flag);
            if (value == null) {
                value = environment.get("ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_'));
            }
            return Optional.ofNullable(value).filter(text -> !text.isEmpty());
        }
    }
}
