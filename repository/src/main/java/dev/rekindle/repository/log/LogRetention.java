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
 * @param storedBefore deletion ends at a segment that the store got later, which also protects those whose header cannot be read
 * @param ownedSince what the store got earlier is somebody else's, and stays
 */
public record LogRetention(Set<ObjectKey> bases, List<SegmentSpan> expired, Instant storedBefore, Instant ownedSince) {
    private static final Duration EMPTY_DIRECTORY_AGE = Duration.ofDays(1);

    /**
     * What was deleted, or would be.
     *
     * @param denied the deletion at which it stopped
     */
    public record Outcome(List<SegmentSpan> deleted, long bytes, Optional<ObjectStoreException> denied) {
        /** Counts the deleted segments. */
        public long segments() {
            return SegmentSpan.count(deleted);
        }
    }

    /** Plans the deletion of a whole log. */
    public static LogRetention ofAll(LogLayout layout) {
        return new LogRetention(Set.of(), layout.spans(), Instant.MAX, Instant.MIN);
    }

    /** Plans without changing anything. */
    public static LogRetention plan(LogIndex index, Instant now, Duration window) throws IOException {
        return plan(index, now, window, Instant.MIN);
    }

    /** Plans for a log whose older part may be of an earlier owner. */
    public static LogRetention plan(LogIndex index, Instant now, Duration window, Instant ownedSince)
            throws IOException {
        LogRetention plan = index.aroundDamage(() -> planOnce(index, now, window, ownedSince));
        index.requireKnownFormat();
        return plan;
    }

    private static LogRetention planOnce(LogIndex index, Instant now, Duration window, Instant ownedSince)
            throws IOException {
        List<RestorableRun> parts = index.restorable();
        if (index.backups().isEmpty()) {
            return new LogRetention(Set.of(), List.of(), Instant.MIN, ownedSince);
        }
        // The store's time of its newest object bounds the damage of a clock that jumps ahead.
        Instant stored = Stream.concat(
                        index.backups().getLast().parts().map(StoredObject::lastModified),
                        Stream.of(index.layout().modified()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Instant start = Collections.min(List.of(now, stored)).minus(window);
        Instant cutoff =
                Collections.min(List.of(start, index.backups().getLast().time()));
        var bases = new HashSet<ObjectKey>();
        var needed = new ArrayList<SegmentSpan>();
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
                needed.add(part.run().after(base));
            }
        }
        var owned = new ArrayList<SegmentSpan>();
        for (SegmentRun run : index.runs()) {
            needed.add(run.from(header -> !header.end().isBefore(cutoff)));
            owned.add(run.from(header -> !header.start().isBefore(ownedSince)));
        }
        Optional<SegmentId> end = first(needed);
        // Inherited segments are passed over by their numbers, since there may be a month of them.
        boolean inherits = !index.runs().isEmpty()
                && index.runs().getFirst().first().start().isBefore(ownedSince);
        return new LogRetention(
                bases,
                index.layout().spans().stream()
                        .map(span -> inherits ? first(owned).map(span::from).orElse(span.slice(0, 0)) : span)
                        .map(span -> end.map(span::before).orElse(span))
                        .filter(span -> !span.isEmpty())
                        .toList(),
                start,
                ownedSince);
    }

    private static Optional<SegmentId> first(List<SegmentSpan> spans) {
        return spans.stream()
                .filter(span -> !span.isEmpty())
                .map(SegmentSpan::first)
                .min(Comparator.naturalOrder());
    }

    /** Counts what {@link #apply} would delete. */
    public Outcome preview(ChangeLog log) throws ObjectStoreException {
        return deleteExpired(log, true);
    }

    /** Pins the bases, deletes the expired segments, and then releases the backups that only those needed. */
    public Outcome apply(ChangeLog log) throws ObjectStoreException {
        Outcome outcome = applyAsAllowed(log);
        if (outcome.denied().isPresent()) {
            throw outcome.denied().get();
        }
        return outcome;
    }

    /** Like {@link #apply}, but returns a denied deletion. An object lock that outlasts the window must not keep backups for ever. */
    public Outcome applyAsAllowed(ChangeLog log) throws ObjectStoreException {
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
        Outcome outcome = deleteExpired(log, false);
        Optional<ObjectStoreException> ofPins = Optional.empty();
        for (StoredObject pin : pins.stream()
                .filter(pin ->
                        !wanted.contains(pin.key()) && !pin.lastModified().isBefore(ownedSince))
                .sorted(Comparator.comparing(StoredObject::lastModified))
                .toList()) {
            ofPins = ofPins.isPresent() ? ofPins : delete(log, pin);
        }
        if (outcome.segments() > 0) {
            try {
                log.store().sweep(BackupKeys.logOf(log.directory()), EMPTY_DIRECTORY_AGE);
            } catch (ObjectStoreException _) {
                // Only a volume has empty directories, and a bucket may deny the call.
            }
        }
        return outcome.denied().isPresent() ? outcome : new Outcome(outcome.deleted(), outcome.bytes(), ofPins);
    }

    /** Stops at a denial, because the locks of later segments end later. */
    private Outcome deleteExpired(ChangeLog log, boolean dryRun) throws ObjectStoreException {
        List<SegmentSpan> deleted = new ArrayList<>();
        long bytes = 0;
        for (SegmentSpan span : expired) {
            var walk = new SpanWalk(log, span);
            for (long position = 0; position < span.count(); position++) {
                Optional<StoredObject> object = walk.find(position)
                        .map(ListedSegment::object)
                        .filter(found -> !found.lastModified().isBefore(ownedSince));
                if (object.isPresent()) {
                    boolean isOld = object.get().lastModified().isBefore(storedBefore);
                    Optional<ObjectStoreException> denied =
                            isOld && !dryRun ? delete(log, object.get()) : Optional.empty();
                    if (!isOld || denied.isPresent()) {
                        return new Outcome(deleted, bytes, denied);
                    }
                    SegmentSpan.append(deleted, new SegmentSpan(span.get(position), 1));
                    bytes += object.get().size();
                }
            }
        }
        return new Outcome(deleted, bytes, Optional.empty());
    }

    /** Returns the denial, if there is one. */
    private static Optional<ObjectStoreException> delete(ChangeLog log, StoredObject object)
            throws ObjectStoreException {
        try {
            log.store().delete(object.key(), object.version());
        } catch (ObjectStoreException e) {
            if (e.kind() == ObjectStoreException.Kind.DENIED) {
                return Optional.of(e);
            }
            rethrowUnless(ObjectStoreException.Kind.NOT_FOUND, e);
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
