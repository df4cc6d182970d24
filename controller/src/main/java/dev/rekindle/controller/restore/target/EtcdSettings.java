package dev.rekindle.controller.restore.target;

import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.controller.etcd.EtcdContainer;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.snapshot.EtcdFlags;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The settings of a member's etcd container. A value is empty if the pod spec does not show it.
 *
 * @param dataDir absolute
 * @param initialCluster with variables expanded
 * @param quota the maximum database size in bytes; empty if unknown or unlimited
 * @param hasUnreadVariables whether the data directory may be set by a variable that only the pod sees
 */
public record EtcdSettings(
        Optional<String> dataDir,
        Optional<String> initialCluster,
        OptionalLong quota,
        boolean hasUnreadVariables,
        EtcdStartup startup) {

    /** Applies if the flag is absent or 0 (etcd server/storage/quota.go, {@code DefaultQuotaBytes}). */
    private static final long DEFAULT_QUOTA = 2L << 30;

    /** Nothing is known. */
    public static final EtcdSettings UNKNOWN =
            new EtcdSettings(Optional.empty(), Optional.empty(), OptionalLong.empty(), true, EtcdStartup.DIRECT);

    static EtcdSettings of(EtcdContainer etcd, StatedSettings stated) {
        Container container = etcd.container();
        EtcdFlags flags = etcd.flags();
        EtcdStartup startup = EtcdStartup.of(etcd, stated);
        Optional<String> dataDir = startup.hidden().isPresent()
                ? startup.hidden()
                        .get()
                        .dataDir()
                        .map(directory -> directory.replace(StatedSettings.POD, etcd.podName()))
                : dataDir(etcd).flatMap(directory -> absolute(directory, container));
        return new EtcdSettings(
                dataDir,
                etcd.expandedSetting("initial-cluster"),
                flags.whyUnreliable().isPresent() ? OptionalLong.empty() : quota(etcd),
                etcd.hasUnknownDataDir()
                        || flags.get("data-dir")
                                .filter(path -> !isResolved(path))
                                .isPresent(),
                startup);
    }

    /** Returns the data directory of one member. */
    public Optional<String> dataDirOf(String pod) {
        return startup.hidden()
                .flatMap(EtcdStartup.HiddenSettings::dataDir)
                .map(directory -> directory.replace(StatedSettings.POD, pod))
                .or(() -> dataDir);
    }

    /** Returns the mount of the data directory in a pod. */
    Optional<DataMount> dataMount(Pod pod, String container) {
        return dataDir.flatMap(directory -> DataMount.of(pod, container, directory));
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
    private static Optional<String> dataDir(EtcdContainer etcd) {
        Optional<String> given = etcd.flags().get("data-dir");
        return given.isPresent() || etcd.hasUnknownVariables()
                ? given
                : Optional.of(etcd.flags().get("name").orElse("default") + ".etcd");
    }

    /** A negative value disables the quota. */
    private static OptionalLong quota(EtcdContainer etcd) {
        Optional<String> given = etcd.flags().get("quota-backend-bytes");
        if (given.isEmpty()) {
            return etcd.hasUnknownVariables() ? OptionalLong.empty() : OptionalLong.of(DEFAULT_QUOTA);
        }
        try {
            long bytes = Long.decode(given.get());
            return bytes < 0 ? OptionalLong.empty() : OptionalLong.of(bytes == 0 ? DEFAULT_QUOTA : bytes);
        } catch (NumberFormatException unknown) {
            return OptionalLong.empty();
        }
    }

    private static Optional<String> absolute(String path, Container container) {
        String directory = container.getWorkingDir();
        String whole = path.startsWith("/") || directory == null ? path : directory + "/" + path;
        return Optional.of(whole)
                .filter(text -> text.startsWith("/") && isResolved(text))
                .map(EtcdStartup::normalized);
    }

    /** Returns false if the text refers to a variable that is known only inside the pod. */
    private static boolean isResolved(String text) {
        return !text.contains("$(");
    }
}
