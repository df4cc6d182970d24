package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.Manifest.SeenMember;
import dev.rekindle.cli.terminal.Elapsed;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.snapshot.KeyspaceRules;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Prints the manifest of a new backup. */
public final class ManifestPrinter {
    private ManifestPrinter() {}

    /** Prints an indented summary. */
    public static void print(Manifest manifest, TextOutput out) throws IOException {
        Manifest.Source source = manifest.source();
        var facts = new KeyValueList()
                .add("  revision", manifest.snapshot().revision())
                .add("  size", ByteSize.of(manifest.object().size()))
                .add("  sha256", manifest.object().sha256())
                .add(
                        "  from",
                        source.memberName() + " " + source.memberId() + " at " + source.endpoint() + ", etcd "
                                + source.etcdVersion())
                .add("  members", comparison(source))
                .add("  time", Elapsed.of(Duration.ofMillis(manifest.time().durationMillis())));
        warnings(manifest).forEach(warning -> facts.add("  warning", warning));
        facts.print(out);
        for (SeenMember member : source.members()) {
            if (!member.verdict().equals("equal")) {
                out.line("  " + (member.name().isEmpty() ? "(not started)" : member.name()) + " " + member.id() + ": "
                        + member.verdict()
                        + member.reason().map(reason -> ", " + reason).orElse(""));
            }
        }
    }

    /** Writes fields into the current JSON object. */
    public static void write(Manifest manifest, JsonGenerator json) throws IOException {
        Manifest.Source source = manifest.source();
        json.writeNumberField("size", manifest.object().size());
        json.writeStringField("sha256", manifest.object().sha256());
        json.writeNumberField("revision", manifest.snapshot().revision());
        json.writeStringField("clusterId", source.clusterId());
        json.writeStringField("memberId", source.memberId());
        json.writeStringField("memberName", source.memberName());
        json.writeStringField("endpoint", source.endpoint());
        json.writeStringField("etcdVersion", source.etcdVersion());
        json.writeStringField("comparison", source.comparison());
        json.writeStringField("comparedBy", source.comparedBy().orElse(""));
        json.writeBooleanField("withoutQuorum", source.isOfSurvivor());
        json.writeArrayFieldStart("members");
        for (SeenMember member : source.members()) {
            json.writeStartObject();
            json.writeStringField("id", member.id());
            json.writeStringField("name", member.name());
            json.writeBooleanField("isLearner", member.learner());
            json.writeStringField("verdict", member.verdict());
            json.writeStringField("reason", member.reason().orElse(""));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeNumberField("durationMillis", manifest.time().durationMillis());
        writeWarnings(warnings(manifest), json);
    }

    /** Writes the field {@code warnings} into the current JSON object. */
    public static void writeWarnings(List<String> warnings, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("warnings");
        for (String warning : warnings) {
            json.writeString(warning);
        }
        json.writeEndArray();
    }

    private static List<String> warnings(Manifest manifest) {
        return KeyspaceRules.warning(manifest.snapshot().bootRevision()).stream()
                .toList();
    }

    private static String comparison(Manifest.Source source) {
        long equal = source.members().stream()
                .filter(member -> member.verdict().equals("equal"))
                .count();
        return switch (source.comparison()) {
            case "agreed" ->
                equal + " of " + source.members().size() + " have the same keys ("
                        + (source.wasComparedByRows() ? "row by row" : "HashKV") + "), none differs";
            case "others-differ" -> "other members differ from the source and need repair; the snapshot is valid";
            default -> source.isOfSurvivor() ? "NO QUORUM: this data may not be the newest" : "not compared";
        };
    }
}
