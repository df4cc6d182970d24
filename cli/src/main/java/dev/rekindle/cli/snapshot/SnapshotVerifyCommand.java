package dev.rekindle.cli.snapshot;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.snapshot.SnapshotVerification.PassedCheck;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputOptions.Detail;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Table;
import dev.rekindle.cli.terminal.Table.Column;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle snapshot verify}. */
@Command(
        name = "verify",
        header = "Verifies a snapshot and lists the checks that passed.",
        description = {
            "Exits with 20 if a check fails.",
            "",
            "A valid snapshot can still be the wrong one. To rule that out, pass --sha256 or the manifest that snapshot save"
                    + " wrote. A manifest next to the file (FILE.manifest.json) is used automatically."
        },
        footer = {
            "  rekindle snapshot verify backup.db",
            "  rekindle snapshot verify backup.db --manifest backup.db.manifest.json",
            "  rekindle snapshot verify -o json backup.db"
        })
final class SnapshotVerifyCommand implements Subcommand {
    private static final Pattern SHA256 = Pattern.compile("[0-9a-fA-F]{64}");

    @Parameters(paramLabel = "FILE", description = "The snapshot; - means stdin.")
    private Path file = Path.of("");

    @Option(names = "--sha256", paramLabel = "HEX", description = "Expected SHA-256 of the whole file.")
    private @Nullable String sha256;

    @Option(
            names = "--manifest",
            paramLabel = "FILE",
            description = "The manifest to compare with (default: the one next to the snapshot, if any).")
    private @Nullable Path manifest;

    @Option(
            names = "--allow-missing-hash",
            description = "Accept a copy of a stopped member's db file, which has no trailing SHA-256.")
    private boolean hashMayBeMissing;

    @Override
    public void run(Console console) throws Exception {
        if (sha256 != null && !SHA256.matcher(sha256).matches()) {
            throw ErrorReport.usage("--sha256 is not 64 hexadecimal digits", "pass the digest that sha256sum prints")
                    .asException();
        }
        TrailerPolicy trailer = hashMayBeMissing ? TrailerPolicy.OPTIONAL : TrailerPolicy.REQUIRED;
        if (Pipes.isInput(file)) {
            Optional<LocalManifest> choice = LocalManifest.named(manifest);
            console.result(compare(LocalSnapshot.scanPipe(file, trailer, console), choice, Optional.empty(), console));
            return;
        }
        console.result(LocalSnapshot.read(file, open -> {
            Optional<LocalManifest> choice = LocalManifest.of(file, manifest);
            return compare(Scan.of(open, file, trailer, console), choice, Optional.of(open), console);
        }));
    }

    private VerifyOutput compare(
            Scan scan, Optional<LocalManifest> choice, Optional<SnapshotFile> open, Console console)
            throws IOException, CommandFailedException {
        var verification = new SnapshotVerification(file, scan.report());
        if (sha256 != null) {
            verification.compareDigest(sha256);
        }
        if (choice.isPresent()) {
            try {
                verification.compareManifest(choice.get(), open);
            } catch (CommandFailedException e) {
                throw choice.get().explain(e);
            }
        }
        boolean bound = sha256 != null || choice.isPresent();
        Optional<Salvaged> salvage = choice.flatMap(used -> used.manifest().salvage());
        var warnings = new ArrayList<>(verification.warnings(open));
        salvage.flatMap(Salvaged::warning).ifPresent(warnings::add);
        return new VerifyOutput(
                file,
                scan,
                verification.steps(),
                bound ? Binding.MATCHED : Binding.NONE,
                warnings,
                salvage,
                console.detail());
    }

    /** Whether the snapshot was compared with a digest or manifest. */
    private enum Binding {
        MATCHED,
        NONE
    }

    private record VerifyOutput(
            Path file,
            Scan scan,
            List<PassedCheck> steps,
            Binding binding,
            List<String> warnings,
            Optional<Salvaged> salvage,
            Detail detail)
            implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            var table = new Table(out, Column.left("PROVED"), Column.left("WHAT"));
            for (PassedCheck step : steps) {
                table.row(step.name(), step.verified());
            }
            table.end();
            out.line("");
            if (detail == Detail.FULL) {
                new ReportText(scan.report(), scan.keys()).print(out);
                out.line("");
            }
            String which = switch (binding) {
                case MATCHED -> " and is the expected one";
                case NONE -> "; pass --sha256 or --manifest to check which snapshot it is";
            };
            out.line("sound: " + file + " is a valid snapshot at revision "
                    + scan.report().revision() + " with " + scan.keys().readable() + " live keys" + which);
            if (salvage.isPresent() && salvage.get().warning().isEmpty()) {
                out.line(salvage.get().notice());
            }
            for (String warning : warnings) {
                out.line("warning: " + warning);
            }
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeBooleanField("sound", true);
            json.writeBooleanField("promised", binding == Binding.MATCHED);
            json.writeArrayFieldStart("proved");
            for (PassedCheck step : steps) {
                json.writeStartObject();
                json.writeStringField("name", step.name());
                json.writeStringField("what", step.verified());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeNumberField("hash", scan.report().statusHash());
            json.writeNumberField("revision", scan.report().revision());
            json.writeNumberField("liveKeys", scan.keys().readable());
            ManifestPrinter.writeWarnings(warnings, json);
            ManifestPrinter.writeSalvage(salvage, json);
            new ReportJson(json).writeFields(scan.report());
            json.writeEndObject();
        }
    }
}
