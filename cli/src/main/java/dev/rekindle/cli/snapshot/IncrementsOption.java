package dev.rekindle.cli.snapshot;

import dev.rekindle.backup.catalogue.Increments;
import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.localize.failure.ExitCode;
import java.util.Collection;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Whether a full snapshot of etcd-druid is good enough where events were stored after it. */
public final class IncrementsOption {
    @Option(
            names = "--ignore-increments",
            description =
                    "Use an etcd-druid full snapshot (Full-…) without its later delta snapshots (Incr-…). Their changes are not restored.")
    private boolean ignored;

    /**
     * Refuses to lose what lies beside the snapshot, unless a person has agreed to it.
     *
     * @param name of the snapshot, without its directory
     * @param beside names of what lies there, too
     */
    public void requireNone(String name, Collection<String> beside) throws CommandFailedException {
        Optional<Increments> increments = ignored ? Optional.empty() : Increments.after(name, beside);
        if (increments.isPresent()) {
            throw new Complaint(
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
