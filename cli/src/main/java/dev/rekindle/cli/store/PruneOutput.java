package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.retention.Decision;
import dev.rekindle.repository.retention.PruneOutcome;
import dev.rekindle.repository.retention.PruneReport;
import dev.rekindle.repository.retention.PruneReport.Pruned;
import dev.rekindle.repository.retention.RetentionPlan;
import dev.rekindle.repository.retention.RetentionPlan.PlannedEntry;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A retention plan and, unless this is a dry run, its outcome.
 *
 * @param swept the number of abandoned uploads deleted
 */
record PruneOutput(
        String location, RetentionPlan plan, Optional<PruneReport> report, int swept, Optional<LogPrune> logs)
        implements CommandOutput {
    @Override
    public void writeText(TextOutput out) throws IOException {
        var table = new Table(
                out,
                Column.left("TAKEN"),
                Column.right("SIZE"),
                Column.left("DECISION"),
                Column.left("KEY"),
                Column.left("WHY"));
        for (PlannedEntry decided : plan.decisions()) {
            CatalogueEntry entry = decided.entry();
            table.row(
                    entry.time().truncatedTo(ChronoUnit.SECONDS).toString(),
                    ByteSize.of(entry.size()),
                    outcome(entry).map(PruneOutput::label).orElse(label(decided.decision())),
                    entry.key().value(),
                    outcome(entry)
                            .flatMap(PruneOutput::reason)
                            .orElse(decided.decision().explanation()));
        }
        table.end();
        out.line("");
        for (String note : plan.notes()) {
            out.line("note: " + note);
        }
        out.line(summary());
        if (logs.isPresent()) {
            out.line((report.isEmpty() ? "dry run: would remove " : "removed ")
                    + logs.get().segments() + " segments of change logs, "
                    + ByteSize.of(logs.get().bytes()));
        }
        if (swept > 0) {
            out.line("removed " + swept + (swept == 1 ? " unfinished upload" : " unfinished uploads")
                    + " older than a day");
        }
    }

    private String summary() {
        int all = plan.decisions().size();
        int selected = plan.deletions().size();
        if (all == 0) {
            return "no backups in " + location;
        }
        if (selected == 0) {
            long next = plan.decisions().stream()
                    .filter(decided -> decided.decision() instanceof Decision.Candidate)
                    .count();
            return (report.isEmpty() ? "dry run: " : "") + "nothing to remove from " + location + ", all " + all
                    + " kept" + (next > 0 ? "; " + next + " will be removed if the next run selects them again" : "");
        }
        if (report.isEmpty()) {
            return "dry run: " + selected + " of " + all + " would be removed from " + location;
        }
        long removed = report.get().pruned().stream()
                .filter(pruned -> pruned.outcome() instanceof PruneOutcome.Deleted)
                .count();
        return "removed " + removed + " of " + selected + " selected backups from " + location + ", "
                + ByteSize.of(report.get().freedBytes()) + " freed including manifests";
    }

    @Override
    public void writeJson(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField("store", location);
        json.writeBooleanField("dryRun", report.isEmpty());
        json.writeStringField("plannedAt", plan.plannedAt().toString());
        json.writeArrayFieldStart("notes");
        for (String note : plan.notes()) {
            json.writeString(note);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("backups");
        for (PlannedEntry decided : plan.decisions()) {
            CatalogueEntry entry = decided.entry();
            json.writeStartObject();
            json.writeStringField("key", entry.key().value());
            json.writeStringField("time", entry.time().toString());
            json.writeNumberField("size", entry.size());
            json.writeStringField("decision", label(decided.decision()));
            json.writeStringField("why", decided.decision().explanation());
            Optional<PruneOutcome> outcome = outcome(entry);
            if (outcome.isPresent()) {
                json.writeStringField("outcome", label(outcome.get()));
                json.writeStringField("reason", reason(outcome.get()).orElse(""));
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        if (logs.isPresent()) {
            json.writeNumberField("logSegments", logs.get().segments());
            json.writeNumberField("logBytes", logs.get().bytes());
        }
        json.writeNumberField("sweptUploads", swept);
        json.writeNumberField("freedBytes", report.map(PruneReport::freedBytes).orElse(0L));
        json.writeEndObject();
    }

    private Optional<PruneOutcome> outcome(CatalogueEntry entry) {
        return report.stream()
                .flatMap(done -> done.pruned().stream())
                .filter(pruned -> pruned.entry().key().equals(entry.key()))
                .map(Pruned::outcome)
                .findFirst();
    }

    private static String label(Decision decision) {
        return switch (decision) {
            case Decision.Keep _ -> "keep";
            case Decision.Delete _ -> "remove";
            case Decision.Candidate _ -> "next time";
            case Decision.Hold _ -> "hold";
        };
    }

    private static String label(PruneOutcome outcome) {
        return switch (outcome) {
            case PruneOutcome.Deleted _ -> "removed";
            case PruneOutcome.Changed _ -> "left alone";
            case PruneOutcome.Refused _ -> "refused";
            case PruneOutcome.Failed _ -> "failed";
        };
    }

    /** Returns why a deletion did not happen, or empty if it succeeded. */
    static Optional<String> reason(PruneOutcome outcome) {
        return switch (outcome) {
            case PruneOutcome.Deleted _ -> Optional.empty();
            case PruneOutcome.Changed(String reason) -> Optional.of(reason);
            case PruneOutcome.Refused(String reason) -> Optional.of(reason);
            case PruneOutcome.Failed(String reason) -> Optional.of(reason);
        };
    }
}
