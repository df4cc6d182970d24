package dev.rekindle.cli.archive;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rekindle.cli.terminal.CommandOutput;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.TextOutput;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.localize.datadir.KeptData;
import dev.rekindle.localize.datadir.OldData;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rekindle archive delete}. */
@Command(
        name = "delete",
        header = "Permanently deletes an archive.",
        description =
                "The archive is the only copy of the data from before the restore. A running EtcdRestore may still need it for a rollback,"
                        + " so deleting an archive less than 24 hours old (the maximum duration of a restore) requires --restore-ended.",
        footer = {
            "  rekindle archive delete /var/lib/etcd/.rekindle/archive-cli-4f1d2c3b5a697887",
            "  rekindle archive delete --restore-ended /data/.rekindle/archive-7f3k2m9q-etcd"
        })
final class ArchiveDeleteCommand implements Subcommand {
    @Parameters(paramLabel = "PATH", description = "The archive's path, as shown by rekindle archive list.")
    private Path path = Path.of("");

    @Option(
            names = "--restore-ended",
            description =
                    "Confirm that the restore has finished. Check its phase with kubectl get etcdrestores.rekindle.dev.")
    private boolean restoreEnded;

    @Override
    public void run(Console console) throws Exception {
        var data = new OldData(new PosixDisk());
        KeptData kept = data.findAt(path)
                .orElseThrow(() -> new ErrorReport(
                                ExitCode.ENVIRONMENT,
                                "SourceNotFound",
                                path + " is not an archive created by a restore",
                                "",
                                "",
                                "run rekindle archive list to see the archives")
                        .asException());
        requireEnded(kept, InstantSource.system().instant());
        try {
            data.delete(kept);
        } catch (IOException e) {
            throw ErrorReports.ofFile(path.toString(), e).asException();
        }
        console.result(new Deleted(kept));
    }

    private void requireEnded(KeptData kept, Instant now) throws CommandFailedException {
        if (!restoreEnded && kept.since().plus(OldData.MAX_RESTORE_DURATION).isAfter(now)) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            "RestoreMayReturn",
                            kept.path() + " was archived at " + kept.since()
                                    + ", and a running restore may still need it for a rollback",
                            "",
                            "",
                            "check that the restore has finished, then pass --restore-ended")
                    .asException();
        }
    }

    private record Deleted(KeptData kept) implements CommandOutput {
        @Override
        public void writeText(TextOutput out) throws IOException {
            out.line("deleted: " + kept.path() + ", " + ByteSize.of(kept.bytes()));
        }

        @Override
        public void writeJson(JsonGenerator json) throws IOException {
            json.writeStartObject();
            json.writeStringField("deleted", kept.path().toString());
            json.writeNumberField("bytes", kept.bytes());
            json.writeEndObject();
        }
    }
}
