package dev.rekindle.controller.restore.source;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.rekindle.api.Reason;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.PackedFileException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads the metadata of objects without a manifest. Results are cached, because a waiting restore asks every few
 * seconds and object versions are immutable. Thread-safe.
 */
final class UnrecordedSnapshots {
    private static final int MOST = 100;
    private static final Duration KEPT = Duration.ofMinutes(10);

    private final Cache<Version, Optional<UnrecordedSnapshot>> read =
            CacheBuilder.newBuilder().maximumSize(MOST).expireAfterWrite(KEPT).build();

    private record Version(String destination, ObjectKey key, ObjectVersion version, long size, boolean withoutHash) {}

    /**
     * Reads one object version.
     *
     * @return empty if a read limit is exceeded
     * @throws ProblemException if the object is not a restorable snapshot
     */
    Optional<UnrecordedSnapshot> read(OpenDestination open, Inspection.Sound sound, Consent consent)
            throws ProblemException, IOException {
        var version = new Version(
                open.name(),
                sound.object().key(),
                sound.version(),
                sound.object().size(),
                consent.withoutHash());
        Optional<UnrecordedSnapshot> known = read.getIfPresent(version);
        if (known != null) {
            return known;
        }
        Optional<UnrecordedSnapshot> found = look(open, version);
        read.put(version, found);
        return found;
    }

    private static Optional<UnrecordedSnapshot> look(OpenDestination open, Version version)
            throws ProblemException, IOException {
        var object = new ObjectRanges(open.store(), version.key(), version.version(), version.size());
        try {
            Optional<FileKind> packed =
                    FileKind.of(object.read(0, FileKind.BYTES)).filter(FileKind::isUnpacked);
            return Optional.of(UnrecordedSnapshot.read(
                    packed.isPresent()
                            ? SnapshotBytes.openPacked(object, packed.get())
                            : SnapshotBytes.open(open, object, Optional.empty()),
                    version.withoutHash()));
        } catch (ReadLimit.ExceededException e) {
            return Optional.empty();
        } catch (PackedFileException e) {
            throw new ProblemException(
                    Reason.SNAPSHOT_CORRUPT,
                    "object " + version.key().value() + " of destination " + version.destination() + " "
                            + e.getMessage(),
                    e);
        } catch (ProblemException e) {
            throw new ProblemException(
                    e.reason(),
                    "object " + version.key().value() + " of destination " + version.destination() + ": "
                            + e.sentence(),
                    e);
        }
    }
}
