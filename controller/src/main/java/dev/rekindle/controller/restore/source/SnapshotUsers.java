package dev.rekindle.controller.restore.source;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.SnapshotSources.SnapshotUser;
import dev.rekindle.controller.restore.source.StoredSnapshotPages.ObjectRanges;
import dev.rekindle.controller.restore.source.StoredSnapshotPages.ReadLimit;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.AuthUser;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Looks up etcd users in stored snapshots. Results are cached, because a waiting restore asks every few seconds and
 * object versions are immutable. They contain password hashes, so the cache is in memory only. Thread-safe.
 */
final class SnapshotUsers {
    private static final int MAX_CACHE_ENTRIES = 100;
    private static final Duration CACHE_TTL = Duration.ofMinutes(10);

    /** Each stream uses about 30 MiB of memory and half a CPU. */
    private static final int MAX_CONCURRENT_STREAMS = 2;

    private final Cache<UserKey, SnapshotUser> cache = CacheBuilder.newBuilder()
            .maximumSize(MAX_CACHE_ENTRIES)
            .expireAfterWrite(CACHE_TTL)
            .build();

    private final Set<String> streaming = ConcurrentHashMap.newKeySet();

    private record UserKey(StoredObjectReport object, String user) {}

    Optional<SnapshotUser> cached(StoredObjectReport object, String user) {
        return Optional.ofNullable(cache.getIfPresent(new UserKey(object, user)));
    }

    /**
     * Reads the user from the snapshot and caches the result.
     *
     * @throws ProblemException {@link Reason#QUEUED} if too many objects are being streamed; retry soon
     */
    SnapshotUser find(
            EtcdRestore restore,
            OpenDestination open,
            StoredObjectReport object,
            Optional<Manifest> manifest,
            String user)
            throws ProblemException, IOException {
        var bytes = new ObjectRanges(
                open.store(),
                new ObjectKey(object.key()),
                new ObjectVersion(Objects.requireNonNull(object.version())),
                object.size());
        boolean packed = manifest.isEmpty() && UnpackedStream.canUnpack(bytes.read(0, FileKind.BYTES));
        boolean stream = packed || StoredSnapshotPages.isStream(manifest);
        String namespace = restore.getMetadata().getNamespace();
        if (stream && !startStream(namespace)) {
            throw new ProblemException(
                    Reason.QUEUED,
                    "waiting to check the login: the compressed snapshots of other restores are being read");
        }
        try {
            SnapshotUser answer = read(open, bytes, packed, manifest, user);
            cache.put(new UserKey(object, user), answer);
            return answer;
        } finally {
            if (stream) {
                streaming.remove(namespace);
            }
        }
    }

    /** Allows one stream for each namespace, so that none takes them all. */
    private synchronized boolean startStream(String namespace) {
        return streaming.size() < MAX_CONCURRENT_STREAMS && streaming.add(namespace);
    }

    private static SnapshotUser read(
            OpenDestination open, ObjectRanges bytes, boolean packed, Optional<Manifest> manifest, String user)
            throws ProblemException, IOException {
        try (BboltFile snapshot = BboltFile.open(
                packed ? StoredSnapshotPages.openPacked(bytes) : StoredSnapshotPages.open(open, bytes, manifest))) {
            Optional<AuthUser> found = AuthUser.find(snapshot, user);
            return found.isPresent() ? new SnapshotUser.Known(found.get()) : new SnapshotUser.Missing();
        } catch (ReadLimit.ExceededException e) {
            return new SnapshotUser.Unread(String.valueOf(e.getMessage()));
        } catch (SnapshotCorruptException e) {
            if (e.kind() == SnapshotCorruptException.Kind.LIMIT) {
                return new SnapshotUser.Unread("the snapshot has too much data other than keys");
            }
            throw e;
        }
    }
}
