package dev.rekindle.controller.restore.target;

import io.fabric8.kubernetes.api.model.Container;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The settings of a member's etcd container. A value is empty if the pod spec does not show it.
 *
 * @param dataDir absolute
 * @param walDir absolute
 * @param initialCluster with variables expanded
 * @param quota the maximum database size in bytes; empty if unknown or unlimited
 * @param unreadable why {@code restore-localize} would reject these settings, and what to do
 */
public record EtcdSettings(
        Optional<String> dataDir,
        Optional<String> walDir,
        Optional<String> peerScheme,
        Optional<String> initialCluster,
        Optional<String> initialClusterState,
        ClientPort client,
        OptionalLong quota,
        Optional<String> unreadable) {

    /** Applies if the flag is absent or 0 (etcd server/storage/quota.go, {@code DefaultQuotaBytes}). */
    private static final long USUAL_QUOTA = 2L << 30;

    /** Nothing is known. */
    public static final EtcdSettings UNKNOWN = new EtcdSettings(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            ClientPort.USUAL,
            OptionalLong.empty(),
            Optional.empty());

    static EtcdSettings of(Container container, ContainerEnvironment environment) {
        List<String> words = new ArrayList<>(container.getCommand());
        words.addAll(container.getArgs());
        var command = new EtcdCommand(words, environment.values());
        return new EtcdSettings(
                dataDir(command, environment).flatMap(directory -> absolute(directory, container)),
                command.get("wal-dir").flatMap(directory -> absolute(directory, container)),
                command.get("initial-advertise-peer-urls")
                        .flatMap(urls -> first(urls).map(URI::getScheme)),
                command.get("initial-cluster").filter(cluster -> !Expansion.isOpen(cluster)),
                command.get("initial-cluster-state"),
                client(command),
                command.unreadable().isPresent() ? OptionalLong.empty() : quota(command, environment),
                command.unreadable());
    }

    EtcdSettings served(ClientPort port) {
        return new EtcdSettings(
                dataDir, walDir, peerScheme, initialCluster, initialClusterState, port, quota, unreadable);
    }

    /** Returns the member names of the initial cluster in order; empty if unknown. */
    public List<String> initialMembers() {
        return initialCluster.stream()
                .flatMap(cluster -> Arrays.stream(cluster.split(",", -1)))
                .filter(item -> item.contains("="))
                .map(item -> item.substring(0, item.indexOf('=')))
                .distinct()
                .toList();
    }

    /** etcd's own default is a directory named after the member. */
    private static Optional<String> dataDir(EtcdCommand command, ContainerEnvironment environment) {
        Optional<String> given = command.get("data-dir");
        return given.isPresent() || !environment.whole()
                ? given
                : Optional.of(command.get("name").orElse("default") + ".etcd");
    }

    /** A negative value disables the quota. */
    private static OptionalLong quota(EtcdCommand command, ContainerEnvironment environment) {
        Optional<String> given = command.get("quota-backend-bytes");
        if (given.isEmpty()) {
            return environment.whole() ? OptionalLong.of(USUAL_QUOTA) : OptionalLong.empty();
        }
        try {
            long bytes = Long.decode(given.get());
            return bytes < 0 ? OptionalLong.empty() : OptionalLong.of(bytes == 0 ? USUAL_QUOTA : bytes);
        } catch (NumberFormatException unknown) {
            return OptionalLong.empty();
        }
    }

    private static Optional<String> absolute(String path, Container container) {
        String directory = container.getWorkingDir();
        String whole = path.startsWith("/") || directory == null ? path : directory + "/" + path;
        return Optional.of(whole)
                .filter(text -> text.startsWith("/") && !Expansion.isOpen(text))
                .map(text -> text.replaceAll("/+", "/"));
    }

    /** Prefers the first listen URL that is reachable from outside the pod. */
    private static ClientPort client(EtcdCommand command) {
        return command.get("listen-client-urls").stream()
                .flatMap(urls -> Arrays.stream(urls.split(",", -1)))
                .flatMap(url -> first(url).stream())
                .filter(url -> url.getPort() > 0 && !isLoopback(url))
                .map(url -> new ClientPort(url.getScheme(), url.getPort()))
                .findFirst()
                .or(() -> command.get("advertise-client-urls")
                        .flatMap(EtcdSettings::first)
                        .filter(url -> url.getPort() > 0)
                        .map(url -> new ClientPort(url.getScheme(), url.getPort())))
                .orElse(ClientPort.USUAL);
    }

    private static boolean isLoopback(URI url) {
        String host = url.getHost();
        return host != null && (host.startsWith("127.") || host.equals("localhost") || host.equals("[::1]"));
    }

    /** Parses the first URL of a list, with a placeholder for unresolved variables. */
    private static Optional<URI> first(String urls) {
        String url = urls.split(",", 2)[0].strip().replaceAll("\\$\\([^)]*\\)", "x");
        try {
            return Optional.of(URI.create(url)).filter(parsed -> parsed.getScheme() != null);
        } catch (IllegalArgumentException notAUrl) {
            return Optional.empty();
        }
    }
}
