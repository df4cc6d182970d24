package dev.rekindle.localize;

import dev.rekindle.localize.datadir.KeptData;
import dev.rekindle.localize.restore.RestoreResult;
import dev.rekindle.localize.restore.RollbackResult;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.Failure;
import dev.rekindle.common.json.JsonArray;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonValue;
import dev.rekindle.common.json.JsonWriter;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.Sizes;
import dev.rekindle.snapshot.SnapshotReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The last line of a run: one JSON object for the termination log, from which the controller reads the result.
 * Kubernetes truncates a termination message at 4096 bytes, so texts are kept short.
 */
record TerminationLine(ExitCode exitCode, String json) {
    private static final int MAX_TEXT_LENGTH = 1000;

    /** Each entry takes about 140 bytes. */
    private static final int MAX_KEPT_ENTRIES = 16;

    static TerminationLine of(RestoreResult result, List<KeptData> kept, LocalizeOptions options, long elapsedMillis) {
        JsonObject.Builder line = start(options.restore(), options.token());
        setAside(line, kept);
        switch (result) {
            case RestoreResult.AlreadyDone done -> {
                line.put("reason", "AlreadyDone")
                        .put("message", "this restore was already completed; nothing was changed");
                done.restoredHashKv().ifPresent(hash -> restoredHashKv(line, hash));
                done.archived().ifPresent(path -> archived(line, path));
            }
            case RestoreResult.StartsEmpty empty -> {
                line.put("reason", "StartsEmpty").put("message", "this member starts empty");
                empty.archived().ifPresent(path -> archived(line, path));
            }
            case RestoreResult.Restored restored -> restored(line, restored);
        }
        line.put("exitCode", ExitCode.DONE.status()).put("elapsedMs", elapsedMillis);
        return new TerminationLine(ExitCode.DONE, JsonWriter.write(line.build()));
    }

    static TerminationLine of(
            RollbackResult result,
            OptionalLong oldRevision,
            List<KeptData> kept,
            LocalizeOptions options,
            long elapsedMillis) {
        JsonObject.Builder line = start(options.restore(), options.token());
        oldRevision.ifPresent(revision -> line.put("oldRevision", revision));
        setAside(line, kept);
        switch (result) {
            case RollbackResult.MovedBack(Path aside) ->
                line.put("reason", "RolledBack")
                        .put("message", "the old data is back in place; the restored data is kept in " + aside)
                        .put("aside", aside.toString());
            case RollbackResult.Unchanged(Optional<Path> aside) -> {
                line.put("reason", "AlreadyDone")
                        .put(
                                "message",
                                aside.isPresent()
                                        ? "this restore was already rolled back; nothing was changed"
                                        : "this restore did not change this member, so there is nothing to roll back");
                aside.ifPresent(path -> line.put("aside", path.toString()));
            }
        }
        line.put("exitCode", ExitCode.DONE.status()).put("elapsedMs", elapsedMillis);
        return new TerminationLine(ExitCode.DONE, JsonWriter.write(line.build()));
    }

    static TerminationLine of(SnapshotTrial trial, LocalizeOptions options, long elapsedMillis) {
        JsonObject.Builder line = start(options.restore(), options.token())
                .put("reason", "Completed")
                .put(
                        "message",
                        trial.whole()
                                ? "the whole snapshot was read here and is valid; nothing was written"
                                : "the snapshot can be read here and starts as expected; nothing was written")
                .put("bytes", trial.bytes());
        line.put("exitCode", ExitCode.DONE.status()).put("elapsedMs", elapsedMillis);
        return new TerminationLine(ExitCode.DONE, JsonWriter.write(line.build()));
    }

    static TerminationLine of(VolumeTrial trial, LocalizeOptions options, long elapsedMillis) {
        List<JsonValue> kept = trial.kept().stream()
                .limit(MAX_KEPT_ENTRIES)
                .<JsonValue>map(one -> JsonObject.builder()
                        .put("name", String.valueOf(one.path().getFileName()))
                        .put("in", String.valueOf(one.path().getName(one.path().getNameCount() - 2)))
                        .put("bytes", one.bytes())
                        .build())
                .toList();
        JsonObject.Builder line = start(options.restore(), options.token())
                .put("reason", "Completed")
                .put("message", Sizes.available(trial.free()) + " are free on this volume; nothing was written")
                .put("freeBytes", trial.free())
                .put("reservedBytes", trial.reserve())
                .put("member", trial.hasMember() ? "Found" : "Missing")
                .put("kept", new JsonArray(kept));
        line.put("exitCode", ExitCode.DONE.status()).put("elapsedMs", elapsedMillis);
        return new TerminationLine(ExitCode.DONE, JsonWriter.write(line.build()));
    }

    static TerminationLine of(ArchiveCommand.Finding finding, LocalizeOptions options, long elapsedMillis) {
        boolean archived = finding == ArchiveCommand.Finding.ARCHIVED;
        return completed(
                start(options.restore(), options.token())
                        .put("message", archived ? "the old data can be moved back" : "this restore has no data here")
                        .put("finding", archived ? "Archived" : "Unchanged"),
                elapsedMillis);
    }

    static TerminationLine deleted(LocalizeOptions options, long elapsedMillis) {
        return completed(
                start(options.restore(), options.token()).put("message", options.archive() + " is deleted"),
                elapsedMillis);
    }

    private static TerminationLine completed(JsonObject.Builder line, long elapsedMillis) {
        line.put("reason", "Completed").put("exitCode", ExitCode.DONE.status()).put("elapsedMs", elapsedMillis);
        return new TerminationLine(ExitCode.DONE, JsonWriter.write(line.build()));
    }

    private static void setAside(JsonObject.Builder line, List<KeptData> kept) {
        if (!kept.isEmpty()) {
            line.put(
                    "setAside",
                    new JsonArray(kept.stream()
                            .<JsonValue>map(one -> JsonObject.builder()
                                    .put("path", one.path().toString())
                                    .put("bytes", one.bytes())
                                    .build())
                            .toList()));
        }
    }

    private static void restored(JsonObject.Builder line, RestoreResult.Restored restored) {
        SnapshotReport report = restored.report();
        line.put("reason", "Restored")
                .put("message", restored.message())
                .put("memberId", Long.toHexString(restored.memberId()))
                .put("clusterId", Long.toHexString(restored.clusterId()))
                .put("size", report.size())
                .put("sha256", report.sha256())
                .put("revision", report.bootRevision());
        contents(line, report);
        restored.restoredHashKv().ifPresent(hash -> restoredHashKv(line, hash));
        restored.archived().ifPresent(path -> archived(line, path));
        Map<String, Long> millis = new TreeMap<>();
        restored.timings().forEach((step, duration) -> millis.put(step.name(), duration.toMillis()));
        JsonObject.Builder timings = JsonObject.builder();
        millis.forEach(timings::put);
        line.put("timingsMs", timings.build());
    }

    /** Adds values to verify the restored members against if there is no manifest. */
    private static void contents(JsonObject.Builder line, SnapshotReport report) {
        line.put("totalKeys", report.totalKeys());
        report.liveKeys().ifPresent(keys -> line.put("liveKeys", keys));
        report.hashKv()
                .ifPresent(hash -> line.put("hashKv", "%08x".formatted(hash.hash()))
                        .put("compactRevision", hash.compactRevision()));
    }

    /** Adds the HashKV that the restored members must return, with any revision bump applied. */
    private static void restoredHashKv(JsonObject.Builder line, HashKv hash) {
        line.put(
                "restoredHashKv",
                JsonObject.builder()
                        .put("hash", "%08x".formatted(hash.hash()))
                        .put("revision", hash.revision())
                        .put("compactRevision", hash.compactRevision())
                        .build());
    }

    private static void archived(JsonObject.Builder line, Path path) {
        line.put("archived", path.toString());
    }

    static TerminationLine of(Failure failure, String restore, String token, long elapsedMillis) {
        JsonObject.Builder line = start(restore, token)
                .put("reason", failure.reason().toString())
                .put("message", truncate(failure.message()));
        if (!failure.expected().isEmpty() || !failure.found().isEmpty()) {
            line.put("expected", truncate(failure.expected())).put("found", truncate(failure.found()));
        }
        line.put("exitCode", failure.exitCode().status()).put("elapsedMs", elapsedMillis);
        return new TerminationLine(failure.exitCode(), JsonWriter.write(line.build()));
    }

    private static JsonObject.Builder start(String restore, String token) {
        JsonObject.Builder line = JsonObject.builder().put("event", "end");
        if (!restore.isEmpty()) {
            line.put("restore", restore);
        }
        return token.isEmpty() ? line : line.put("token", token);
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "…";
    }
}
