package dev.rekindle.objectstore;

import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Passes every call to another store. An implementation overrides the calls that it changes. */
public interface DelegatingStore extends ObjectStore {
    /** Returns the store that receives the calls. */
    ObjectStore delegate();

    @Override
    default String location() {
        return delegate().location();
    }

    @Override
    default Optional<StoredObject> head(ObjectKey key) throws ObjectStoreException {
        return delegate().head(key);
    }

    @Override
    default ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range)
            throws ObjectStoreException {
        return delegate().read(key, version, range);
    }

    @Override
    default ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException {
        return delegate().list(prefix);
    }

    @Override
    default ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException {
        return delegate().list(prefix, token);
    }

    @Override
    default void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        delegate().delete(key, version);
    }

    @Override
    default ReadTicket ticket(ObjectKey key, ObjectVersion version, Duration life) throws ObjectStoreException {
        return delegate().ticket(key, version, life);
    }

    @Override
    default StoreProbe probe(ObjectPrefix prefix) throws ObjectStoreException {
        return delegate().probe(prefix);
    }

    @Override
    default int sweep(ObjectPrefix prefix, Duration age) throws ObjectStoreException {
        return delegate().sweep(prefix, age);
    }

    @Override
    default void close() {
        delegate().close();
    }

    @Override
    default Upload create(ObjectKey key, Metadata metadata, long expectedBytes) throws ObjectStoreException {
        return delegate().create(key, metadata, expectedBytes);
    }

    @Override
    default boolean stands(StoredObject seen) throws ObjectStoreException {
        return delegate().stands(seen);
    }

    @Override
    default OptionalLong freeBytes(ObjectPrefix prefix) throws ObjectStoreException {
        return delegate().freeBytes(prefix);
    }
}
