package dev.rekindle.cli.store;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.snapshot.IncrementsOption;
import dev.rekindle.cli.snapshot.PointOptions;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.KeyValueList;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.BuildDirectory;
import dev.rekindle.source.BuiltSnapshot;
import dev.rekindle.source.Replay;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rekindle snapshot build}. */
@Command(
        name = "build",
        header = "Writes the snapshot of a point in time to a file.",
        description =
                "Applies recorded changes to a full backup, by default all of them. The result is an ordinary snapshot, which etcdutl restores too. It is not encrypted, and appears only once it is verified. Its directory also needs room for the full backup.",
        footer = "  rekindle snapshot build s3://backups/live/ new.db --at end")
public final class SnapshotBuildCommand implements Subcommand {
    @Parameters(
            index = "0",
            paramLabel = "URL",
            description = "The backup directory, or with --replay-increments a full snapshot of etcd-druid.")
    private String url = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The file to write. It must not exist.")
    private Path file = Path.of("");

    @Mixin
    private final PointOptions at = new PointOptions();

    @Mixin
    private final TrustOptions trust = new TrustOptions();

    @Mixin
    private final DecryptKeyOptions keys = new DecryptKeyOptions();

    @Mixin
    private final IncrementsOption increments = new IncrementsOption();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        Replay replay = replay(console);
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
        try (var scratch = BuildDirectory.create(directory);
                var _ = console.progress("building " + file)) {
            scratch.deleteAbandoned(console);
            Path staged = scratch.path().resolve("snapshot");
            built = replay.build(staged);
            Files.move(staged, file);
            new PosixDisk().syncDirectory(directory.toRealPath());
        }
        console.result(new Written(file, built));
    }

    private Replay replay(Console console) throws CommandFailedException {
        Optional<RestorePoint> point = at.parse(console).map(TypedPoint::toPoint);
        Optional<Replay> druid = increments.choice().replay(url, point, trust.given(), console);
        if (druid.isPresent()) {
            return druid.get();
        }
        StoreUrl directory = StoreArgument.parse(url);
        if (!directory.isDirectory()) {
            throw ErrorReport.usage(
                            directory + " is not a directory",
                            "end its URL with '/', or add --replay-increments for etcd-druid")
                    .asException();
        }
        return Replay.ofLog(directory, trust.and(keys), point.orElseGet(RestorePoint.AtEnd::new), console);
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
            json.writeEndObject();
        }
    }
}
