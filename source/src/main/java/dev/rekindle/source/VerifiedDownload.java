package dev.rekindle.source;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.verify.DeepScan;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Verifies a stored backup against its manifest while writing a decoded copy for the key comparison. */
public final class VerifiedDownload {
    private VerifiedDownload() {}

    /**
     * Verifies and copies a backup.
     *
     * @param key the decryption key, or empty if it is not encrypted
     * @param copy the file to create
     * @throws CheckFailedException if it does not match its manifest
     * @throws CommandFailedException if it is not a valid snapshot
     * @throws IOException if the store or the disk fails
     */
    public static SnapshotReport download(
            ObjectStore store, StoredObject object, Manifest manifest, Optional<DataKey> key, Path copy)
            throws IOException, CheckFailedException, CommandFailedException {
        String name = store.location() + object.key();
        SnapshotReport report;
        try (FileChannel file = FileChannel.open(copy, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW)) {
            report = DeepScan.of(store, object, manifest, key, bytes -> {
                while (bytes.hasRemaining()) {
                    file.write(bytes);
                }
            });
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot(name, e).asException();
        }
        requireMatch(name, manifest, report);
        return report;
    }

    /** Fails unless a scanned snapshot is the one that the manifest describes. */
    public static void requireMatch(String name, Manifest manifest, SnapshotReport report) throws CheckFailedException {
        List<Manifest.Difference> differences = manifest.verify(report);
        if (!differences.isEmpty()) {
            throw new CheckFailedException(name + " does not match its manifest: "
                    + differences.stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
    }
}
