package dev.rekindle.repository.log;

import com.google.protobuf.ByteString;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.Listing;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a change log keeps for a window of time: the newest backup before it, and all segments after that backup. Changes after the
 * newest backup stay however old they are.
 *
 * @param bases the backups that the retention of snapshots must keep
 * @param expired oldest first, so that an interrupted run leaves no hole
 */
public record LogRetention(Set<ObjectKey> bases, List<ListedSegment> expired) {

    private static final Duration EMPTY_DIRECTORY_AGE = Duration.ofDays(1);

    /** Plans without changing anything. */
    public static LogRetention plan(LogIndex index, Instant now, Duration window) throws IOException {
        return index.aroundDamage(() -> planOnce(index, now, window));
    }

    private static LogRetention planOnce(LogIndex index, Instant now, Duration window) throws IOException {
        List<RestorableRun> parts = index.restorable();
        if (index.backups().isEmpty()) {
            return new LogRetention(Set.of(), List.of());
        }
        // The store's time of its newest object bounds the damage of a clock that jumps ahead.
        Instant stored = Stream.concat(
                        index.backups().getLast().parts(),
                        index.segments().stream().map(ListedSegment::object))
                .map(StoredObject::lastModified)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Instant start = Collections.min(List.of(now, stored)).minus(window);
        Instant cutoff =
                Collections.min(List.of(start, index.backups().getLast().time()));
        var bases = new HashSet<ObjectKey>();
        var needed = new ArrayList<SegmentId>();
        for (RestorableRun part : parts) {
            if (!part.run().last().end().isBefore(cutoff)) {
                long oldest = part.run()
                        .markBefore(mark -> mark.answered().isAfter(start))
                        .revision();
                CatalogueEntry base = part.bases().reversed().stream()
                        .filter(each -> LogIndex.revision(each) <= oldest
                                && !each.time().isAfter(start))
                        .findFirst()
                        .orElse(part.bases().getFirst());
                bases.add(base.key());
                // A quiet etcd keeps one revision for ever, so time counts too.
                part
                        .run()
                        .from(header -> header.lastRevision() > LogIndex.revision(base)
                                || !header.end().isBefore(base.time()))
                        .stream()
                        .limit(1)
                        .forEach(segment -> needed.add(segment.id()));
            }
        }
        for (SegmentRun run : index.runs()) {
            run.from(header -> !header.end().isBefore(cutoff)).stream()
                    .limit(1)
                    .forEach(segment -> needed.add(segment.id()));
        }
        Optional<SegmentId> first = needed.stream().min(Comparator.naturalOrder());
        // The time of the store also protects segments whose header cannot be read.
        return new LogRetention(
                bases,
                index.segments().stream()
                        .takeWhile(segment ->
                                first.map(id -> segment.id().compareTo(id) < 0).orElse(true)
                                        && segment.object().lastModified().isBefore(start))
                        .toList());
    }

    /** Pins the bases, deletes the expired segments, and then releases the backups that only those needed. */
    public void apply(ChangeLog log) throws ObjectStoreException {
        Optional<ObjectStoreException> denied = applyAsAllowed(log);
        if (denied.isPresent()) {
            throw denied.get();
        }
    }

    /** Like {@link #apply}, but returns a denied deletion. An object lock that outlasts the window must not keep backups for ever. */
    public Optional<ObjectStoreException> applyAsAllowed(ChangeLog log) throws ObjectStoreException {
        List<StoredObject> pins = Listing.all(log.store(), BackupKeys.pinsOf(log.directory()));
        Set<ObjectKey> wanted = bases.stream().map(BackupKeys::pinOf).collect(Collectors.toSet());
        for (ObjectKey pin : wanted) {
            if (pins.stream().noneMatch(known -> known.key().equals(pin))) {
                try {
                    log.create(pin, ByteString.copyFromUtf8("{\"format\":1}\n"));
                } catch (ObjectStoreException e) {
                    rethrowUnless(ObjectStoreException.Kind.ALREADY_EXISTS, e);
                }
            }
        }
        Optional<ObjectStoreException> ofSegments =
                deleteUntilDenied(log, expired.stream().map(ListedSegment::object));
        Optional<ObjectStoreException> ofPins = deleteUntilDenied(
                log,
                pins.stream()
                        .filter(pin -> !wanted.contains(pin.key()))
                        .sorted(Comparator.comparing(StoredObject::lastModified)));
        if (!expired.isEmpty()) {
            try {
                log.store().sweep(BackupKeys.logOf(log.directory()), EMPTY_DIRECTORY_AGE);
            } catch (ObjectStoreException _) {
                // Only a volume has empty directories, and a bucket may deny the call.
            }
        }
        return ofSegments.or(() -> ofPins);
    }

    private static Optional<ObjectStoreException> deleteUntilDenied(ChangeLog log, Stream<StoredObject> oldestFirst)
            throws ObjectStoreException {
        for (StoredObject object : oldestFirst.toList()) {
            try {
                log.store().delete(object.key(), object.version());
            } catch (ObjectStoreException e) {
                if (e.kind() == ObjectStoreException.Kind.DENIED) {
                    return Optional.of(e);
                }
                rethrowUnless(ObjectStoreException.Kind.NOT_FOUND, e);
            }
        }
        return Optional.empty();
    }

    /** Another pass may have been faster. */
    private static void rethrowUnless(ObjectStoreException.Kind harmless, ObjectStoreException e)
            throws ObjectStoreException {
        if (e.kind() != harmless) {
            throw e;
        }
    }
}
