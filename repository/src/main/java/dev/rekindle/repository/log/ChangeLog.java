package dev.rekindle.repository.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.manifest.ManifestVerifier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads and writes the segments beside one etcd's backups. Thread-safe; the caller closes the store.
 *
 * @param directory the directory of the backups
 * @param verifier checks the signature of every segment that is read
 * @param keys needed only to read the changes of encrypted segments
 */
public record ChangeLog(
        ObjectStore store, ObjectPrefix directory, Optional<ManifestVerifier> verifier, List<PrivateKeys> keys) {

    /** Holds most headers. */
    private static final int HEADER_BYTES = 8 << 10;

    private static final int CHUNK_BYTES = 256 << 10;

    /** Opens a log without checking signatures and without private keys. */
    public ChangeLog(ObjectStore store, ObjectPrefix directory) {
        this(store, directory, Optional.empty(), List.of());
    }

    /** Returns the URL of the backups, for messages. */
    public String location() {
        return store.location() + directory;
    }

    /** Lists all segments of a short log in order. A long one takes a {@link LogLayout}. */
    public List<ListedSegment> list() throws ObjectStoreException {
        return segments(Listing.all(store, BackupKeys.logOf(directory)));
    }

    /** Lists the folder of a segment. */
    List<ListedSegment> listFolder(SegmentId id) throws ObjectStoreException {
        return segments(
                Listing.all(store, new ObjectPrefix(BackupKeys.logOf(directory).value() + id.folderPath() + "/")));
    }

    /** Returns whether one request shows a segment after this one, or any at all. */
    public boolean continuesAfter(Optional<SegmentId> id) throws ObjectStoreException {
        ObjectPrefix log = BackupKeys.logOf(directory);
        ObjectPage page = id.isPresent() ? store.list(log, PageToken.after(key(id.get()))) : store.list(log);
        return segments(page.objects()).stream()
                .anyMatch(each -> id.isEmpty() || each.id().compareTo(id.get()) > 0);
    }

    List<ListedSegment> segments(List<StoredObject> objects) {
        ObjectPrefix log = BackupKeys.logOf(directory);
        return objects.stream()
                .filter(object -> log.contains(object.key()))
                .flatMap(object -> SegmentId.parse(
                        object.key().value().substring(log.value().length()))
                        .map(id -> new ListedSegment(id, object))
                        .stream())
                .sorted(Comparator.comparing(ListedSegment::id))
                .toList();
    }

    /** Looks one segment up without a listing. */
    public Optional<ListedSegment> find(SegmentId id) throws ObjectStoreException {
        return store.head(key(id)).map(object -> new ListedSegment(id, object));
    }

    /** Looks a segment up, and reads and checks only its header. */
    public StoredSegment header(SegmentId id) throws IOException {
        try {
            return header(find(id).orElseThrow(() -> missing(id)));
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.NOT_FOUND) {
                throw e;
            }
            throw LogException.damaged(id, "it does not exist");
        }
    }

    private ObjectStoreException missing(SegmentId id) {
        return new ObjectStoreException(
                ObjectStoreException.Kind.NOT_FOUND, "no object at " + store.location() + key(id));
    }

    /** Reads and checks only the header of a segment. */
    public StoredSegment header(ListedSegment segment) throws IOException {
        ByteString start = fetch(segment, HEADER_BYTES);
        return parse(segment, SegmentFile.hasHeader(start) ? start : fetch(segment, SegmentFile.MAX_HEADER_BYTES))
                .stored();
    }

    /** Reads consecutive segments of one timeline, and checks their chain. The caller closes the result. */
    public SegmentReader read(List<ListedSegment> segments) {
        return new SegmentReader(this, segments.size(), position -> segments.get((int) position));
    }

    /** Reads a span of any length, and lists it on the way. The caller closes the result. */
    public SegmentReader read(SegmentSpan span) {
        var walk = new SpanWalk(this, span);
        return new SegmentReader(
                this, span.count(), position -> walk.find(position).orElseThrow(() -> missing(span.get(position))));
    }

    /** Passes on the headers of a span, in order. */
    public void forEachHeader(SegmentSpan span, Consumer<SegmentHeader> headers) throws IOException {
        var walk = new SpanWalk(this, span);
        for (long position = 0; position < span.count(); position++) {
            Optional<ListedSegment> found = walk.find(position);
            if (found.isPresent()) {
                headers.accept(header(found.get()).header());
            }
        }
    }

    /** Adds up the sizes in a span. */
    public long bytes(SegmentSpan span) throws ObjectStoreException {
        var walk = new SpanWalk(this, span);
        long bytes = 0;
        for (long position = 0; position < span.count(); position++) {
            bytes += walk.find(position).map(each -> each.object().size()).orElse(0L);
        }
        return bytes;
    }

    /** Reads and checks a segment without decoding it. */
    SegmentFile file(ListedSegment segment) throws IOException {
        if (segment.object().size() > SegmentFile.MAX_HEADER_BYTES) {
            // Only a header that is valid, and signed as required, is worth this much memory.
            StoredSegment _ = header(segment);
        }
        SegmentFile file = parse(segment, fetch(segment, SegmentFile.MAX_BYTES));
        file.verifyBody();
        return file;
    }

    /**
     * Stores a segment. Repeating the call with the same file is safe. Fails with {@code ALREADY_EXISTS} if somebody else has
     * written that segment.
     */
    public void append(SegmentFile file) throws IOException {
        SegmentId id = file.stored().header().id();
        try {
            create(key(id), file.bytes());
        } catch (ObjectStoreException e) {
            boolean mayExist = e.kind() == ObjectStoreException.Kind.ALREADY_EXISTS
                    || e.kind() == ObjectStoreException.Kind.OUTCOME_UNKNOWN;
            Optional<ListedSegment> found = mayExist ? find(id) : Optional.empty();
            if (found.isEmpty()
                    || found.get().object().size() != file.bytes().size()
                    || !fetch(found.get(), SegmentFile.MAX_BYTES).equals(file.bytes())) {
                throw e;
            }
        }
    }

    void create(ObjectKey key, ByteString bytes) throws ObjectStoreException {
        try (Upload upload = store.create(key, Metadata.NONE, bytes.size())) {
            for (ByteBuffer part : bytes.asReadOnlyByteBufferList()) {
                upload.write(part);
            }
            upload.complete();
        }
    }

    private ObjectKey key(SegmentId id) {
        return BackupKeys.logOf(directory).key(id.path());
    }

    private SegmentFile parse(ListedSegment segment, ByteString bytes) throws LogException {
        return SegmentFile.parse(segment.id(), bytes, segment.object().size(), verifier);
    }

    private ByteString fetch(ListedSegment segment, int limit) throws IOException {
        StoredObject object = segment.object();
        if (object.size() == 0 || object.size() > SegmentFile.MAX_BYTES) {
            throw LogException.damaged(segment.id(), "it has " + object.size() + " bytes");
        }
        var bytes = new byte[(int) Math.min(limit, object.size())];
        try (InputStream in =
                Channels.newInputStream(store.read(object.key(), object.version(), new ByteRange(0, bytes.length)))) {
            // A channel copies each read through a direct buffer of the same size.
            for (int at = 0; at < bytes.length; at += CHUNK_BYTES) {
                int wanted = Math.min(CHUNK_BYTES, bytes.length - at);
                if (in.readNBytes(bytes, at, wanted) < wanted) {
                    throw LogException.damaged(segment.id(), "it is shorter than the store lists it");
                }
            }
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }
}
