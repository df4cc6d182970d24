package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.restore.StatedSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for an etcd whose pods do not show its settings. */
final class SettingsOptions {
    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "etcd's data directory, if a script hides it. {pod} is the pod's name.")
    private @Nullable String dataDir;

    @Option(
            names = "--wal-dir",
            paramLabel = "DIR",
            description = "etcd's separate WAL directory, if a script hides it.")
    private @Nullable String walDir;

    @Option(
            names = "--peer-url",
            paramLabel = "URL",
            description = "The members' peer URL with {pod}, if a script hides it and etcd is down.")
    private @Nullable String peerUrl;

    RestoreTarget addTo(RestoreTarget target) {
        var settings = new StatedSettings(dataDir, walDir, peerUrl);
        return settings.equals(StatedSettings.NONE)
                ? target
                : new RestoreTarget(
                        target.etcdCluster(),
                        target.statefulSet(),
                        target.owner(),
                        target.roles(),
                        target.tls(),
                        target.auth(),
                        settings);
    }
}
