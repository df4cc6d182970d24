package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.snapshot.ManifestPrinter;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.PathConverter;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.snapshot.Alarm;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.BuiltSnapshot;
import dev.rekindle.source.Place;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.OtherToolFlags;
import dev.rekindle.source.flags.PlaceFlags;
import dev.rekindle.source.flags.PointFlags;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code rekindle snapshot build}. */
@Command(
        name = "build",
        header = "Writes the snapshot of a point in time to a file.",
        description =
                "Applies recorded changes to a full backup, by default all of them. With --before, or from a single backup, it writes that backup. The result is an ordinary snapshot, which etcdutl restores too. It is not encrypted, and appears only once it is verified. Its directory also needs room for the full backup.",
        footer = "  rekindle snapshot build s3://backups/live/ new.db --at end")
public final class SnapshotBuildCommand implements Subcommand {
    @Parameters(
            arity = "1..2",
            paramLabel = "[PLACE] FILE",
            hideParamSyntax = true,
            description = "PLACE is the same as --from. FILE is the file to write, which must not exist.")
    private List<String> arguments = List.of();

    @Mixin
    private final PlaceFlags from = new PlaceFlags();

    @Mixin
    private final PointFlags at = new PointFlags();

    @Mixin
    private final OtherToolFlags others = new OtherToolFlags();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        Path file = file();
        Place place = from.place(
                "PLACE before FILE",
                arguments.stream().limit(arguments.size() - 1L).findFirst());
        Selector selector = at.selector(console);
        if (place.isDirectory() && selector.equals(Selector.LATEST)) {
            selector = new Selector.At(new RestorePoint.AtEnd());
        }
        Path directory = file.toAbsolutePath().resolveSibling("");
        if (file.toString().equals("-") || !Files.isDirectory(directory)) {
            throw ErrorReport.usage(file + ": is not a file in an existing directory", "specify one")
                    .asException();
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw ErrorReport.of(
                            ExitCode.TARGET,
                            Reason.TARGET_NOT_EMPTY.toString(),
                            file + ": already exists; choose another name")
                    .asException();
        }
        BuiltSnapshot built;
        try (var source = new Source(place, console);
                var scratch = new ScratchSpace(directory, console).newDirectory();
                var _ = console.progress("building " + file)) {
            SelectedSnapshot snapshot = others.select(source, selector);
            console.note("building " + snapshot.describe());
            Path staged = scratch.path().resolve("snapshot");
            built = snapshot.build(staged);
            try (FileChannel written = FileChannel.open(staged, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(staged, file);
            new PosixDisk().syncDirectory(directory.toRealPath());
        }
        // A backup without later changes is written byte for byte, so that its manifest still matches.
        built.result().report().alarms().stream()
                .map(Alarm::type)
                .distinct()
                .forEach(alarm -> console.note("warning: the backup was taken under the alarm " + alarm
                        + ". Rekindle's restore clears it; after etcdutl's, run: etcdctl alarm disarm"));
        console.result(new Written(file, built));
    }

    private Path file() throws CommandFailedException {
        try {
            return new PathConverter().convert(arguments.getLast());
        } catch (TypeConversionException e) {
            throw ErrorReport.usage("FILE: " + e.getMessage(), "name the file to write last")
                    .asException();
        }
    }

    private record Written(Path file, BuiltSnapshot built) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            SnapshotReport report = built.result().report();
            out.line("built: " + file);
            var facts = new KeyValueList()
                    .add("  revision", built.result().revision())
                    .add("  snapshot", ByteSize.of(report.size()) + ", SHA-256 " + report.sha256())
                    .add("  replayed", built.summary());
            built.result().notes().forEach(note -> facts.add("  note", note));
            facts.add(
                            "  next",
                            "restore every member from this file; a --bump-revision must be at least "
                                    + built.minBump())
                    .print(out);
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("file", file.toString());
            json.writeNumberField("revision", built.result().revision());
            json.writeNumberField("size", built.result().report().size());
            json.writeStringField("sha256", built.result().report().sha256());
            built.writeJson(json);
            ManifestPrinter.writeWarnings(built.warnings(), json);
            json.writeEndObject();
        }
    }
}
