package dev.rekindle.localize;

import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.snapshot.EtcdFlags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
public record EtcdMemberConfig(
        String name, Path dataDir, Optional<Path> walDir, String initialCluster, String advertisePeerUrls) {
    private static final String DEFAULT_NAME = "default";
    private static final String DEFAULT_PEER_URL = "http://localhost:2380";

    /**
     * Reads a command in which {@code $(VAR)} is already expanded, as it is inside a container.
     *
     * @param command the executable and its arguments
     * @throws UsageException if a script starts etcd, or etcd gets its identity from a file or from discovery
     */
    public static EtcdMemberConfig of(List<String> command, Map<String, String> environment) throws UsageException {
        return of(command, environment, Optional::empty);
    }

    /**
     * Reads a command for which etcd may advertise the machine's address.
     *
     * @param address called only if the address is needed
     */
    static EtcdMemberConfig of(
            List<String> command, Map<String, String> environment, Supplier<Optional<String>> address)
            throws UsageException {
        var flags = new EtcdFlags(command, environment);
        Optional<String> unreliable = flags.whyUnreliable();
        if (unreliable.isPresent()) {
            throw new UsageException(unreliable.get());
        }
        String name = flags.get("name").orElse(DEFAULT_NAME);
        String advertised = flags.get("initial-advertise-peer-urls")
                .or(() -> listensOnAllInterfaces(flags)
                        ? address.get().map(host -> "http://" + host + ":2380")
                        : Optional.empty())
                .orElse(DEFAULT_PEER_URL);
        return new EtcdMemberConfig(
                name,
                Path.of(flags.get("data-dir").orElse(name + ".etcd")),
                flags.get("wal-dir").map(Path::of),
                flags.get("initial-cluster").orElse(clusterOfOne(name, advertised)),
                advertised);
    }

    /**
     * Finds a pod among members that the controller has listed, because etcd's command does not show them.
     *
     * @param members an initial cluster whose names are those of pods; etcd publishes its own name when it starts
     * @param dataDir may contain {@code {pod}}, like {@code walDir}
     */
    static EtcdMemberConfig ofPod(String hostname, String members, String dataDir, Optional<String> walDir)
            throws UsageException {
        Map<String, List<String>> urls = new TreeMap<>();
        for (String member : members.split(",", -1)) {
            String[] parts = member.split("=", 2);
            urls.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[parts.length - 1]);
        }
        String pod = urls.keySet().stream()
                .filter(name -> urls.size() == 1 || (hostname + ".").startsWith(name + "."))
                .findFirst()
                .orElseThrow(() ->
                        new UsageException("members: the host name \"" + hostname + "\" is none of " + urls.keySet()));
        return new EtcdMemberConfig(
                pod,
                Path.of(dataDir.replace("{pod}", pod)),
                walDir.map(path -> Path.of(path.replace("{pod}", pod))),
                members,
                String.join(",", urls.getOrDefault(pod, List.of())));
    }

    /** * Returns true if etcd advertises the machine's address instead of its default (embed/config.go, {@code
     * UpdateDefaultClusterFromName}).
     */
    private static boolean listensOnAllInterfaces(EtcdFlags flags) {
        return flags.get("listen-peer-urls")
                .filter(urls -> urls.equals("http://0.0.0.0:2380") || urls.equals("http://[::]:2380"))
                .isPresent();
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
}
