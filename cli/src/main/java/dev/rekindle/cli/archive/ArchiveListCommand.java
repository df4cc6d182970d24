package dev.rekindle.cli.archive;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.localize.datadir.KeptData;
import dev.rekindle.localize.datadir.OldData;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rekindle archive list}. */
@Command(
        name = "list",
        header = "Lists the archives on a volume, oldest first.",
        description = "Each line shows when the data was archived, its size and its path.",
        footer = {"  rekindle archive list /var/lib/etcd", "  rekindle archive list -o json /data"})
final class ArchiveListCommand implements Subcommand {
    @Parameters(paramLabel = "DIR", description = "An etcd data directory, or the volume that contains it.")
    private Path directory = Path.of("");

    @Override
    public void run(Console console) throws Exception {
        try {
            console.result(new Listing(new OldData(new PosixDisk()).listBelow(directory.toAbsolutePath())));
        } catch (IOException e) {
            throw ErrorReports.ofFile(directory.toString(), e).asException();
        }
    }

    private record Listing(List<KeptData> found) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            if (found.isEmpty()) {
                out.line("no archives found");
                return;
            }
            var table = new Table(out, Column.left("ARCHIVED"), Column.right("SIZE"), Column.left("PATH"));
            for (KeptData kept : found) {
                table.row(
                        kept.since().truncatedTo(ChronoUnit.SECONDS).toString(),
                        ByteSize.of(kept.bytes()),
                        kept.path().toString());
            }
            table.end();
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeArrayFieldStart("archives");
            for (KeptData kept : found) {
                json.writeStartObject();
                json.writeStringField("path", kept.path().toString());
                json.writeNumberField("bytes", kept.bytes());
                json.writeStringField("since", kept.since().toString());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
    }
}
