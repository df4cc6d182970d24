package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select a point in time. */
public final class PointOptions {
    @Option(
            names = "--at",
            paramLabel = "TIME|end",
            description =
                    "Apply the recorded changes up to this time, such as 14:03:07, 2026-12-26T13:03:07Z or '5m ago', or to their end. The default zone is this machine's.")
    private Optional<String> at = Optional.empty();

    @Option(names = "--at-revision", paramLabel = "N", description = "Apply the recorded changes up to this revision.")
    private Optional<Long> revision = Optional.empty();

    @Option(
            names = "--timeline",
            paramLabel = "NAME",
            description = "With --at-revision: the timeline, if several have that revision (see rekindle list).")
    private Optional<String> timeline = Optional.empty();

    /** Returns the point, if one is given, and echoes its time. */
    public Optional<TypedPoint> parse(Console console) throws CommandFailedException {
        return TypedPoint.parse(at, revision, timeline, console);
    }
}
