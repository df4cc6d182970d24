package dev.rekindle.cli.node;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.node.NodeOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The result of a node command. The plan is in the JSON only, because stderr has shown it. */
record NodeOutput(NodeOutcome outcome, List<String> plan) implements CommandOutput {
    @Override
    public void writeText(TextOutput out) throws IOException {
        out.line(Printable.sanitize(outcome.summary()));
        var facts = new KeyValueList();
        outcome.facts()
                .forEach((name, value) -> facts.add(
                        "  " + name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT), Printable.sanitize(value)));
        facts.print(out);
        if (!outcome.remaining().isEmpty()) {
            out.line("");
            out.line("Left to do:");
        }
        for (String step : outcome.remaining()) {
            out.line("  " + Printable.sanitize(step));
        }
        int steps = outcome.remaining().size();
        if (steps > 0) {
            out.line(steps == 1 ? "1 step remains." : steps + " steps remain.");
        }
    }

    @Override
    public void writeJson(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField("result", outcome.result().name().toLowerCase(Locale.ROOT));
        json.writeStringField("message", outcome.summary());
        for (var fact : outcome.facts().entrySet()) {
            json.writeStringField(fact.getKey(), fact.getValue());
        }
        write(json, "plan", plan);
        write(json, "remaining", outcome.remaining());
        write(json, "faults", outcome.faults());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String field, List<String> lines) throws IOException {
        json.writeFieldName(field);
        json.writeArray(lines.toArray(String[]::new), 0, lines.size());
    }
}
