package dev.rekindle.cli.salvage;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.Printable;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.cli.terminal.ToolVersion;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.salvage.Outcome;
import dev.rekindle.salvage.Salvage;
import dev.rekindle.salvage.SalvagedFile;
import dev.rekindle.salvage.Survivors;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle salvage}. */
@Command(
        name = "salvage",
        header = "Saves the data of stopped members as a snapshot, with the writes in their WALs.",
        description = {
            "It applies the WAL to a backup, to an empty db if the WAL goes back that far, or to a member's own db. The directories are only read. With several members, it takes the best log and fills holes from the others.",
            "",
            "The result is labelled exact, unconfirmed or partial. The exit code is 0 only if it is exact and no entry is left out. Any other result is written too, with exit code 30. A running etcd or an existing file also gives 30, and nothing is written."
        },
        footer = {
            "  rekindle salvage /var/lib/etcd --to saved.db --from s3://backups/prod/",
            "  rekindle salvage /var/lib/etcd --list --prefix /registry/namespaces/"
        })
public final class SalvageCommand implements Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "DATA-DIR",
            description = "The data directory of a stopped member, or a copy.")
    private List<Path> directories = List.of();

    @Option(
            names = "--to",
            paramLabel = "FILE",
            description = "The snapshot to write, which must not exist. Its manifest is written beside it.")
    private Optional<Path> to = Optional.empty();

    @Mixin
    private final BaseFlags from = new BaseFlags();

    @Option(
            names = "--wal-dir",
            paramLabel = "DIR",
            description = "The WAL directory, if etcd has one. Once for each DATA-DIR.")
    private List<Path> walDirs = List.of();

    @Option(
            names = "--at-revision",
            paramLabel = "N",
            description = "Stop at this revision, such as the one before a mistake.")
    private Optional<Long> atRevision = Optional.empty();

    @Option(
            names = "--list",
            description = "List the WAL's changes with their revisions, without values, and write no snapshot.")
    private boolean list;

    @Option(
            names = "--prefix",
            paramLabel = "KEY",
            description = "With --list: only keys that start with this, as they are printed.")
    private String prefix = "";

    @Option(
            names = "--carve",
            description =
                    "If no base is usable, take what rows the damaged db still has. Keys may be missing, old or revived.")
    private boolean carve;

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        checkFlags();
        ScratchSpace space = ScratchSpace.of(to.map(SalvageCommand::directoryOf), console);
        try (from;
                var members = DataDirectories.open(directories, walDirs)) {
            if (to.isPresent() && members.contain(space.directory())) {
                throw ErrorReport.usage(
                                to.get() + ": is in a directory that must stay unchanged",
                                "write it elsewhere, best on another disk")
                        .asException();
            }
            var options = new Salvage.Options(
                    list ? Salvage.Purpose.LIST : carve ? Salvage.Purpose.CARVE : Salvage.Purpose.WRITE,
                    from.open(console, space, Optional.empty()),
                    atRevision.map(OptionalLong::of).orElse(OptionalLong.empty()),
                    space.directory());
            try (Salvage salvage = Salvage.plan(Survivors.of(members.members()), options)) {
                Outcome outcome = salvage.require();
                if (list) {
                    list(console, salvage, outcome);
                } else {
                    write(console, salvage, space, to.orElseThrow());
                }
            }
        }
    }

    private void checkFlags() throws CommandFailedException {
        if (list == to.isPresent() || (list ? carve : !prefix.isEmpty())) {
            throw ErrorReport.usage(
                            "expected either --to FILE or --list",
                            "pass one of them. --carve goes with --to, and --prefix with --list")
                    .asException();
        }
        if (atRevision.filter(revision -> revision < 1).isPresent()) {
            throw ErrorReport.usage("--at-revision must be at least 1", "find the revision with --list")
                    .asException();
        }
        if (to.isEmpty()) {
            return;
        }
        Path file = to.get();
        if (file.toString().equals("-") || Files.isDirectory(file) || !Files.isDirectory(directoryOf(file))) {
            throw ErrorReport.usage(file + ": is not a file in an existing directory", "specify one")
                    .asException();
        }
        for (Path written : List.of(file, SalvagedFile.manifestOf(file))) {
            if (Files.exists(written, LinkOption.NOFOLLOW_LINKS)) {
                throw ErrorReport.of(
                                ExitCode.TARGET,
                                Reason.TARGET_NOT_EMPTY.toString(),
                                written + ": already exists; choose another name")
                        .asException();
            }
        }
    }

    private static Path directoryOf(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    private void list(Console console, Salvage salvage, Outcome outcome) throws IOException {
        console.note("listing the changes after revision " + outcome.baseRevision() + " of " + outcome.baseName()
                + "; to leave out a change, salvage with --at-revision and the revision before it");
        Stream.concat(outcome.doubts().stream().map(Outcome.Doubt::text), outcome.stop().map(Object::toString).stream())
                .forEach(warning -> console.note("warning: " + warning));
        console.result(new Changes(salvage, prefix));
    }

    private static void write(Console console, Salvage salvage, ScratchSpace space, Path file)
            throws IOException, CommandFailedException {
        SalvagedFile written;
        try (var scratch = space.newDirectory();
                var _ = console.progress("writing " + file)) {
            written = SalvagedFile.write(
                    salvage, file, scratch.path(), new Manifest.Tool("rekindle", ToolVersion.text()));
        }
        Outcome outcome = salvage.require();
        console.result(new Written(written, new OutcomeOutput(outcome, salvage.notes())));
        if (outcome.label() != Salvaged.Label.EXACT || !outcome.isComplete()) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            outcome.isComplete() ? "SalvageNotExact" : "SalvageIncomplete",
                            file + " is written, but it is "
                                    + (outcome.isComplete() ? outcome.label() : "not complete"),
                            "",
                            "",
                            "check its keys before you restore it: rekindle snapshot ls "
                                    + ShellWord.quote(file.toString()))
                    .asException();
        }
    }

    private record Written(SalvagedFile written, OutcomeOutput salvaged) implements CommandOutput {
        /** Also covers the writes of members whose WALs are lost. */
        private static final long BUMP = 1_000_000_000;

        private String next() {
            return "rekindle snapshot restore " + ShellWord.quote(written.file().toString())
                    + " --data-dir restored.etcd --bump-revision " + BUMP + " --mark-compacted";
        }

        @Override
        public void writeText(TextOutput out) throws IOException {
            SnapshotReport report = written.result().report();
            out.line("salvaged: " + written.file());
            var facts = new KeyValueList().add("  result", salvaged.outcome().summary());
            salvaged.addTo(facts);
            facts.add("  snapshot", ByteSize.of(report.size()) + ", SHA-256 " + report.sha256())
                    .add("  next", "restore every member from this file, as a new cluster with its own name and URLs:")
                    .add("", next())
                    .print(out);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("file", written.file().toString());
            json.writeStringField("manifest", written.manifest().toString());
            json.writeNumberField("size", written.result().report().size());
            json.writeStringField("sha256", written.result().report().sha256());
            salvaged.writeFields(json);
            json.writeStringField("next", next());
            json.writeEndObject();
        }
    }

    private record Changes(Salvage salvage, String prefix) implements CommandOutput {
        private interface RowWriter {
            void write(long revision, String operation, String key) throws IOException;
        }

        private void forEach(RowWriter rows) throws IOException {
            salvage.forEachChange(revision -> {
                for (Change change : revision.changes()) {
                    String key = Printable.escape(change.keyValue().keyBytes());
                    if (key.startsWith(prefix)) {
                        rows.write(revision.number(), change.deletion() ? "delete" : "put", key);
                    }
                }
            });
        }

        @Override
        public void writeText(TextOutput out) throws IOException {
            var table = new Table(
                    out, Table.Column.right("REVISION"), Table.Column.left("OPERATION"), Table.Column.left("KEY"));
            forEach((revision, operation, key) -> table.row(Long.toString(revision), operation, key));
            table.end();
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            new OutcomeOutput(salvage.outcome().orElseThrow(), salvage.notes()).writeFields(json);
            json.writeArrayFieldStart("changes");
            forEach((revision, operation, key) -> {
                json.writeStartObject();
                json.writeNumberField("revision", revision);
                json.writeStringField("operation", operation);
                json.writeStringField("key", key);
                json.writeEndObject();
            });
            json.writeEndArray();
            json.writeEndObject();
        }
    }
}
