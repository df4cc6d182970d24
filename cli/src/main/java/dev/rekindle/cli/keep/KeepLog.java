package dev.rekindle.cli.keep;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.cli.snapshot.ManifestPrinter;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Console.JsonContent;
import dev.rekindle.cli.terminal.Elapsed;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.retention.PruneJob;
import dev.rekindle.repository.retention.PruneOutcome;
import dev.rekindle.repository.retention.PruneReport.Pruned;
import dev.rekindle.source.failure.ErrorReport;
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
        log(
                "Waiting",
                "the next backup starts at " + seconds(until),
                json -> json.writeStringField("until", until.toString()));
    }

    void backedUp(String location, BackupResult result) throws IOException {
        Manifest manifest = result.manifest();
        Duration took = Duration.ofMillis(manifest.time().durationMillis());
        long size = manifest.plain().size();
        log(
                "BackedUp",
                "backed up: " + location + result.object().key() + ", " + ByteSize.of(size) + ", revision "
                        + result.report().revision() + ", in " + Elapsed.of(took),
                json -> {
                    json.writeStringField("object", location + result.object().key());
                    json.writeNumberField("size", size);
                    json.writeNumberField("revision", result.report().revision());
                    json.writeNumberField("durationMs", took.toMillis());
                });
        for (String warning : ManifestPrinter.warnings(manifest)) {
            log("BackupNote", "warning: " + warning, json -> json.writeStringField("note", warning));
        }
    }

    /** Logs the notes and deletions of a retention pass, if any. */
    void retentionDone(PruneJob.Pass pass) throws IOException {
        deleted(pass, ", which is past retention");
    }

    void madeRoom(PruneJob.Pass pass) throws IOException {
        deleted(pass, " to make room for the next backup");
    }

    private void deleted(PruneJob.Pass pass, String why) throws IOException {
        for (String note : pass.notes()) {
            log("RetentionNote", "retention: " + note, json -> json.writeStringField("note", note));
        }
        for (Pruned pruned : pass.report().pruned()) {
            String key = pruned.entry().key().value();
            switch (pruned.outcome()) {
                case PruneOutcome.Deleted _ ->
                    log("Removed", "removed " + key + why, json -> {
                        json.writeStringField("key", key);
                        json.writeNumberField("size", pruned.entry().bytes());
                    });
                case PruneOutcome.Changed(String reason) -> notRemoved(key, reason);
                case PruneOutcome.Refused(String reason) -> notRemoved(key, reason);
                case PruneOutcome.Failed(String reason) -> notRemoved(key, reason);
            }
        }
    }

    private void notRemoved(String key, String reason) throws IOException {
        log("NotRemoved", key + " could not be removed: " + reason, json -> {
            json.writeStringField("key", key);
            json.writeStringField("reason", reason);
        });
    }

    void drilled(KeptDrills.Run run) throws IOException {
        boolean passed = run.failure().isEmpty();
        log(
                passed ? "DrillPassed" : "DrillFailed",
                (passed ? "the drill passed: " : "the drill failed: ") + run.message(),
                json -> {
                    json.writeStringField("reason", run.failure().orElse(""));
                    json.writeStringField("report", run.report().orElse(""));
                });
    }

    void continuous(String message) throws IOException {
        log("ContinuousNote", "continuous backup: " + message, json -> json.writeStringField("note", message));
    }

    void notStored(String message) throws IOException {
        log("ChangesNotStored", "continuous backup: " + message, json -> json.writeStringField("note", message));
    }

    void walGap(String cause) throws IOException {
        String message = cause + "; back up more often, pass --continuous, or raise etcd's --max-wals";
        log("WalGap", "warning: " + message, json -> json.writeStringField("note", message));
    }

    void baseNeeded(String why) throws IOException {
        log(
                "BaseNeeded",
                "taking a full backup for the change log: " + why,
                json -> json.writeStringField("note", why));
    }

    void recording(LogStatus status) throws IOException {
        if (status.recording()) {
            log(
                    "Recording",
                    "recording every change"
                            + status.window()
                                    .last()
                                    .flatMap(status.window()::checkedFrom)
                                    .map(from -> "; restorable without a gap from " + from)
                                    .orElse(""),
                    json -> json.writeNumberField("gaps", status.window().gaps().size()));
        } else {
            log(
                    "NotRecording",
                    "new changes cannot be restored"
                            + status.problem().map(why -> ": " + why).orElse(""),
                    _ -> {});
        }
    }

    /** Logs a failed backup. */
    void failed(ErrorReport error, Instant retryAt) throws IOException {
        log("Failed", describe(error) + "; retrying at " + seconds(retryAt), json -> {
            details(error, json);
            json.writeStringField("again", retryAt.toString());
        });
    }

    void retentionFailed(ErrorReport error) throws IOException {
        log(
                "RetentionFailed",
                "retention stopped: " + describe(error) + "; it runs again after the next backup",
                json -> details(error, json));
    }

    /** Logs that the metrics file still has its old values. */
    void metricsFailed(ErrorReport error) throws IOException {
        log("MetricsFailed", "cannot write metrics: " + describe(error), json -> details(error, json));
    }

    static String describe(ErrorReport error) {
        String compared =
                error.expected().isEmpty() ? "" : ": expected " + error.expected() + ", found " + error.found();
        return error.message() + compared + (error.next().isEmpty() ? "" : "; " + error.next());
    }

    private static void details(ErrorReport error, JsonGenerator json) throws IOException {
        json.writeStringField("reason", error.reason());
        json.writeStringField("expected", error.expected());
        json.writeStringField("found", error.found());
        json.writeStringField("next", error.next());
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    private void log(String event, String message, JsonContent details) throws IOException {
        synchronized (console) {
            console.event(new Line(clock.instant(), event, message, details));
        }
    }

    private record Line(Instant time, String event, String message, JsonContent details) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line(seconds(time) + " " + Printable.sanitize(message));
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
