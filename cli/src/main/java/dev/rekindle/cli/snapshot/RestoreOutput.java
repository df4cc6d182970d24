package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Elapsed;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.identity.ClusterIdentity;
import dev.rekindle.localize.identity.PeerUrl;
import dev.rekindle.localize.request.Progress.Step;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.restore.RestoreResult;
import dev.rekindle.localize.restore.RestoreResult.Restored;
import dev.rekindle.salvage.Outcome;
import dev.rekindle.salvage.RolledForward;
import dev.rekindle.source.BuiltSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a successful restore. */
record RestoreOutput(
        RestoreResult result,
        Target target,
        ClusterIdentity cluster,
        OptionalLong bump,
        List<String> warnings,
        Optional<BuiltSnapshot> built,
        Optional<RolledForward> rolledForward)
        implements CommandOutput {
    @Override
    public void writeText(TextOutput out) throws IOException {
        switch (result) {
            case RestoreResult.AlreadyDone _ ->
                out.line("already restored: " + target.dataDir() + " has the same restore ID; nothing was changed");
            case RestoreResult.StartsEmpty(Optional<Path> archived) ->
                out.line("empty: " + target.dataDir()
                        + archived.map(path -> ", old data in " + path).orElse(""));
            case Restored restored -> print(restored, out);
        }
    }

    @Override
    public void writeJson(JsonGenerator json) throws IOException {
        json.writeStartObject();
        switch (result) {
            case RestoreResult.AlreadyDone _ -> {
                json.writeStringField("result", "alreadyDone");
                json.writeStringField("dataDir", target.dataDir().toString());
            }
            case RestoreResult.StartsEmpty(Optional<Path> archived) -> {
                json.writeStringField("result", "startsEmpty");
                json.writeStringField("dataDir", target.dataDir().toString());
                writeArchived(json, archived);
            }
            case Restored restored -> write(restored, json);
        }
        json.writeEndObject();
    }

    private void print(Restored restored, TextOutput out) throws IOException {
        Duration total = restored.timings().values().stream().reduce(Duration.ZERO, Duration::plus);
        out.line("restored: " + target.dataDir());
        var facts = new KeyValueList()
                .add("  member", cluster.local().name() + " " + Long.toHexString(restored.memberId()))
                .add("  cluster", Long.toHexString(restored.clusterId()))
                .add(
                        "  revision",
                        restored.report().bootRevision()
                                + (bump.isPresent()
                                        ? ", raised by " + bump.getAsLong() + " to "
                                                + (restored.report().bootRevision() + bump.getAsLong())
                                                + " and marked compacted"
                                        : ""))
                .add(
                        "  snapshot",
                        ByteSize.of(restored.report().size()) + ", SHA-256 "
                                + restored.report().sha256())
                .add("  time", Elapsed.of(total));
        built.ifPresent(snapshot -> facts.add("  replayed", snapshot.summary()));
        rolledForward.ifPresent(own -> facts.add("  salvaged", own.describe()));
        replayNotes().forEach(note -> facts.add("  note", note));
        restored.archived().ifPresent(path -> facts.add("  old data", path));
        facts.add(
                "  owner",
                owner() + "; if etcd runs as another user: chown -R USER: "
                        + quote(target.dataDir().toRealPath())
                        + (target.walDir().isPresent()
                                ? " " + quote(target.walDir().get().toRealPath())
                                : ""));
        facts.add("  next", next());
        facts.print(out);
    }

    private List<String> replayNotes() {
        return built.map(snapshot -> snapshot.result().notes())
                .or(() -> rolledForward.map(RolledForward::notes))
                .orElse(List.of());
    }

    private String owner() throws IOException {
        return Files.getOwner(target.dataDir().resolve("member")).getName();
    }

    private String next() {
        return (cluster.members().size() > 1
                        ? "restore the other members "
                                + built.map(snapshot -> "with " + snapshot.options())
                                        .orElse("from the same snapshot") + ", then "
                        : "")
                + "start etcd with --name " + quote(cluster.local().name())
                + " --data-dir " + quote(target.dataDir())
                + target.walDir().map(dir -> " --wal-dir " + quote(dir)).orElse("")
                + " --initial-advertise-peer-urls "
                + quote(cluster.local().peerUrls().stream().map(PeerUrl::text).collect(Collectors.joining(",")));
    }

    private static String quote(Object word) {
        return ShellWord.quote(word.toString());
    }

    private void write(Restored restored, JsonGenerator json) throws IOException {
        json.writeStringField("result", "restored");
        json.writeStringField("dataDir", target.dataDir().toString());
        json.writeStringField("walDir", target.walDir().map(Path::toString).orElse(null));
        json.writeStringField("owner", owner());
        json.writeStringField("name", cluster.local().name());
        json.writeStringField("memberId", Long.toHexString(restored.memberId()));
        json.writeStringField("clusterId", Long.toHexString(restored.clusterId()));
        json.writeNumberField("revision", restored.report().bootRevision());
        json.writeNumberField("bumpRevision", bump.orElse(0));
        json.writeNumberField("size", restored.report().size());
        json.writeStringField("sha256", restored.report().sha256());
        writeArchived(json, restored.archived());
        json.writeNumberField("alarms", restored.report().alarms().size());
        json.writeArrayFieldStart("notes");
        for (String note :
                Stream.concat(restored.notes().stream(), replayNotes().stream()).toList()) {
            json.writeString(note);
        }
        json.writeEndArray();
        if (built.isPresent()) {
            built.get().writeJson(json);
        }
        if (rolledForward.isPresent()) {
            json.writeObjectFieldStart("salvage");
            Outcome outcome = rolledForward.get().outcome();
            json.writeStringField("label", outcome.label().toString());
            json.writeNumberField("exactRevision", outcome.exactRevision());
            json.writeBooleanField("complete", outcome.isComplete());
            json.writeEndObject();
        }
        ManifestPrinter.writeWarnings(warnings, json);
        writeTimings(json, restored.timings());
    }

    private static void writeArchived(JsonGenerator json, Optional<Path> archived) throws IOException {
        if (archived.isPresent()) {
            json.writeStringField("archived", archived.get().toString());
        } else {
            json.writeNullField("archived");
        }
    }

    private static void writeTimings(JsonGenerator json, Map<Step, Duration> timings) throws IOException {
        json.writeObjectFieldStart("timingsMillis");
        for (Step step : Step.values()) {
            json.writeNumberField(
                    step.name().toLowerCase(Locale.ROOT),
                    timings.getOrDefault(step, Duration.ZERO).toMillis());
        }
        json.writeEndObject();
    }
}
