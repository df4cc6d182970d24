package dev.rekindle.source.flags;

import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Caller;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags that select a state in a directory. */
public final class PointFlags {
    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "The newest full backup that was complete before this time.")
    private Optional<String> before = Optional.empty();

    @Option(
            names = "--at",
            paramLabel = "TIME|end",
            description =
                    "The recorded state at this time, such as 14:03:07, 2026-12-26T13:03:07Z or '5m ago', or at the end of the change log. The default zone is this machine's.")
    private Optional<String> at = Optional.empty();

    @Option(names = "--at-revision", paramLabel = "N", description = "The recorded state at this revision.")
    private Optional<Long> revision = Optional.empty();

    @Option(
            names = "--timeline",
            paramLabel = "NAME",
            description = "With --at-revision: the timeline, if several have that revision (see rekindle list).")
    private Optional<String> timeline = Optional.empty();

    /** Returns {@code --before} as it was typed. */
    public Optional<String> before() {
        return before;
    }

    /** Returns the point, if one is given, and echoes its time. */
    public Optional<TypedPoint> point(Caller caller) throws CommandFailedException {
        if (before.isPresent() && (at.isPresent() || revision.isPresent())) {
            throw ErrorReport.usage("--before, --at and --at-revision are mutually exclusive", "pass one of them")
                    .asException();
        }
        return TypedPoint.parse(at, revision, timeline, caller);
    }

    /** Returns what is asked for, by default {@link Selector#LATEST}, and echoes its time. */
    public Selector selector(Caller caller) throws CommandFailedException {
        Optional<TypedPoint> point = point(caller);
        return point.isPresent()
                ? new Selector.At(point.get().toPoint())
                : new Selector.Latest(
                        TypedPoint.parseTime("--before", before, caller).orElse(Instant.MAX));
    }
}
