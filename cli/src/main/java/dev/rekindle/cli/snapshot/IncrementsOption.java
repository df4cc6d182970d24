package dev.rekindle.cli.snapshot;

import dev.rekindle.backup.catalogue.DruidDeltas;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import java.util.Collection;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option to use an etcd-druid full snapshot without its later delta snapshots. */
public final class IncrementsOption {
    @Option(
            names = "--ignore-increments",
            description =
                    "Use an etcd-druid full snapshot (Full-…) without its later delta snapshots (Incr-…). Their changes are not restored.")
    private boolean ignored;

    boolean isIgnored() {
        return ignored;
    }

    /**
     * Fails if there are later delta snapshots, unless the user chose to ignore them.
     *
     * @param name the snapshot's name, without its directory
     * @param siblings the names in the same directory
     */
    public void requireNone(String name, Collection<String> siblings) throws CommandFailedException {
        Optional<DruidDeltas> increments = ignored ? Optional.empty() : DruidDeltas.after(name, siblings);
        if (increments.isPresent()) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            "IncrementsMissing",
                            name + ": " + increments.get().missing(),
                            "",
                            "",
                            "use etcdbrctl restore to apply them, or pass --ignore-increments to continue without them")
                    .asException();
        }
    }
}
