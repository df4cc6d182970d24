package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoreProbe.Finding;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rekindle probe}. */
@Command(
        name = "probe",
        header = "Checks whether a store is suitable for backups.",
        description = {
            "Writes, reads, lists and deletes a test object under URL, checks that the store atomically refuses to overwrite it, and reads the"
                    + " store's settings. Exits with 0 if backups are safe there, otherwise with 30."
        },
        footer = {
            "  rekindle probe s3://backups/prod/?region=eu-west-1",
            "  rekindle probe 's3://backups/?endpoint=https://minio.example:9000&ca=ca.crt'",
            "  rekindle probe -o json file:///var/backups/"
        })
final class ProbeCommand implements Subcommand {
    @Parameters(paramLabel = "URL", description = "The store: s3://…, gs://… or file:///….")
    private String url = "";

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        StoreProbe probe;
        try (ObjectStore store = Stores.openDirectory(StoreArgument.parse(url), console);
                var _ = console.progress("probing " + store.location())) {
            probe = store.probe(ObjectPrefix.ROOT);
        }
        console.result(new Findings(probe));
        if (!probe.permitsBackups()) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            "StoreUnfit",
                            probe.location() + " is not suitable for backups",
                            "",
                            "",
                            "fix the checks marked bad")
                    .asException();
        }
    }

    private record Findings(StoreProbe probe) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            var table = new Table(out, Column.left("CHECK"), Column.left("VERDICT"), Column.left("DETAILS"));
            for (Finding finding : probe.findings()) {
                table.row(spelled(finding.check()), spelled(finding.verdict()), finding.detail());
            }
            table.end();
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("store", probe.location());
            json.writeBooleanField("permitsBackups", probe.permitsBackups());
            if (probe.clockSkew().isPresent()) {
                json.writeNumberField("clockSkewMillis", probe.clockSkew().get().toMillis());
            } else {
                json.writeNullField("clockSkewMillis");
            }
            json.writeArrayFieldStart("findings");
            for (Finding finding : probe.findings()) {
                json.writeStartObject();
                json.writeStringField("check", spelled(finding.check()));
                json.writeStringField("verdict", spelled(finding.verdict()));
                json.writeStringField("detail", finding.detail());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }

        private static String spelled(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
