package dev.rekindle.cli.snapshot;

import dev.rekindle.backup.BackupOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.util.List;
import picocli.CommandLine.Option;

/** The option to save a surviving member after quorum loss. */
public final class WithoutQuorumOption {
    @Option(
            names = "--without-quorum",
            description =
                    "Save the single member in --endpoints even though the cluster has lost quorum. Its data may not be"
                            + " the newest. The manifest records this, and such a backup is never selected automatically.")
    private boolean withoutQuorum;

    /**
     * Applies the option.
     *
     * @throws CommandFailedException if it is set and there are several endpoints
     */
    public BackupOptions applied(BackupOptions options, List<Endpoint> endpoints) throws CommandFailedException {
        if (!withoutQuorum) {
            return options;
        }
        if (endpoints.size() != 1) {
            throw ErrorReport.usage(
                            "--without-quorum saves one member, but --endpoints lists " + endpoints.size(),
                            "pass only the member with the highest revision; run without --without-quorum to find it")
                    .asException();
        }
        return options.ofSurvivor();
    }
}
