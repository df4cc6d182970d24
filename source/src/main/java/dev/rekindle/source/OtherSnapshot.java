package dev.rekindle.source;

import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.packed.UnpackedStream;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The snapshot of another tool, compressed or not. It has no manifest, so only its integrity can be verified. */
final class OtherSnapshot implements SelectedSnapshot {
    private final Source source;
    private final SnapshotSource unpacked;

    OtherSnapshot(Source source, SnapshotSource stored) throws IOException, CommandFailedException {
        this.source = source;
        this.unpacked = UnpackedSource.of(stored);
        if (source.place().keys().verifier().isPresent()) {
            throw ErrorReport.usage(
                            describe() + " has no manifest, so there is no signature for --verify-key to check",
                            "put its manifest and signature beside it, or omit --verify-key and --recovery-file if you trust it")
                    .asException();
        }
        if (describe().endsWith(".enc")) {
            throw ErrorReport.usage(
                            describe() + " cannot be decrypted without its manifest", "put both in one directory")
                    .asException();
        }
    }

    @Override
    public String describe() {
        return source.place().file().map(Path::toString).orElseGet(source.place()::toString);
    }

    @Override
    public String flags() {
        return "--from " + source.place().argument(describe());
    }

    @Override
    public Optional<SnapshotSource> stream() {
        return Optional.of(unpacked);
    }

    @Override
    public BuiltSnapshot build(Path file) throws IOException, RestoreException, InterruptedException {
        Replay.download(unpacked, file);
        try (SnapshotFile copy = SnapshotFile.open(file)) {
            SnapshotReport report = copy.scan(ScanOptions.snapshot(), ScanProgress.SILENT);
            long revision = report.bootRevision();
            return new BuiltSnapshot(
                    ReplayResult.unchanged(revision, revision, report), Optional.empty(), flags(), List.of());
        }
    }

    @Override
    public SnapshotFile open(ScratchSpace scratch)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        Optional<Path> file = source.place().file().filter(Files::isRegularFile);
        boolean plain = file.isPresent() && UnpackedStream.isPlain(file.get());
        return scratch.read(unpacked, plain ? file : Optional.empty(), 0, report -> {
            if (report.size() % report.pageSize() == 0) {
                source.caller()
                        .note(
                                "warning: " + describe()
                                        + " has no SHA-256, like a member's db: its structure is valid, but damage within a value would go unnoticed");
            }
        });
    }
}
