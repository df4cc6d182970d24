package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Writes and deletes what accompanies backups. Both can be repeated after a crash. */
public final class SmallObjects {
    private SmallObjects() {}

    /** Creates an object unless it exists. */
    public static void create(ObjectStore store, ObjectKey key, byte[] bytes) throws ObjectStoreException {
        try (Upload upload = store.create(key, Metadata.NONE, bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes));
            upload.complete();
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.ALREADY_EXISTS) {
                throw e;
            }
        }
    }

    /** Deletes an object if it exists. */
    public static void delete(ObjectStore store, ObjectKey key) throws ObjectStoreException {
        Optional<StoredObject> found = store.head(key);
        if (found.isPresent()) {
            store.delete(key, found.get().version());
        }
    }
}
