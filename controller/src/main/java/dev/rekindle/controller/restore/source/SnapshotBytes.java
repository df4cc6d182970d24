package dev.rekindle.controller.restore.source;

import dev.rekindle.backup.encoding.DataKey;
import dev.rekindle.backup.encoding.Decoding;
import dev.rekindle.backup.encoding.DecryptedSource;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.StoredEncoding;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.snapshot.StreamedPages;
import dev.rekindle.snapshot.packed.FileKind;
import java.io.IOException;
import java.nio.channels.Channels;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Opens a stored snapshot to read a few pages. Plain objects are read by range and encrypted ones by segment.
 * Compressed objects are streamed from the start until the pages are reached.
 */
final class SnapshotBytes {
    private static final Duration RANGES = Duration.ofMinutes(1);

    /** Enough for tens of gigabytes. */
    private static final Duration STREAM = Duration.ofMinutes(5);

    /** Pages without keys: users, roles, members, and 20 bytes or so for each lease. */
    private static final int MOST_KEPT = 16 << 20;

    private SnapshotBytes() {}

    /** Returns true if the whole object may have to be read. */
    static boolean isStream(Optional<Manifest> manifest) {
        return manifest.flatMap(Manifest::encoding)
                .flatMap(StoredEncoding::compression)
                .isPresent();
    }

    /** Opens a snapshot that another tool has compressed. Its length comes from its meta pages. */
    static PositionalSource openPacked(ObjectRanges object, FileKind kind) throws IOException {
        return PackedPages.open(object, kind, ReadLimit.within(STREAM, InstantSource.system()), MOST_KEPT);
    }

    /**
     * Opens a snapshot.
     *
     * @param destination must stay open while the snapshot is read
     * @param manifest empty for a plain snapshot
     */
    static PositionalSource open(OpenDestination destination, ObjectRanges object, Optional<Manifest> manifest)
            throws ProblemException, IOException {
        Optional<Manifest> encoded = manifest.filter(known -> known.encoding().isPresent());
        if (encoded.isEmpty()) {
            return ReadLimit.within(RANGES, InstantSource.system()).on(object);
        }
        Optional<DataKey> key = destination.dataKey(encoded.get());
        if (!isStream(encoded)) {
            return ReadLimit.within(RANGES, InstantSource.system())
                    .on(DecryptedSource.open(object, encoded.get(), key.orElseThrow()));
        }
        ReadLimit limit = ReadLimit.within(STREAM, InstantSource.system());
        Decoding snapshot =
                Decoding.open(object.store().read(object.key(), object.version(), ByteRange.ALL), encoded.get(), key);
        return limit.on(StreamedPages.open(
                limit.on(Channels.newInputStream(snapshot)),
                encoded.get().plain().size(),
                MOST_KEPT));
    }
}
