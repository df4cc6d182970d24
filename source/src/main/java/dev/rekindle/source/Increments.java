package dev.rekindle.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.DruidDeltas;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/** What the user wants done with the delta snapshots that follow a full snapshot of etcd-druid. */
public record Increments(boolean ignored, boolean replayed) {
    /** Selects a full snapshot with its increments, by default all of them. */
    SelectedSnapshot select(Source source, Selector selector)
            throws IOException, CommandFailedException, UsageException {
        Place place = source.place();
        refuseIf(ignored, "--ignore-increments");
        refuseIf(place.keys().verifier().isPresent(), "--verify-key, because etcd-druid signs nothing");
        refuseIf(selector instanceof Selector.Latest && !selector.equals(Selector.LATEST), "--before");
        if (place.http().isPresent() || !place.url().path().matches("(.*/)?Full-[^/]*")) {
            throw ErrorReport.usage(
                            "--replay-increments requires a full snapshot of etcd-druid in a directory or store",
                            "specify its Full-… file")
                    .asException();
        }
        return new DruidSnapshot(
                source, selector instanceof Selector.At(RestorePoint point) ? point : new RestorePoint.AtEnd());
    }

    private static void refuseIf(boolean given, String other) throws CommandFailedException {
        if (given) {
            throw ErrorReport.usage("--replay-increments cannot be combined with " + other, "omit one of them")
                    .asException();
        }
    }

    /**
     * Fails if there are later delta snapshots, unless the user chose to ignore them.
     *
     * @param name the snapshot's name, without its directory
     * @param siblings the names in the same directory
     */
    private void requireNone(String name, Collection<String> siblings) throws CommandFailedException {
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

    /** Checks a stored snapshot. Only etcd-druid's needs a listing, and a directory may contain millions of objects. */
    void requireNone(ObjectStore store, ObjectKey key) throws IOException, CommandFailedException {
        if (key.name().startsWith("Full-")) {
            requireNone(key.name(), DruidDeltas.in(store, ObjectPrefix.ROOT));
        }
    }

    /** Checks a local snapshot. */
    public void requireNone(Path file) throws IOException, CommandFailedException {
        String name = String.valueOf(file.getFileName());
        if (!ignored && name.startsWith("Full-") && Files.exists(file)) {
            try (Stream<Path> files = Files.list(file.toAbsolutePath().resolveSibling("."))) {
                requireNone(
                        name,
                        files.map(one -> String.valueOf(one.getFileName())).toList());
            }
        }
    }
}
