package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.Elapsed;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Manifest.SeenMember;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.snapshot.KeyspaceRules;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
        manifest.controlPlane()
                .ifPresent(plane -> facts.add(
                                "  node",
                                plane.node() + ", " + plane.distribution()
                                        + plane.kubernetesVersion()
                                                .map(version -> " " + version)
                                                .orElse(""))
                        .add(
                                "  files",
                                plane.files()
                                        .map(files -> ByteSize.of(files.object().size())
                                                + (files.encoding().isPresent() ? ", encrypted" : ""))
                                        .orElse("not stored")));
        manifest.controlPlane()
                .flatMap(ControlPlane::leftOut)
                .ifPresent(mounts -> facts.add("  left out", String.join(", ", mounts)));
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
        writeControlPlane(manifest, json);
        writeWarnings(warnings(manifest), json);
    }

    /** Writes the field {@code controlPlane} into the current JSON object, if the manifest has one. */
    public static void writeControlPlane(Manifest manifest, JsonGenerator json) throws IOException {
        if (manifest.controlPlane().isEmpty()) {
            return;
        }
        ControlPlane plane = manifest.controlPlane().get();
        json.writeObjectFieldStart("controlPlane");
        json.writeStringField("distribution", plane.distribution());
        json.writeStringField("kubernetesVersion", plane.kubernetesVersion().orElse(""));
        json.writeStringField("node", plane.node());
        json.writeStringField(
                "certificatesExpire",
                plane.certificatesExpire().map(Instant::toString).orElse(""));
        json.writeStringField(
                "files",
                plane.files()
                        .map(files -> files.encoding().isPresent() ? "encrypted" : "plain")
                        .orElse("none"));
        if (plane.leftOut().isPresent()) {
            json.writeFieldName("leftOut");
            json.writeArray(
                    plane.leftOut().get().toArray(String[]::new),
                    0,
                    plane.leftOut().get().size());
        }
        json.writeEndObject();
    }

    /** Writes the field {@code salvage} into the current JSON object, if there is a label. */
    public static void writeSalvage(Optional<Salvaged> salvage, JsonGenerator json) throws IOException {
        if (salvage.isEmpty()) {
            return;
        }
        json.writeObjectFieldStart("salvage");
        json.writeStringField("label", salvage.get().label().toString());
        json.writeNumberField("exactRevision", salvage.get().exactRevision());
        json.writeBooleanField("complete", salvage.get().complete());
        json.writeArrayFieldStart("notes");
        for (String note : salvage.get().notes()) {
            json.writeString(note);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    /** Writes the field {@code warnings} into the current JSON object. */
    public static void writeWarnings(List<String> warnings, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("warnings");
        for (String warning : warnings) {
            json.writeString(warning);
        }
        json.writeEndArray();
    }

    /** Returns why a backup is worth less than it seems. */
    public static List<String> warnings(Manifest manifest) {
        return Stream.of(
                        KeyspaceRules.warning(manifest.snapshot().bootRevision()).stream(),
                        withoutFiles(manifest).stream(),
                        manifest.controlPlane().flatMap(ControlPlane::gaps).orElse(List.of()).stream())
                .flatMap(warnings -> warnings)
                .toList();
    }

    /** Returns the warning for a control plane's backup without its files. */
    public static Optional<String> withoutFiles(Manifest manifest) {
        return manifest.controlPlane()
                .filter(plane -> plane.files().isEmpty())
                .map(
                        _ ->
                                "only the snapshot is stored, so the cluster cannot be rebuilt from it: the control plane's files leave the node only encrypted; back up with --recipient");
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
