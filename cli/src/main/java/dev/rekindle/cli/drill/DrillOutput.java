package dev.rekindle.cli.drill;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The drill's result: a summary as text, because the steps were already printed, or the whole report as JSON.
 *
 * @param page the HTML report, if one was written
 */
record DrillOutput(DrillReport report, Optional<Path> page) implements CommandOutput {
    @Override
    public void writeText(TextOutput out) throws IOException {
        for (DamageResult refusal : report.refusals()) {
            String mark = refusal.verdict() == DrillVerdict.PROVED ? "refused " : "ACCEPTED";
            out.line(String.format(Locale.ROOT, "        %s  %-50s %s", mark, refusal.damage(), refusal.reason()));
        }
        String figures = Fact.describe(report.headlines(), "; ");
        out.line("");
        if (page.isPresent()) {
            out.line("Report: " + page.get());
        }
        out.line((report.verified() ? "PROVED: the data can be restored; " : "NOT PROVED; ") + figures);
    }

    @Override
    public void writeJson(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeBooleanField("proved", report.verified());
        json.writeNumberField("exitCode", report.exitCode().status());
        json.writeStringField("subject", report.subject());
        json.writeStringField("started", report.started().toString());
        json.writeNumberField("durationMillis", report.took().toMillis());
        json.writeArrayFieldStart("steps");
        for (DrillStepResult step : report.steps()) {
            json.writeStartObject();
            json.writeStringField("claim", step.claim());
            json.writeStringField("verdict", step.verdict().name());
            json.writeNumberField("durationMillis", step.took().toMillis());
            json.writeStringField("message", step.message());
            writeFacts(json, "facts", step.facts());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("refusals");
        for (DamageResult refusal : report.refusals()) {
            json.writeStartObject();
            json.writeStringField("damage", refusal.damage());
            json.writeStringField("known", refusal.checkedAgainst());
            json.writeStringField("verdict", refusal.verdict().name());
            json.writeStringField("reason", refusal.reason());
            json.writeStringField("message", refusal.message());
            json.writeNumberField("durationMillis", refusal.took().toMillis());
            json.writeEndObject();
        }
        json.writeEndArray();
        writeFacts(json, "headlines", report.headlines());
        writeFacts(json, "identity", report.identity());
        json.writeArrayFieldStart("warnings");
        for (String warning : report.warnings()) {
            json.writeString(warning);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void writeFacts(JsonGenerator json, String field, List<Fact> facts) throws IOException {
        json.writeObjectFieldStart(field);
        for (Fact fact : facts) {
            json.writeStringField(fact.name(), fact.value());
        }
        json.writeEndObject();
    }
}
