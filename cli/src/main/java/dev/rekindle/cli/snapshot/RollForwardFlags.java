package dev.rekindle.cli.snapshot;

import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags with which a restore keeps the writes of the member that it replaces. */
public final class RollForwardFlags {
    @Option(
            names = "--roll-forward",
            description =
                    "Keep the member's newer writes, also mistakes: apply its WAL to a backup, an empty db or its own db. --at-revision stops earlier. The old data is archived.")
    private boolean rollForward;

    @Option(
            names = "--allow-unconfirmed",
            description = "With --roll-forward: accept a result that is in doubt, or that stops before the WAL's end.")
    private boolean allowUnconfirmed;

    public boolean isGiven() {
        return rollForward;
    }

    public boolean allowsUnconfirmed() {
        return allowUnconfirmed;
    }

    /** Rejects what a WAL cannot select. */
    public void check(Optional<TypedPoint> point, Optional<String> before) throws CommandFailedException {
        if (allowUnconfirmed && !rollForward) {
            throw ErrorReport.usage("--allow-unconfirmed requires --roll-forward", "pass both or neither")
                    .asException();
        }
        if (rollForward
                && (before.isPresent()
                        || point.flatMap(TypedPoint::at).isPresent()
                        || point.flatMap(TypedPoint::timeline).isPresent())) {
            throw ErrorReport.usage(
                            "--roll-forward cannot be combined with --at, --before or --timeline, because a WAL has no times",
                            "stop with --at-revision; rekindle salvage --list shows the revisions")
                    .asException();
        }
        if (rollForward
                && point.flatMap(TypedPoint::revision)
                        .filter(revision -> revision < 1)
                        .isPresent()) {
            throw ErrorReport.usage("--at-revision must be at least 1", "rekindle salvage --list shows the revisions")
                    .asException();
        }
    }
}
