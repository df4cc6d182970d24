package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupOptions.Comparison;
import dev.rekindle.backup.SavedSnapshot;
import dev.rekindle.backup.SnapshotSave;
import dev.rekindle.backup.SnapshotSaveRequest;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.cli.failure.CommandHints;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.cli.terminal.ToolVersion;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle snapshot save}. */
@Command(
        name = "save",
        header = "Takes a snapshot of a live etcd.",
        description = {
            "Prefers a healthy follower among the endpoints, and never uses a learner or a lagging member. The"
                    + " snapshot is verified while it streams and compared with other members. FILE is created"
                    + " atomically, then FILE.manifest.json. Existing files are never overwritten.",
            "",
            "If FILE is - or a pipe, the snapshot is streamed and no manifest is written. With -, the summary goes to stderr. If a"
                    + " check fails, the exit code is not 0 and the stream lacks its trailing SHA-256, so a restore refuses it."
        },
        footer = {
            "  rekindle snapshot save --endpoints http://127.0.0.1:2379 new.db",
            "  rekindle snapshot save --endpoints https://10.0.0.1:2379,https://10.0.0.2:2379 \\",
            "      --cacert ca.crt --cert client.crt --key client.key new.db",
            "  rekindle snapshot save --endpoints http://10.0.0.9:2379 --user root \\",
            "      --password-file password.txt new.db"
        })
final class SnapshotSaveCommand implements Subcommand {
    /** The name prefix that the file store reserves. */
    private static final String RESERVED = ".rekindle-";

    @Parameters(paramLabel = "FILE", description = "The file to write, which must not exist; - means stdout.")
    private Path file = Path.of("");

    @Mixin
    private final EtcdOptions etcd = new EtcdOptions();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Timeout for the snapshot stream, such as 90s, 10m or 2h (default: 1h).")
    private Duration timeout = StreamLimits.DEFAULTS.deadline();

    @Option(
            names = "--no-compare",
            description =
                    "Skip the comparison with other members. For a database above 16 MiB, it streams a second member's snapshot.")
    private boolean notCompared;

    @Mixin
    private final WithoutQuorumOption survivor = new WithoutQuorumOption();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        requireName();
        Thread.ofPlatform().name("manifest-writer").daemon().start(ManifestJson::preloadWriter);
        try {
            if (Pipes.isOutput(file)) {
                stream(console);
            } else {
                save(console);
            }
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot("the snapshot from etcd", e).asException();
        }
    }

    private void save(Console console) throws Exception {
        CommandHints.requireNoDirectory(file);
        if (Files.isSymbolicLink(file)) {
            throw ErrorReport.of(
                            ExitCode.TARGET,
                            "StoreAlreadyExists",
                            file + " already exists as a symbolic link and is never replaced; choose another name")
                    .asException();
        }
        SnapshotSaveRequest request = request(console);
        SavedSnapshot saved;
        try (var progress = new SaveProgress(console, String.valueOf(file.getFileName()))) {
            saved = new SnapshotSave(progress, InstantSource.system()).run(request);
        }
        console.result(new SaveOutput(
                saved.file(), Optional.of(saved.manifestFile()), saved.backup().manifest()));
    }

    private void stream(Console console) throws Exception {
        Manifest manifest;
        try (OutputStream pipe = Pipes.openOutput(file, console)) {
            SnapshotSaveRequest request = request(console);
            try (var progress = new SaveProgress(console, "the snapshot")) {
                manifest = new SnapshotSave(progress, InstantSource.system())
                        .stream(request, pipe).manifest();
            }
        }
        console.result(new SaveOutput(file, Optional.empty(), manifest));
    }

    private SnapshotSaveRequest request(Console console) throws Exception {
        var limits =
                new StreamLimits(timeout, StreamLimits.DEFAULTS.noProgress(), StreamLimits.DEFAULTS.messagesAhead());
        List<Endpoint> endpoints = etcd.endpoints(console);
        BackupOptions options = survivor.applied(
                BackupOptions.DEFAULTS
                        .withStream(limits)
                        .withComparison(notCompared ? Comparison.SKIP : Comparison.COMPARE),
                endpoints);
        return new SnapshotSaveRequest(endpoints, etcd.connection(console), file, options, ToolVersion.text());
    }

    private void requireName() throws CommandFailedException {
        Path name = file.getFileName();
        if (name == null || name.toString().isEmpty()) {
            throw ErrorReport.usage("FILE has no file name", "specify the file to write")
                    .asException();
        }
        if (name.toString().startsWith(RESERVED)) {
            throw ErrorReport.usage(
                            "names that start with " + RESERVED + " are reserved for uploads", "choose another name")
                    .asException();
        }
        try {
            var _ = new ObjectKey(name.toString());
        } catch (IllegalArgumentException e) {
            throw ErrorReport.usage("FILE is not a valid name: " + e.getMessage(), "choose another name")
                    .asException();
        }
    }

    /** The result of {@code snapshot save}. */
    record SaveOutput(Path file, Optional<Path> manifestFile, Manifest manifest) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line("saved: " + file);
            ManifestPrinter.print(manifest, out);
            out.line("  manifest  " + manifestFile.map(Path::toString).orElse("none for a pipe"));
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("file", file.toString());
            json.writeStringField("manifest", manifestFile.map(Path::toString).orElse(""));
            ManifestPrinter.write(manifest, json);
            json.writeEndObject();
        }
    }
}
