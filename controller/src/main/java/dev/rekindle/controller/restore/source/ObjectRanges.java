package dev.rekindle.controller.restore.source;

import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;

/** Reads one object version by ranges. The caller owns the store. */
record ObjectRanges(ObjectStore store, ObjectKey key, ObjectVersion version, long size) implements PositionalSource {

    @Override
    public byte[] read(long position, int length) throws IOException {
        if (position >= size || length == 0) {
            return new byte[0];
        }
        try (InputStream range = Channels.newInputStream(store.read(key, version, new ByteRange(position, length)))) {
            return range.readNBytes(length);
        }
    }

    @Override
    public void close() {}
}
