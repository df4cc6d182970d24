package dev.rekindle.source.flags;

import dev.rekindle.source.Increments;
import picocli.CommandLine.Option;

/** The options to use an etcd-druid full snapshot with or without its later delta snapshots. */
public final class IncrementFlags {
    @Option(
            names = "--ignore-increments",
            description =
                    "Use an etcd-druid full snapshot (Full-…) without its later delta snapshots (Incr-…). Their changes are not restored.")
    private boolean ignored;

    @Option(
            names = "--replay-increments",
            description = "Apply the delta snapshots (Incr-…) that are next to an etcd-druid full snapshot (Full-…).")
    private boolean replayed;

    /** Returns what the options ask for. */
    public Increments choice() {
        return new Increments(ignored, replayed);
    }
}
