package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code list} says about the lines of history, and about {@code --latest}. The nested records are its JSON.
 *
 * @param ignored the history records that cannot be trusted or read
 */
record HistoryListing(List<Line> lines, List<String> ignored, Latest latest) {
    /** A line is unexplained if it follows another one, and no record tells why. */
    record Line(
            String clusterId,
            Instant from,
            Instant to,
            long firstRevision,
            long lastRevision,
            boolean undone,
            boolean unexplained,
            List<HistoryRecord> records) {}

    record Latest(Optional<String> key, List<String> warnings, Optional<Refusal> refusal) {}

    record Refusal(String reason, String message, String next) {}

    static HistoryListing read(Source source) throws IOException, CommandFailedException {
        var lines = new ArrayList<Line>();
        for (History.Line line : source.repository().history().lines()) {
            List<Observation> seen = line.observations();
            lines.add(new Line(
                    seen.getFirst().clusterId(),
                    seen.getFirst().from(),
                    seen.stream().map(Observation::to).max(Instant::compareTo).orElseThrow(),
                    seen.stream().mapToLong(Observation::firstRevision).min().orElseThrow(),
                    seen.stream().mapToLong(Observation::lastRevision).max().orElseThrow(),
                    line.undone(),
                    !lines.isEmpty() && line.records().isEmpty(),
                    line.records()));
        }
        return new HistoryListing(
                lines, source.repository().catalogue().history().ignored(), latest(source));
    }

    private static Latest latest(Source source) throws IOException, CommandFailedException {
        try {
            Chosen chosen = source.repository().resolve(Selector.LATEST, Set.of());
            return new Latest(
                    Optional.of(chosen.backup().key().value()),
                    Stream.concat(chosen.warnings().stream(), chosen.newerChanges().stream())
                            .toList(),
                    Optional.empty());
        } catch (RefusalException | ObjectStoreException e) {
            ErrorReport error = e instanceof RefusalException refusal
                    ? source.refusal(refusal, Selector.LATEST)
                    : ErrorReports.of(e);
            return new Latest(
                    Optional.empty(),
                    List.of(),
                    Optional.of(new Refusal(error.reason(), error.message(), error.next())));
        }
    }

    void writeText(TextOutput out) throws IOException {
        if (lines.size() < 2
                && ignored.isEmpty()
                && lines.stream().allMatch(line -> line.records().isEmpty())) {
            return;
        }
        var text = new ArrayList<>(List.of("", "history, oldest first:"));
        for (Line line : lines) {
            text.add("  " + seconds(line.from()) + " to " + seconds(line.to()) + "  cluster " + line.clusterId()
                    + ", revisions " + line.firstRevision() + " to " + line.lastRevision()
                    + (line.unexplained() ? ", UNEXPLAINED: emptied, restored without a record, or another etcd" : "")
                    + line.records().stream().map(each -> ", " + describe(each)).collect(Collectors.joining()));
        }
        ignored.forEach(each -> text.add("  ignored " + each));
        latest.key().ifPresent(key -> text.add("--latest takes " + key));
        latest.warnings().forEach(warning -> text.add("  warning: " + warning));
        latest.refusal()
                .ifPresent(why -> text.addAll(List.of("--latest refuses: " + why.message(), "  next: " + why.next())));
        for (String line : text) {
            out.line(Printable.sanitize(line));
        }
    }

    private static String describe(HistoryRecord record) {
        return switch (record.kind()) {
            case RESTORED ->
                "restored at " + seconds(record.time())
                        + record.source().map(from -> " from " + from).orElse("");
            case UNDONE -> "UNDONE at " + seconds(record.time());
            case ACCEPTED -> "accepted from revision " + record.revision();
        };
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    void writeFields(JsonGenerator json) throws IOException {
        JsonMapper mapper = ManifestJson.newMapper();
        json.writeFieldName("history");
        mapper.writeTree(json, mapper.<JsonNode>valueToTree(this));
    }
}
