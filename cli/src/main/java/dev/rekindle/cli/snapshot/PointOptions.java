package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.TimeParser;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.recovery.failure.CommandFailedException;
import dev.rekindle.recovery.failure.ErrorReport;
import dev.rekindle.recovery.lookup.TypedPoint;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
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
        if (at.isPresent() && revision.isPresent()) {
            throw ErrorReport.usage("--at and --at-revision are mutually exclusive", "pass one of them")
                    .asException();
        }
        if (timeline.isPresent() && revision.isEmpty()) {
            throw ErrorReport.usage("--timeline requires --at-revision", "omit it: a time selects its own timeline")
                    .asException();
        }
        Optional<Instant> time = time("--at", at.filter(text -> !text.equals("end")), console);
        return at.isEmpty() && revision.isEmpty()
                ? Optional.empty()
                : Optional.of(new TypedPoint(at, time.map(Instant::toString), revision, timeline));
    }

    /** Parses the time of an option, and echoes it with its zone. */
    public static Optional<Instant> time(String option, Optional<String> typed, Console console)
            throws CommandFailedException {
        try {
            Optional<Instant> time =
                    typed.map(text -> TimeParser.parse(text, ZonedDateTime.now(ZoneId.systemDefault())));
            time.ifPresent(parsed -> console.note(option + " is " + TimeParser.echo(parsed, ZoneId.systemDefault())));
            return time;
        } catch (IllegalArgumentException e) {
            throw ErrorReport.of(ExitCode.USAGE, Reason.BAD_REQUEST.toString(), option + ": " + e.getMessage())
                    .asException();
        }
    }
}
