package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.source.ChangeHistory;
import dev.rekindle.source.Source;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.PlaceArgument;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle log}. */
@Command(
        name = "log",
        header = "Lists the changes that a continuous backup has recorded.",
        description = {
            "Oldest first, and never with values. TIME is the last recorded time before the change, usually less than a second earlier. To restore the state just before a change, pass its TIME to restore --at, or its REVISION minus 1 to --at-revision."
        },
        footer = {
            "  rekindle log s3://backups/live/ --since 14:00 --prefix /registry/namespaces/",
            "  rekindle log s3://backups/live/ -o json"
        })
final class LogCommand implements Subcommand {
    @Mixin
    private final PlaceArgument place = new PlaceArgument();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Start at this time, such as 14:00, 2026-12-26T13:00:00Z or '5m ago'. The default zone is this machine's.")
    private Optional<String> since = Optional.empty();

    @Option(names = "--until", paramLabel = "TIME", description = "End at this time.")
    private Optional<String> until = Optional.empty();

    @Option(
            names = "--prefix",
            paramLabel = "KEY",
            description = "List only keys that start with this, as they are printed.")
    private String prefix = "";

    @Override
    public void run(Console console) throws Exception {
        Instant from = TypedPoint.parseTime("--since", since, console).orElse(Instant.MIN);
        Instant to = TypedPoint.parseTime("--until", until, from, console).orElse(Instant.MAX);
        if (from.isAfter(to)) {
            throw ErrorReport.usage("--since is after --until", "swap them, or add the date")
                    .asException();
        }
        try (var source = new Source(place.place().asDirectory(), console)) {
            LogIndex index = source.repository().index(onlyLog(source));
            if (index.layout().last().isEmpty()) {
                throw ErrorReport.of(
                                ExitCode.ENVIRONMENT,
                                "SourceNotFound",
                                source.place()
                                        + " has no change log; check the path, or record one with rekindle keep --continuous")
                        .asException();
            }
            if (index.runs().isEmpty()) {
                // No segment can be trusted, and this says why.
                StoredSegment _ =
                        index.log().header(index.layout().spans().getFirst().first());
            }
            ChangeHistory history = new ChangeHistory(index, from, to).listed();
            index.window().gaps().stream()
                    .filter(gap -> !gap.to().isBefore(from) && !gap.from().isAfter(to))
                    .forEach(gap ->
                            console.note("warning: gap from " + gap.from() + " to " + gap.to() + ": " + gap.cause()));
            console.result(new Changes(history, prefix));
        }
    }

    /** Returns the directory that has the log. If there is none, it is the place itself, whose log is empty. */
    private static ObjectPrefix onlyLog(Source source) throws IOException, CommandFailedException {
        List<ObjectPrefix> logs = source.repository().catalogue().logs();
        if (logs.size() > 1 && !logs.contains(ObjectPrefix.ROOT)) {
            var message = new StringJoiner(", ", "there are several change logs; name one directory: ", "");
            for (ObjectPrefix directory : logs) {
                message.add(source.argument(directory.value()));
            }
            throw new LogException(LogException.Reason.AMBIGUOUS, message.toString());
        }
        return logs.size() == 1 ? logs.getFirst() : ObjectPrefix.ROOT;
    }

    private record Changes(ChangeHistory history, String prefix) implements CommandOutput {
        private interface RowWriter {
            void write(String timeline, String time, long revision, String operation, String key) throws IOException;
        }

        private void forEach(RowWriter rows) throws IOException {
            history.forEach((timeline, before, revision) -> {
                for (Change change : revision.changes()) {
                    String key = Printable.escape(change.keyValue().keyBytes());
                    if (key.startsWith(prefix)) {
                        rows.write(
                                timeline,
                                before.toString(),
                                revision.number(),
                                change.deletion() ? "delete" : "put",
                                key);
                    }
                }
            });
        }

        @Override
        public void writeText(TextOutput out) throws IOException {
            var table = new Table(
                    out, Column.left("TIME"), Column.right("REVISION"), Column.left("OPERATION"), Column.left("KEY"));
            forEach((_, time, revision, operation, key) -> table.row(time, Long.toString(revision), operation, key));
            table.end();
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            forEach((timeline, time, revision, operation, key) -> {
                start(json);
                json.writeStartObject();
                json.writeStringField("time", time);
                json.writeStringField("timeline", timeline);
                json.writeNumberField("revision", revision);
                json.writeStringField("operation", operation);
                json.writeStringField("key", key);
                json.writeEndObject();
            });
            start(json);
            json.writeEndArray();
            json.writeEndObject();
        }

        /** Starts late, so that stdout is still free for the error about a missing key. */
        private static void start(JsonGenerator json) throws IOException {
            if (json.getOutputContext().inRoot()) {
                json.writeStartObject();
                json.writeArrayFieldStart("changes");
            }
        }
    }
}
