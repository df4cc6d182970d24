package dev.rekindle.controller.restore.source;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.rekindle.api.Reason;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.RequestedObject.Waivers;
import dev.rekindle.controller.restore.source.StoredSnapshotPages.ObjectRanges;
import dev.rekindle.controller.restore.source.StoredSnapshotPages.ReadLimit;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.snapshot.Alarm;
import dev.rekindle.snapshot.KeyspaceRules;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport.Authentication;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.PackedFileException;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads the metadata of objects without a manifest. Results are cached, because a waiting restore asks every few
 * seconds and object versions are immutable. Thread-safe.
 */
final class ForeignSnapshotReader {
    private static final int MAX_CACHE_ENTRIES = 100;
    private static final Duration CACHE_TTL = Duration.ofMinutes(10);

    private final Cache<Version, Optional<ForeignSnapshot>> read = CacheBuilder.newBuilder()
            .maximumSize(MAX_CACHE_ENTRIES)
            .expireAfterWrite(CACHE_TTL)
            .build();

    private record Version(String destination, ObjectKey key, ObjectVersion version, long size, boolean withoutHash) {}

    /**
     * Reads one object version.
     *
     * @return empty if a read limit is exceeded
     * @throws ProblemException if the object is not a restorable snapshot
     */
    Optional<ForeignSnapshot> read(OpenDestination open, SnapshotInspector.InspectedObject inspected, Waivers consent)
            throws ProblemException, IOException {
        var version = new Version(
                open.name(),
                inspected.object().key(),
                inspected.version(),
                inspected.object().size(),
                consent.withoutHash());
        Optional<ForeignSnapshot> known = read.getIfPresent(version);
        if (known != null) {
            return known;
        }
        Optional<ForeignSnapshot> found = inspect(open, version);
        read.put(version, found);
        return found;
    }

    private static Optional<ForeignSnapshot> inspect(OpenDestination open, Version version)
            throws ProblemException, IOException {
        var object = new ObjectRanges(open.store(), version.key(), version.version(), version.size());
        try {
            return Optional.of(ForeignSnapshot.read(
                    UnpackedStream.canUnpack(object.read(0, FileKind.BYTES))
                            ? StoredSnapshotPages.openPacked(object)
                            : StoredSnapshotPages.open(open, object, Optional.empty()),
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
                            + e.userMessage(),
                    e);
        }
    }

    /**
     * The metadata of a snapshot without a manifest, read from a few of its pages.
     *
     * @param size uncompressed
     * @param revision at which etcd starts
     * @param compactRevision empty if it was never compacted
     */
    record ForeignSnapshot(
            long size,
            long revision,
            OptionalLong compactRevision,
            Optional<String> storageVersion,
            Optional<String> clusterVersion,
            Authentication authentication,
            List<String> alarms) {

        ForeignSnapshot {
            alarms = List.copyOf(alarms);
        }

        /**
         * Reads the metadata and closes the source.
         *
         * @param object the uncompressed snapshot
         * @param withoutHash whether the trailing SHA-256 may be missing
         * @throws ProblemException if the object is not a restorable snapshot; the message is a clause about the object
         */
        static ForeignSnapshot read(PositionalSource object, boolean withoutHash) throws ProblemException, IOException {
            try (object) {
                Optional<FileKind> other = FileKind.of(object.read(0, FileKind.BYTES));
                if (other.isPresent()) {
                    throw new ProblemException(
                            Reason.SNAPSHOT_CORRUPT,
                            "it is " + other.get().what() + "; " + other.get().advice() + ", and store the result");
                }
                return read(SnapshotFile.open(object), withoutHash);
            } catch (SnapshotCorruptException e) {
                throw new ProblemException(Reason.SNAPSHOT_CORRUPT, String.valueOf(e.getMessage()), e);
            }
        }

        private static ForeignSnapshot read(SnapshotFile opened, boolean withoutHash)
                throws ProblemException, IOException {
            try (SnapshotFile snapshot = opened) {
                requireEtcd(snapshot);
                if (!withoutHash) {
                    requireHash(snapshot);
                }
                if (KeyspaceRules.isNeverWritten(snapshot.revision())) {
                    throw new ProblemException(
                            Reason.EMPTY_KEYSPACE,
                            "no key was ever written to the etcd that it was taken from; restore another backup");
                }
                return new ForeignSnapshot(
                        snapshot.bbolt().size(),
                        snapshot.revision(),
                        snapshot.compactRevision(),
                        snapshot.storageVersion(),
                        snapshot.clusterVersion(),
                        snapshot.authentication(),
                        snapshot.alarms().stream()
                                .map(Alarm::type)
                                .map(Enum::name)
                                .distinct()
                                .toList());
            }
        }

        private static void requireEtcd(SnapshotFile snapshot) throws ProblemException, IOException {
            for (String bucket : List.of("key", "meta")) {
                if (snapshot.bbolt()
                        .root()
                        .bucket(bucket.getBytes(StandardCharsets.UTF_8))
                        .isEmpty()) {
                    throw new ProblemException(
                            Reason.SNAPSHOT_CORRUPT,
                            "it is a bbolt file, but not an etcd database: it has no bucket " + bucket
                                    + "; name an etcd snapshot");
                }
            }
        }

        private static void requireHash(SnapshotFile snapshot) throws ProblemException {
            if (snapshot.bbolt().size() != snapshot.bbolt().meta().length() + StoredSnapshotPages.TRAILER_BYTES) {
                throw new ProblemException(
                        Reason.SNAPSHOT_CORRUPT,
                        "it lacks the SHA-256 that etcd appends to a snapshot, so it is a copy of a member's db file, or damaged;"
                                + " set hashCheck: Skip if that member was stopped when the file was copied");
            }
        }
    }
}
