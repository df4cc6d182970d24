package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.snapshot.ManifestPrinter;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.Catalogue.Summary;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.OtherTool;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.SignatureCheck;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.source.Source;
import dev.rekindle.source.flags.PlaceArgument;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code rekindle list}. */
@Command(
        name = "list",
        header = "Lists the backups and other objects in a store.",
        description = {
            "Newest first. A backup consists of an object and its manifest. The list also shows objects without a manifest, manifests without an object,"
                    + " mismatched manifests and unrelated (foreign) objects. For a continuous backup, it shows the times that can be restored, and the gaps."
                    + " If etcd was restored, emptied or replaced, it shows each line of history, and what restore --latest would take.",
            "",
            "TAKEN is when the snapshot stream started, according to the manifest; the time in the name is when the command started. SIZE is the size of"
                    + " the stored object."
        },
        footer = {
            "  rekindle list s3://backups/prod/",
            "  rekindle list gs://backups/ --verify-key backup.pub",
            "  rekindle list -o json file:///var/backups/"
        })
final class ListCommand implements Subcommand {
    @Mixin
    private final PlaceArgument from = new PlaceArgument();

    @Override
    public void run(Console console) throws Exception {
        Listing listing;
        try (var source = new Source(from.place().asDirectory(), console);
                var _ = console.progress("reading manifests in " + source.place())) {
            Repository repository = source.repository();
            // First, because selecting clears a wrong suspect mark.
            HistoryListing history = HistoryListing.read(source);
            Catalogue catalogue = repository.catalogue();
            List<LogListing> logs = catalogue.logs().stream()
                    .map(directory -> LogListing.read(repository.log(directory), catalogue))
                    .toList();
            listing = new Listing(catalogue, logs, history);
        }
        console.result(listing);
    }

    private record Listing(Catalogue catalogue, List<LogListing> logs, HistoryListing history)
            implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            var table = new Table(
                    out,
                    Column.left("TAKEN"),
                    Column.right("SIZE"),
                    Column.right("REVISION"),
                    Column.left("STATE"),
                    Column.left("KEY"));
            for (CatalogueEntry entry : catalogue.entries()) {
                Optional<Manifest> manifest = entry.state().readManifest();
                table.row(
                        entry.time().truncatedTo(ChronoUnit.SECONDS).toString(),
                        entry.object().map(object -> ByteSize.of(object.size())).orElse("-"),
                        manifest.map(content ->
                                        String.valueOf(content.snapshot().revision()))
                                .orElse("-"),
                        state(entry),
                        entry.key()
                                + (entry.verified() && entry.salvage().isEmpty()
                                        ? files(entry)
                                        : "  (" + entry.explanation() + ")"));
            }
            for (String name : catalogue.unnameable()) {
                table.row("-", "-", "-", "NOT VERIFIED", name + "  (not a valid backup name)");
            }
            for (String link : catalogue.links()) {
                table.row("-", "-", "-", "link", link + "  (a symbolic link; not followed or counted)");
            }
            table.end();
            out.line("");
            out.line(summary(catalogue.summary()));
            for (LogListing log : logs) {
                log.writeText(out);
            }
            history.writeText(out);
            if (catalogue.entries().isEmpty()
                    && logs.isEmpty()
                    && catalogue.links().isEmpty()) {
                out.line("the directory is empty; check the path");
            }
        }

        private static String files(CatalogueEntry entry) {
            if (entry.state().readManifest().flatMap(Manifest::controlPlane).isEmpty()) {
                return "";
            }
            return "  ("
                    + entry.filesDefect()
                            .orElse(
                                    entry.hasFiles()
                                            ? "with the control plane's files"
                                            : "without the control plane's files")
                    + ")";
        }

        private static String state(CatalogueEntry entry) {
            if (entry.verified()) {
                return signed(entry);
            }
            if (entry.checkFailure().isPresent()) {
                return "NOT CHECKED";
            }
            if (entry.restorable() && entry.isInexact()) {
                return entry.salvage().orElseThrow().label().name();
            }
            if (entry.isWithoutQuorum()) {
                return "NO QUORUM";
            }
            return entry.object().isPresent()
                            && OtherTool.of(entry.key()).isPresent()
                            && entry.manifest().isEmpty()
                    ? "another tool's"
                    : "NOT VERIFIED";
        }

        private static String signed(CatalogueEntry entry) {
            return switch (entry.signatureCheck()) {
                case SignatureCheck.Signed(String by) -> "signed by " + by;
                case SignatureCheck.NotChecked _, SignatureCheck.Unsigned _, SignatureCheck.BadSignature _ ->
                    "complete";
            };
        }

        private String summary(Summary summary) {
            List<String> clauses = new ArrayList<>();
            clauses.add(summary.verified() + (summary.verified() == 1 ? " backup" : " backups") + " in "
                    + catalogue.location());
            int survivors = Math.toIntExact(catalogue.entries().stream()
                    .filter(entry -> entry.restorable() && entry.isWithoutQuorum() && !entry.isInexact())
                    .count());
            int inexact = Math.toIntExact(catalogue.entries().stream()
                    .filter(entry -> entry.restorable() && entry.isInexact())
                    .count());
            add(clauses, survivors, "saved without a quorum");
            add(clauses, inexact, "salvaged and not exact");
            add(clauses, summary.suspect() - survivors - inexact, "not trusted");
            add(clauses, summary.unchecked(), "could not be checked");
            add(clauses, summary.incomplete(), "without a matching manifest");
            add(clauses, summary.manifestsWithoutObject(), "manifests without their object");
            add(clauses, summary.foreign(), "foreign");
            clauses.add(ByteSize.of(summary.bytes()) + " in total");
            return String.join(", ", clauses);
        }

        private static void add(List<String> clauses, int count, String what) {
            if (count > 0) {
                clauses.add(count + " " + what);
            }
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            Summary summary = catalogue.summary();
            json.writeStartObject();
            json.writeStringField("store", catalogue.location());
            json.writeObjectFieldStart("summary");
            json.writeNumberField("verified", summary.verified());
            json.writeNumberField("suspect", summary.suspect());
            json.writeNumberField("incomplete", summary.incomplete());
            json.writeNumberField("unchecked", summary.unchecked());
            json.writeNumberField("manifestsWithoutObject", summary.manifestsWithoutObject());
            json.writeNumberField("foreign", summary.foreign());
            json.writeNumberField("bytes", summary.bytes());
            json.writeEndObject();
            json.writeArrayFieldStart("entries");
            for (CatalogueEntry entry : catalogue.entries()) {
                write(entry, json);
            }
            json.writeEndArray();
            write("unnameable", catalogue.unnameable(), json);
            write("links", catalogue.links(), json);
            json.writeArrayFieldStart("logs");
            for (LogListing log : logs) {
                log.writeJson(json);
            }
            json.writeEndArray();
            history.writeFields(json);
            json.writeEndObject();
        }

        private static void write(String field, List<String> names, JsonGenerator json) throws IOException {
            json.writeArrayFieldStart(field);
            for (String name : names) {
                json.writeString(name);
            }
            json.writeEndArray();
        }

        private static void write(CatalogueEntry entry, JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("key", entry.key().value());
            json.writeStringField("time", entry.time().toString());
            json.writeBooleanField("verified", entry.verified());
            json.writeBooleanField("unreadable", entry.checkFailure().isPresent());
            json.writeStringField("state", entry.state().getClass().getSimpleName());
            json.writeStringField("explanation", entry.explanation());
            json.writeStringField("signature", entry.signatureCheck().getClass().getSimpleName());
            json.writeNumberField("size", entry.size());
            Optional<Manifest> manifest = entry.state().readManifest();
            if (manifest.isPresent()) {
                json.writeNumberField("revision", manifest.get().snapshot().revision());
                json.writeStringField("sha256", manifest.get().object().sha256());
                json.writeStringField("clusterId", manifest.get().source().clusterId());
                ManifestPrinter.writeControlPlane(manifest.get(), json);
                ManifestPrinter.writeSalvage(entry.salvage(), json);
                if (entry.filesDefect().isPresent()) {
                    json.writeStringField("filesDefect", entry.filesDefect().get());
                }
            }
            json.writeEndObject();
        }
    }
}
