package dev.rekindle.repository;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Publishes and then fails. */
public record UnansweredUpload(Upload upload, Supplier<ObjectStoreException> failure) implements Upload {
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
        upload.complete();
        throw failure.get();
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
