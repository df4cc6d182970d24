package dev.rekindle.cli.store;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.cli.store.BackupVerdict.Validity;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.SnapshotRefusedException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.OtherTool;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.source.TicketSource;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Recognizes and verifies stored snapshots from other tools, which have no manifest. */
final class OtherToolsSnapshot {
    private static final int BUFFER_BYTES = 1 << 20;

    private OtherToolsSnapshot() {}

    /**
     * Returns whether the entry is another tool's snapshot, judging by its name. Rekindle's names always have a
     * timestamp.
     */
    static boolean matches(CatalogueEntry entry) {
        if (entry.object().isEmpty() || entry.manifest().isPresent()) {
            return false;
        }
        return OtherTool.of(entry.key()).isPresent()
                ? !entry.key().name().startsWith("Incr-")
                : entry.state() instanceof BackupState.ObjectWithoutManifest
                        && BackupKeys.stamp(entry.key()).isEmpty();
    }

    /** Verifies the snapshot's integrity. */
    static BackupVerdict verify(ObjectStore store, CatalogueEntry entry, StoreUrl url, Console console)
            throws IOException, InterruptedException {
        String key = entry.key().value();
        SnapshotSource source =
                UnpackedSource.of(TicketSource.stored(store, entry.object().orElseThrow(), url, console));
        var scanner = new SnapshotScanner(ScanOptions.snapshot());
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (SnapshotStream stream = source.open()) {
            while (stream.read(buffer.clear()) >= 0) {
                scanner.update(buffer.flip());
            }
            SnapshotReport report = scanner.finish();
            return BackupVerdict.valid(
                    key,
                    "every byte verified, revision " + report.revision()
                            + "; the source cluster is unknown without a manifest",
                    report.bootRevision());
        } catch (SnapshotCorruptException | SnapshotRefusedException e) {
            return new BackupVerdict(key, Validity.INVALID, String.valueOf(e.getMessage()));
        } catch (RestoreException e) {
            return BackupVerdict.unreadable(key, e);
        }
    }
}
