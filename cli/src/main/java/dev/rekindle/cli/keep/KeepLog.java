package dev.rekindle.cli.keep;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.retention.PruneOutcome;
import dev.rekindle.backup.retention.PruneReport.Pruned;
import dev.rekindle.cli.console.Answer;
import dev.rekindle.cli.console.ByteSize;
import dev.rekindle.cli.console.Console;
import dev.rekindle.cli.console.Console.JsonAnswer;
import dev.rekindle.cli.console.Elapsed;
import dev.rekindle.cli.console.Printable;
import dev.rekindle.cli.console.TextOutput;
import dev.rekindle.cli.failure.Complaint;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/** Logs the events of {@code rekindle keep} to stdout, one per line. */
final class KeepLog {
    private final Console console;
    private final InstantSource clock;

    KeepLog(Console console, InstantSource clock) {
        this.console = console;
        this.clock = clock;
    }

    void waiting(Instant until) throws IOException {
        say(
                "Waiting",
                "the next backup starts at " + seconds(until),
                json -> json.writeStringField("until", until.toString()));
    }

    void backedUp(String place, BackupResult result) throws IOException {
        Manifest manifest = result.manifest();
        Duration took = Duration.ofMillis(manifest.time().durationMillis());
        long size = manifest.plain().size();
        say(
                "BackedUp",
                "backed up: " + place + result.object().key() + ", " + ByteSize.of(size) + ", revision "
                        + result.report().revision() + ", in " + Elapsed.of(took),
                json -> {
                    json.writeStringField("object", place + result.object().key());
                    json.writeNumberField("size", size);
                    json.writeNumberField("revision", result.report().revision());
                    json.writeNumberField("durationMs", took.toMillis());
                });
    }

    /** Logs the notes and deletions of a retention pass, if any. */
    void tidied(Housekeeping.Pass pass) throws IOException {
        for (String note : pass.notes()) {
            say("RetentionNote", "retention: " + note, json -> json.writeStringField("note", note));
        }
        for (Pruned pruned : pass.report().pruned()) {
            String key = pruned.entry().key().value();
            switch (pruned.outcome()) {
                case PruneOutcome.Deleted _ ->
                    say("Removed", "removed " + key + ", which is past retention", json -> {
                        json.writeStringField("key", key);
                        json.writeNumberField("size", pruned.entry().bytes());
                    });
                case PruneOutcome.Changed(String reason) -> stays(key, reason);
                case PruneOutcome.Refused(String reason) -> stays(key, reason);
                case PruneOutcome.Failed(String reason) -> stays(key, reason);
            }
        }
    }

    private void stays(String key, String reason) throws IOException {
        say("NotRemoved", key + " could not be removed: " + reason, json -> {
            json.writeStringField("key", key);
            json.writeStringField("reason", reason);
        });
    }

    /** Logs a failed backup. */
    void failed(Complaint complaint, Instant again) throws IOException {
        say("Failed", sentence(complaint) + "; retrying at " + seconds(again), json -> {
            details(complaint, json);
            json.writeStringField("again", again.toString());
        });
    }

    void retentionFailed(Complaint complaint) throws IOException {
        say(
                "RetentionFailed",
                "retention stopped: " + sentence(complaint) + "; it runs again after the next backup",
                json -> details(complaint, json));
    }

    /** Logs that the metrics file still has its old values. */
    void metricsFailed(Complaint complaint) throws IOException {
        say("MetricsFailed", "cannot write metrics: " + sentence(complaint), json -> details(complaint, json));
    }

    private static String sentence(Complaint complaint) {
        String compared = complaint.expected().isEmpty()
                ? ""
                : ": expected " + complaint.expected() + ", found " + complaint.found();
        return complaint.what() + compared + (complaint.next().isEmpty() ? "" : "; " + complaint.next());
    }

    private static void details(Complaint complaint, JsonGenerator json) throws IOException {
        json.writeStringField("reason", complaint.reason());
        json.writeStringField("expected", complaint.expected());
        json.writeStringField("found", complaint.found());
        json.writeStringField("next", complaint.next());
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    private void say(String event, String message, JsonAnswer details) throws IOException {
        console.tell(new Line(clock.instant(), event, message, details));
    }

    private record Line(Instant time, String event, String message, JsonAnswer details) implements Answer {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line(seconds(time) + " " + Printable.show(message));
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("time", time.toString());
            json.writeStringField("event", event);
            json.writeStringField("message", message);
            details.writeTo(json);
            json.writeEndObject();
        }
    }
}
