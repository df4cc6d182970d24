package dev.rekindle.cli.snapshot;

import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import picocli.CommandLine.Option;

/** The {@code --rev} option. */
final class RevisionOption {
    @Option(
            names = "--rev",
            paramLabel = "N",
            description = "Read at this revision, which must not be compacted (default: 0, the latest).")
    private long revision = SnapshotFile.CURRENT;

    /** Returns the requested revision, resolving 0 to the file's latest. */
    long of(SnapshotFile file) throws CommandFailedException {
        if (revision < 0) {
            throw ErrorReport.usage(
                            "--rev " + revision + " is negative", "use a positive revision, or 0 for the latest")
                    .asException();
        }
        return revision == SnapshotFile.CURRENT ? file.revision() : revision;
    }
}
