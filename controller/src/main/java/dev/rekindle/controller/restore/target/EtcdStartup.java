package dev.rekindle.controller.restore.target;

import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.controller.etcd.EtcdContainer;
import dev.rekindle.controller.etcd.ImageProfile;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * How a container starts etcd.
 *
 * @param recoversItself whether the profile's own recovery is on
 * @param hidden present if {@code restore-localize} cannot read etcd's settings from the container's command
 */
public record EtcdStartup(ImageProfile profile, boolean recoversItself, Optional<HiddenSettings> hidden) {
    private static final Set<String> TRUE = Set.of("yes", "true", "1");

    /** etcd is the container's command. */
    public static final EtcdStartup DIRECT = new EtcdStartup(ImageProfile.PLAIN, false, Optional.empty());

    /**
     * The settings behind a script, a wrapper or a configuration file, as far as they are known. Each may contain {@value StatedSettings#POD}.
     */
    public record HiddenSettings(Optional<String> dataDir, Optional<String> walDir, Optional<String> peerUrl) {}

    static EtcdStartup of(EtcdContainer etcd, StatedSettings stated) {
        ImageProfile profile = ImageProfile.of(etcd.container());
        boolean recovers = profile.ownRecovery()
                .flatMap(hazard -> etcd.variable(hazard.sign()))
                .filter(value -> TRUE.contains(value.toLowerCase(Locale.ROOT)))
                .isPresent();
        Optional<String> imagesDataDir =
                profile.dataDir().filter(_ -> etcd.flags().get("data-dir").isEmpty() && !etcd.hasUnknownDataDir());
        if (stated.equals(StatedSettings.NONE) && etcd.flags().whyUnreliable().isEmpty() && imagesDataDir.isEmpty()) {
            return new EtcdStartup(profile, recovers, Optional.empty());
        }
        EtcdContainer anyPod = etcd.inPod(StatedSettings.POD);
        return new EtcdStartup(
                profile,
                recovers,
                Optional.of(new HiddenSettings(
                        Optional.ofNullable(stated.dataDir())
                                .or(() -> directory(anyPod, "data-dir"))
                                .or(() -> imagesDataDir.filter(_ -> !hasConfigFile(etcd)))
                                .map(EtcdStartup::normalized),
                        Optional.ofNullable(stated.walDir())
                                .or(() -> directory(anyPod, "wal-dir"))
                                .map(EtcdStartup::normalized),
                        Optional.ofNullable(stated.peerURL()))));
    }

    /** etcd ignores its flags and variables if it has a configuration file. */
    private static Optional<String> directory(EtcdContainer etcd, String flag) {
        return etcd.expandedSetting(flag).filter(path -> path.startsWith("/") && !hasConfigFile(etcd));
    }

    private static boolean hasConfigFile(EtcdContainer etcd) {
        return etcd.flags().get("config-file").isPresent();
    }

    /** Removes slashes that are repeated or at the end. */
    public static String normalized(String path) {
        return path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }
}
