package dev.rekindle.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.TimeParser;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A point in time as a user gave it. Two are equal if they were typed alike, so that {@code 5m ago} resumes a restore.
 *
 * @param time what {@code at} meant when it was typed; empty for the end
 */
public record TypedPoint(
        Optional<String> at, Optional<String> time, Optional<Long> revision, Optional<String> timeline) {
    /** Returns the point, if one is given, and echoes its time. */
    public static Optional<TypedPoint> parse(
            Optional<String> at, Optional<Long> revision, Optional<String> timeline, Caller caller)
            throws CommandFailedException {
        if (at.isPresent() && revision.isPresent()) {
            throw ErrorReport.usage("--at and --at-revision are mutually exclusive", "pass one of them")
                    .asException();
        }
        if (timeline.isPresent() && revision.isEmpty()) {
            throw ErrorReport.usage("--timeline requires --at-revision", "omit it: a time selects its own timeline")
                    .asException();
        }
        Optional<Instant> time = parseTime("--at", at.filter(text -> !text.equals("end")), caller);
        return at.isEmpty() && revision.isEmpty()
                ? Optional.empty()
                : Optional.of(new TypedPoint(at, time.map(Instant::toString), revision, timeline));
    }

    /** Parses the time of an option, and echoes it with its zone. */
    public static Optional<Instant> parseTime(String option, Optional<String> typed, Caller caller)
            throws CommandFailedException {
        return parseTime(option, typed, Instant.MIN, caller);
    }

    /** Parses the end of a period that begins at {@code start}. */
    public static Optional<Instant> parseTime(String option, Optional<String> typed, Instant start, Caller caller)
            throws CommandFailedException {
        try {
            Optional<Instant> time =
                    typed.map(text -> TimeParser.parse(text, ZonedDateTime.now(ZoneId.systemDefault()), start));
            time.ifPresent(parsed -> caller.note(option + " is " + TimeParser.echo(parsed, ZoneId.systemDefault())));
            return time;
        } catch (IllegalArgumentException e) {
            throw ErrorReport.of(ExitCode.USAGE, Reason.BAD_REQUEST.toString(), option + ": " + e.getMessage())
                    .asException();
        }
    }

    /** Returns the point to search for. */
    public RestorePoint toPoint() {
        if (revision.isPresent()) {
            return new RestorePoint.AtRevision(revision.get(), timeline);
        }
        return time.isPresent() ? new RestorePoint.AtTime(Instant.parse(time.get())) : new RestorePoint.AtEnd();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TypedPoint that
                && at.equals(that.at)
                && revision.equals(that.revision)
                && timeline.equals(that.timeline);
    }

    @Override
    public int hashCode() {
        return Objects.hash(at, revision, timeline);
    }
}
