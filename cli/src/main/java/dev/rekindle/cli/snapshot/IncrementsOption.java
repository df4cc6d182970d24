package dev.rekindle.cli.snapshot;

import dev.rekindle.backup.catalogue.DruidDeltas;
import dev.rekindle.backup.log.RestorePoint;
import dev.rekindle.cli.failure.CommandHints;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import dev.rekindle.recovery.lookup.Replay;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options to use an etcd-druid full snapshot with or without its later delta snapshots. */
public final class IncrementsOption {
    @Option(
            names = "--ignore-increments",
            description =
                    "Use an etcd-druid full snapshot (Full-…) without its later delta snapshots (Incr-…). Their changes are not restored.")
    private boolean ignored;

    @Option(
            names = "--replay-increments",
            description = "Apply the delta snapshots (Incr-…) that are next to an etcd-druid full snapshot (Full-…).")
    private boolean replayed;

    /**
     * Returns the replay of a full snapshot's increments, if the user asks for it.
     *
     * @param source a path or a store URL
     * @param point by default the end
     * @param verifiesSignature whether the user requires a signature
     */
    public Optional<Replay> replay(
            String source, Optional<RestorePoint> point, boolean verifiesSignature, Console console)
            throws CommandFailedException {
        if (!replayed) {
            return Optional.empty();
        }
        if (ignored || verifiesSignature) {
            throw ErrorReport.usage(
                            "--replay-increments cannot be combined with "
                                    + (ignored
                                            ? "--ignore-increments"
                                            : "--verify-key, because etcd-druid signs nothing"),
                            "omit one of them")
                    .asException();
        }
        try {
            if (!RestoreSource.isUrl(source)) {
                StoreUrl url = StoreUrl.isStoreUrl(source)
                        ? StoreUrl.parse(source)
                        : fileUrl(Path.of(source).toAbsolutePath());
                if (url.path().matches("(.*/)?Full-[^/]*")) {
                    return Optional.of(Replay.ofIncrements(url, point.orElseGet(RestorePoint.AtEnd::new), console));
                }
            }
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage(String.valueOf(e.getMessage()), "see docs/how-to/stores.md")
                    .asException();
        }
        throw ErrorReport.usage(
                        "--replay-increments requires a full snapshot of etcd-druid in a directory or store",
                        "specify its Full-… file")
                .asException();
    }

    private static StoreUrl fileUrl(Path file) {
        return CommandHints.url(file.resolveSibling("")).resolve(String.valueOf(file.getFileName()));
    }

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
                            "pass --replay-increments to apply them, or --ignore-increments to continue without them")
                    .asException();
        }
    }
}
