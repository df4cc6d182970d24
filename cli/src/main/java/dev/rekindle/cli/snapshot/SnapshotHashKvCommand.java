package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle snapshot hashkv}. */
@Command(
        name = "hashkv",
        header = "Computes etcd's HashKV over the key history of a snapshot.",
        description = {
            "Use it to compare the snapshot with a live member (etcdctl endpoint hashkv) or with another file. Hashes are comparable only at the same revision and compact revision.",
            "",
            "With --compact-revision, it computes the hash that a member reports after that compaction, even if the snapshot"
                    + " was taken before it."
        },
        footer = {
            "  rekindle snapshot hashkv backup.db",
            "  rekindle snapshot hashkv backup.db --rev 5 --compact-revision 3",
        })
final class SnapshotHashKvCommand implements Subcommand {
    @Parameters(paramLabel = "FILE", description = "The snapshot, or the db of a stopped member.")
    private Path file = Path.of("");

    @Option(names = "--rev", paramLabel = "N", description = "Hash rows up to this revision (default: 0, the latest).")
    private long revision = SnapshotFile.CURRENT;

    @Option(
            names = "--compact-revision",
            paramLabel = "N",
            description =
                    "Assume a compaction at this revision; -1 for none (default: the snapshot's compact revision).")
    private @Nullable Long compactRevision;

    @Override
    public void run(Console console) throws Exception {
        if (revision < 0) {
            throw ErrorReport.usage(
                            "--rev " + revision + " is negative", "use a positive revision, or 0 for the latest")
                    .asException();
        }
        HashKv hash = LocalSnapshot.read(file, open -> {
            try (var _ = console.progress("hashing keys of " + file.getFileName())) {
                return compactRevision == null ? open.hashKv(revision) : open.hashKv(revision, compactRevision);
            }
        });
        console.result(new Hash(hash));
    }

    private record Hash(HashKv hash) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            var table = new Table(
                    out, Column.left("HASH"), Column.right("HASH REVISION"), Column.right("COMPACT REVISION"));
            table.row(
                    Long.toString(hash.hash()), Long.toString(hash.revision()), Long.toString(hash.compactRevision()));
            table.end();
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            new ReportJson(json).writeFields(hash);
            json.writeEndObject();
        }
    }
}
