package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputOptions.Detail;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.snapshot.KeyCounts;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.TrailerPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rekindle snapshot status}. */
@Command(
        name = "status",
        header = "Prints the status of a snapshot, like etcdutl.",
        description = {
            "The values match etcdutl 3.6 and later: hash, revision, live keys, size, storage version. The whole"
                    + " file is verified in the same pass. Use -v for all details.",
            "",
            "Also accepts a copy of a stopped member's db file, which has no trailing SHA-256."
        },
        footer = {
            "  rekindle snapshot status backup.db",
            "  rekindle snapshot status -v backup.db",
            "  rekindle snapshot status -o json backup.db"
        })
final class SnapshotStatusCommand implements Subcommand {
    @Parameters(paramLabel = "FILE", description = "The snapshot; - means stdin.")
    private Path file = Path.of("");

    @Override
    public void run(Console console) throws Exception {
        Scan scan = Pipes.isInput(file)
                ? LocalSnapshot.scanPipe(file, TrailerPolicy.OPTIONAL, console)
                : LocalSnapshot.read(file, open -> Scan.of(open, file, TrailerPolicy.OPTIONAL, console));
        Optional<Salvaged> salvage = LocalManifest.salvageOf(file, scan.report());
        salvage.map(Salvaged::notice).ifPresent(console::note);
        console.result(new Status(scan.report(), scan.keys(), salvage, console.detail()));
    }

    private record Status(SnapshotReport report, KeyCounts keys, Optional<Salvaged> salvage, Detail detail)
            implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            switch (detail) {
                case DEFAULT -> {
                    var table = new Table(
                            out,
                            Column.left("HASH"),
                            Column.right("REVISION"),
                            Column.right("TOTAL KEYS"),
                            Column.right("TOTAL SIZE"),
                            Column.left("VERSION"));
                    table.row(
                            Long.toHexString(report.statusHash()),
                            Long.toString(report.revision()),
                            Long.toString(keys.status()),
                            ByteSize.of(report.pageBytes()),
                            report.storageVersion().orElse(""));
                    table.end();
                }
                case FULL -> new ReportText(report, keys).print(out);
            }
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeNumberField("hash", report.statusHash());
            json.writeNumberField("revision", report.revision());
            json.writeNumberField("totalKey", keys.status());
            json.writeNumberField("totalSize", report.pageBytes());
            json.writeStringField("version", report.storageVersion().orElse(""));
            ManifestPrinter.writeSalvage(salvage, json);
            if (detail == Detail.FULL) {
                new ReportJson(json).writeFields(report);
            }
            json.writeEndObject();
        }
    }
}
