package dev.rekindle.cli.salvage;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.salvage.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what a roll-forward gives, for both commands. */
record OutcomeOutput(Outcome outcome, List<String> notes) {
    private static final int MAX_PRINTED_KEYS = 5;

    void addTo(KeyValueList facts) {
        facts.add("  base", outcome.baseName() + ", at revision " + outcome.baseRevision());
        outcome.doubts().forEach(doubt -> facts.add("  doubt", doubt.text()));
        outcome.stop().ifPresent(stop -> {
            facts.add("  stopped", stop);
            if (!stop.keys().isEmpty()) {
                facts.add(
                        "  keys left",
                        keys(stop).limit(MAX_PRINTED_KEYS).collect(Collectors.joining(", "))
                                + (stop.keys().size() > MAX_PRINTED_KEYS
                                        ? ", and more; -o json lists up to 1,000"
                                        : ""));
            }
        });
        notes.forEach(note -> facts.add("  note", note));
    }

    private static Stream<String> keys(Outcome.Stop stop) {
        return stop.keys().stream().map(key -> Printable.escape(key.toByteArray()));
    }

    void writeFields(JsonGenerator json) throws IOException {
        json.writeStringField("label", outcome.label().toString());
        json.writeNumberField("revision", outcome.revision());
        json.writeNumberField("exactRevision", outcome.exactRevision());
        json.writeBooleanField("complete", outcome.isComplete());
        json.writeObjectFieldStart("base");
        json.writeStringField("kind", outcome.baseKind().toString());
        json.writeStringField("name", outcome.baseName());
        json.writeNumberField("revision", outcome.baseRevision());
        json.writeEndObject();
        writeTexts(
                json,
                "doubts",
                outcome.doubts().stream().map(Outcome.Doubt::text).toList());
        if (outcome.stop().isPresent()) {
            json.writeObjectFieldStart("stopped");
            json.writeStringField("cause", outcome.stop().get().cause());
            json.writeNumberField("entries", outcome.stop().get().entries());
            writeTexts(json, "keys", keys(outcome.stop().get()).toList());
            json.writeEndObject();
        }
        writeTexts(json, "notes", notes);
    }

    static void writeTexts(JsonGenerator json, String name, List<String> texts) throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }
}
