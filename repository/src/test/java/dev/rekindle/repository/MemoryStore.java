package dev.rekindle.repository;

import com.google.protobuf.ByteString;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A bucket in memory, with pages of a thousand objects. Its keys must be ASCII. */
public final class MemoryStore implements ObjectStore {
    private static final int PAGE_SIZE = 1000;

    private record Content(StoredObject object, ByteString bytes) {}

    private final NavigableMap<String, Content> objects = new TreeMap<>();
    private final InstantSource clock;
    private long versions;

    public MemoryStore(InstantSource clock) {
        this.clock = clock;
    }

    /** Creates or replaces an object. */
    public synchronized StoredObject put(ObjectKey key, byte[] bytes) {
        var object = new StoredObject(
                key,
                new ObjectVersion("v" + ++versions),
                bytes.length,
                Optional.empty(),
                Metadata.NONE,
                clock.instant());
        objects.put(key.value(), new Content(object, ByteString.copyFrom(bytes)));
        return object;
    }

    /** Changes an object as a faulty disk does: its version and time stay. */
    public synchronized void alter(String key, UnaryOperator<byte[]> change) {
        objects.computeIfPresent(key, (_, content) -> {
            StoredObject old = content.object();
            byte[] bytes = change.apply(content.bytes().toByteArray());
            return new Content(
                    new StoredObject(
                            old.key(), old.version(), bytes.length, old.checksum(), old.metadata(), old.lastModified()),
                    ByteString.copyFrom(bytes));
        });
    }

    public synchronized void remove(String key) {
        objects.remove(key);
    }

    public synchronized boolean contains(String key) {
        return objects.containsKey(key);
    }

    /** Returns all objects, in order of their keys. */
    public synchronized List<StoredObject> objects() {
        return objects.values().stream().map(Content::object).toList();
    }

    @Override
    public String location() {
        return "memory:///";
    }

    @Override
    public Upload create(ObjectKey key, Metadata metadata, long expectedBytes) {
        return new Upload() {
            private ByteString written = ByteString.EMPTY;

            @Override
            public ObjectKey key() {
                return key;
            }

            @Override
            public void write(ByteBuffer bytes) {
                written = written.concat(ByteString.copyFrom(bytes));
            }

            @Override
            public Optional<Path> staged() {
                return Optional.empty();
            }

            @Override
            public StoredObject complete() throws ObjectStoreException {
                return publish(key, written.toByteArray());
            }

            @Override
            public void abort() {}

            @Override
            public void close() {}
        };
    }

    private synchronized StoredObject publish(ObjectKey key, byte[] bytes) throws ObjectStoreException {
        if (contains(key.value())) {
            throw new ObjectStoreException(ObjectStoreException.Kind.ALREADY_EXISTS, key + " exists");
        }
        return put(key, bytes);
    }

    @Override
    public synchronized Optional<StoredObject> head(ObjectKey key) {
        return Optional.ofNullable(objects.get(key.value())).map(Content::object);
    }

    @Override
    public ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) throws ObjectStoreException {
        ByteString rest = bytes(key, version).substring((int) range.offset());
        return Channels.newChannel(
                rest.substring(0, (int) Math.min(rest.size(), range.length())).newInput());
    }

    /** Returns the content of one version. */
    public synchronized ByteString bytes(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        Content content = objects.get(key.value());
        if (content == null) {
            throw new ObjectStoreException(ObjectStoreException.Kind.NOT_FOUND, key + " does not exist");
        }
        if (!content.object().version().equals(version)) {
            throw new ObjectStoreException(ObjectStoreException.Kind.CHANGED, key + " has changed");
        }
        return content.bytes();
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix) {
        return page(prefix, prefix.value());
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix, PageToken token) {
        return page(prefix, token.skipsTo().orElse(token.value()));
    }

    private synchronized ObjectPage page(ObjectPrefix prefix, String after) {
        var page = new ArrayList<StoredObject>();
        for (Content content : objects.subMap(after, false, prefix.value() + Character.MAX_VALUE, false)
                .values()) {
            if (page.size() == PAGE_SIZE) {
                return new ObjectPage(
                        page, Optional.of(new PageToken(page.getLast().key().value())));
            }
            page.add(content.object());
        }
        return new ObjectPage(page, Optional.empty());
    }

    @Override
    public synchronized void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        ByteString _ = bytes(key, version);
        remove(key.value());
    }

    @Override
    public ReadTicket ticket(ObjectKey key, ObjectVersion version, Duration life) throws ObjectStoreException {
        throw new ObjectStoreException(ObjectStoreException.Kind.UNSUPPORTED, "a store in memory has no tickets");
    }

    @Override
    public StoreProbe probe(ObjectPrefix prefix) throws ObjectStoreException {
        throw new ObjectStoreException(ObjectStoreException.Kind.UNSUPPORTED, "a store in memory has no probe");
    }

    @Override
    public int sweep(ObjectPrefix prefix, Duration age) {
        return 0;
    }

    @Override
    public void close() {}
}
