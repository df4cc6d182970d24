package dev.rekindle.cli.salvage;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.wal.WalMetadata;
import dev.rekindle.salvage.Diagnosis;
import dev.rekindle.salvage.Finding;
import dev.rekindle.salvage.MemberDirectory;
import dev.rekindle.salvage.Outcome;
import dev.rekindle.salvage.base.Base;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The result of {@code rekindle diagnose}. */
record DiagnosisOutput(Diagnosis diagnosis, Optional<Outcome> outcome, List<String> notes, NextStep next)
        implements CommandOutput {
    @Override
    public void writeText(TextOutput out) throws IOException {
        MemberDirectory member = diagnosis.member();
        boolean damaged = diagnosis
                .worst()
                .filter(worst -> worst.kind().exitCode() == ExitCode.SNAPSHOT)
                .isPresent();
        if (damaged) {
            out.line("First " + MemberDirectory.STOP_FIRST + ".");
        }
        out.line(member.path() + ": "
                + (damaged
                        ? "damaged"
                        : diagnosis.worst().isPresent() ? "not damaged, but etcd does not work with it" : "sound"));
        var facts = new KeyValueList();
        diagnosis
                .findings()
                .forEach(finding -> facts.add(
                        finding.kind().exitCode() == ExitCode.DONE ? "  harmless" : "  found",
                        Printable.sanitize(finding.message())));
        member.wal()
                .metadata()
                .ifPresent(ids -> facts.add(
                        "  member",
                        Long.toHexString(ids.memberId()) + " of cluster " + Long.toHexString(ids.clusterId())
                                + diagnosis
                                        .version()
                                        .map(version -> ", etcd " + version)
                                        .orElse("")));
        member.database()
                .unchecked()
                .ifPresent(db -> facts.add("  db", "revision " + db.file().revision() + ", entry " + db.index()));
        if (member.wal().last() > 0) {
            facts.add(
                    "  WAL",
                    "entries " + member.wal().first() + " to " + member.wal().last());
        }
        if (damaged) {
            facts.add("  can be saved", outcome.map(Outcome::summary).orElse("nothing that can be checked"));
            if (outcome.isPresent()) {
                new OutcomeOutput(outcome.get(), notes).addTo(facts);
            } else {
                notes.forEach(note -> facts.add("  note", note));
            }
        } else if (outcome.filter(each -> each.baseKind() == Base.Kind.DATABASE).isPresent()) {
            facts.add(
                    "  not checked",
                    "the values in the db, which has no checksums; --from compares them with a backup and the WAL");
        }
        facts.print(out);
        if (!next.advice().isEmpty()) {
            out.line(next.advice());
        }
        if (!next.command().isEmpty()) {
            out.line("next: " + next.command());
        }
    }

    @Override
    public void writeJson(JsonGenerator json) throws IOException {
        MemberDirectory member = diagnosis.member();
        json.writeStartObject();
        json.writeStringField("directory", member.path().toString());
        json.writeBooleanField("sound", diagnosis.worst().isEmpty());
        json.writeArrayFieldStart("findings");
        for (Finding finding : diagnosis.findings()) {
            json.writeStartObject();
            json.writeStringField("kind", finding.kind().toString());
            json.writeStringField("message", finding.message());
            json.writeEndObject();
        }
        json.writeEndArray();
        Optional<WalMetadata> ids = member.wal().metadata();
        if (ids.isPresent()) {
            json.writeStringField("memberId", Long.toHexString(ids.get().memberId()));
            json.writeStringField("clusterId", Long.toHexString(ids.get().clusterId()));
        }
        if (diagnosis.version().isPresent()) {
            json.writeStringField("etcdVersion", diagnosis.version().get().toString());
        }
        if (diagnosis.voters() > 0) {
            json.writeNumberField("voters", diagnosis.voters());
        }
        Optional<Base> database = member.database().unchecked();
        if (database.isPresent()) {
            json.writeObjectFieldStart("database");
            json.writeNumberField("revision", database.get().file().revision());
            json.writeNumberField("index", database.get().index());
            json.writeEndObject();
        }
        json.writeObjectFieldStart("wal");
        json.writeNumberField("files", member.wal().fileCount());
        json.writeNumberField("firstIndex", member.wal().first());
        json.writeNumberField("lastIndex", member.wal().last());
        json.writeNumberField("commitIndex", member.wal().commit());
        OutcomeOutput.writeTexts(
                json,
                "damage",
                member.wal().damages().stream().map(Object::toString).toList());
        json.writeEndObject();
        if (outcome.isPresent()) {
            json.writeObjectFieldStart("salvage");
            new OutcomeOutput(outcome.get(), notes).writeFields(json);
            json.writeEndObject();
        } else {
            OutcomeOutput.writeTexts(json, "notes", notes);
        }
        json.writeStringField("advice", next.advice());
        json.writeStringField("next", next.command());
        json.writeEndObject();
    }
}
