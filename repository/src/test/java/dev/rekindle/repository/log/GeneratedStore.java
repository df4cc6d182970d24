package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.ForwardingStore;
import dev.rekindle.repository.MemoryStore;
import java.io.ByteArrayInputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A bucket in memory that also has a {@link GeneratedLog}, whose segments are locked. It counts its requests. */
public final class GeneratedStore extends ForwardingStore {
    private static final int PAGE_SIZE = 1000;

    public final AtomicInteger listings = new AtomicInteger();
    public final AtomicInteger reads = new AtomicInteger();
    public final AtomicInteger denials = new AtomicInteger();
    public volatile LongPredicate isLost = _ -> false;
    volatile LongPredicate isUnreadable = _ -> false;
    volatile boolean skips = true;

    private final GeneratedLog log;

    /** Stores a backup for every so many segments. */
    public GeneratedStore(MemoryStore others, GeneratedLog log, long backupEvery) {
        super(others);
        this.log = log;
        log.backups(backupEvery).forEach((key, bytes) -> others.put(new ObjectKey(key), bytes));
    }

    public ChangeLog changeLog() {
        return new ChangeLog(this, ObjectPrefix.ROOT);
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException {
        return page(prefix, prefix.value(), super.list(prefix));
    }

    @Override
    public ObjectPage list(ObjectPrefix prefix, PageToken token) throws ObjectStoreException {
        return skips || token.skipsTo().isEmpty()
                ? page(prefix, token.skipsTo().orElse(token.value()), super.list(prefix, token))
                : list(prefix);
    }

    private ObjectPage page(ObjectPrefix prefix, String after, ObjectPage others) {
        listings.incrementAndGet();
        List<StoredObject> found = Stream.concat(
                        others.objects().stream(),
                        LongStream.range(log.firstAfter(after), log.firstAfter(prefix.value() + "~"))
                                .filter(isLost.negate())
                                .limit(PAGE_SIZE + 1)
                                .mapToObj(this::describe))
                .sorted(Comparator.comparing(object -> object.key().value()))
                .toList();
        List<StoredObject> page = found.subList(0, Math.min(PAGE_SIZE, found.size()));
        return new ObjectPage(
                page,
                found.size() > PAGE_SIZE || others.next().isPresent()
                        ? Optional.of(new PageToken(page.getLast().key().value()))
                        : Optional.empty());
    }

    private StoredObject describe(long sequence) {
        return new StoredObject(
                new ObjectKey(log.key(sequence)),
                new ObjectVersion("1"),
                GeneratedLog.SEGMENT_BYTES,
                Optional.empty(),
                Metadata.NONE,
                log.time(sequence));
    }

    private Optional<Long> generated(ObjectKey key) {
        return log.sequence(key.value()).filter(sequence -> !isLost.test(sequence));
    }

    @Override
    public Optional<StoredObject> head(ObjectKey key) throws ObjectStoreException {
        reads.incrementAndGet();
        Optional<StoredObject> stored = super.head(key);
        return stored.or(() -> generated(key).map(this::describe));
    }

    @Override
    public ReadableByteChannel read(ObjectKey key, ObjectVersion version, ByteRange range) throws ObjectStoreException {
        reads.incrementAndGet();
        Optional<Long> sequence = generated(key);
        if (sequence.isEmpty()) {
            return super.read(key, version, range);
        }
        return Channels.newChannel(new ByteArrayInputStream(
                isUnreadable.test(sequence.get()) ? new byte[GeneratedLog.SEGMENT_BYTES] : log.bytes(sequence.get())));
    }

    @Override
    public void delete(ObjectKey key, ObjectVersion version) throws ObjectStoreException {
        if (generated(key).isPresent()) {
            denials.incrementAndGet();
            throw new ObjectStoreException(ObjectStoreException.Kind.DENIED, key + " is locked");
        }
        super.delete(key, version);
    }
}
