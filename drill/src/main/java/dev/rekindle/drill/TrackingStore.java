package dev.rekindle.drill;

import dev.rekindle.objectstore.DelegatingStore;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A store that tracks the object versions written through it, so that exactly those can be deleted. Thread-safe.
 */
final class TrackingStore implements DelegatingStore {
    private final ObjectStore store;
    private final Set<Entry> existing = new CopyOnWriteArraySet<>();
    private final Set<ObjectKey> uncertain = new CopyOnWriteArraySet<>();
    private final AtomicInteger writtenCount = new AtomicInteger();

    private record Entry(ObjectKey key, ObjectVersion version) {}

    /** Wraps a store. Closing the wrapper closes the store and deletes nothing. */
    TrackingStore(ObjectStore store) {
        this.store = store;
    }

    /** Returns the number of objects written, including those already deleted. */
    int writtenCount() {
        return writtenCount.get();
    }

    /** Returns the keys of written objects that exist or may exist. */
    List<ObjectKey> outstanding() {
        Set<ObjectKey> keys = new LinkedHashSet<>(uncertain);
        existing.forEach(entry -> keys.add(entry.key()));
        return List.copyOf(keys);
    }

    /**
     * Deletes the tracked objects under a prefix.
     *
     * @throws ObjectStoreException the first failure, after trying all objects; undeleted ones remain {@link
     *     #outstanding()}
     */
    void remove(ObjectPrefix prefix) throws ObjectStoreException {
        Optional<ObjectStoreException> failure = Optional.empty();
        for (ObjectKey key : outstanding()) {
            if (prefix.contains(key)) {
                Optional<ObjectStoreException> next = remove(key);
                failure = failure.or(() -> next);
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    private Optional<ObjectStoreException> remove(ObjectKey key) {
        try {
            if (uncertain.contains(key)) {
                // Only this drill writes to these keys and it never overwrites, so any object here is its own.
                Optional<StoredObject> there = store.head(key);
                there.ifPresent(this::track);
                uncertain.remove(key);
            }
            for (Entry entry : List.copyOf(existing)) {
                if (entry.key().equals(key)) {
                    remove(entry);
                }
            }
            return Optional.empty();
        } catch (ObjectStoreException e) {
            return Optional.of(e);
        }
    }

    private void remove(Entry entry) throws ObjectStoreException {
        try {
            delete(entry.key(), entry.version());
        } catch (ObjectStoreException e) {
            if (e.kind() != Kind.NOT_FOUND) {
                throw e;
            }
            existing.remove(entry);
        }
    }

    private void track(StoredObject object) {
        existing.add(new Entry(object.key(), object.version()));
    }

    @Override
    public Upload create(ObjectKey key, Metadata metadata, long expectedBytes) throws ObjectStoreException {
        return new TrackedUpload(store.create(key, metadata, expectedBytes));
    }

    @Override
    public void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        store.delete(key, version);
        existing.remove(new Entry(key, version));
    }

    /** An upload that is tracked once it completes or its outcome is unknown. */
    private final class TrackedUpload implements Upload {
        private final Upload upload;

        TrackedUpload(Upload upload) {
            this.upload = upload;
        }

        @Override
        public ObjectKey key() {
            return upload.key();
        }

        @Override
        public void write(ByteBuffer bytes) throws ObjectStoreException {
            upload.write(bytes);
        }

        @Override
        public Optional<Path> staged() {
            return upload.staged();
        }

        @Override
        public StoredObject complete() throws ObjectStoreException {
            try {
                StoredObject stored = upload.complete();
                track(stored);
                writtenCount.incrementAndGet();
                return stored;
            } catch (ObjectStoreException e) {
                if (e.kind() == Kind.OUTCOME_UNKNOWN || e.kind() == Kind.INTERRUPTED) {
                    uncertain.add(upload.key());
                }
                throw e;
            }
        }

        @Override
        public void abort() throws ObjectStoreException {
            upload.abort();
        }

        @Override
        public void close() throws ObjectStoreException {
            upload.close();
        }
    }

    @Override
    public ObjectStore delegate() {
        return store;
    }
}
