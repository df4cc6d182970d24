package dev.rekindle.controller.restore.source;

import dev.rekindle.bbolt.MetaPages;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.Decoding;
import dev.rekindle.repository.encoding.DecryptedSource;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.StoredEncoding;
import dev.rekindle.snapshot.StreamedPages;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.lang.foreign.MemorySegment;
import java.nio.channels.Channels;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;

/**
 * Opens a stored snapshot to read a few pages. Plain objects are read by range and encrypted ones by segment.
 * Compressed objects are streamed from the start until the pages are reached.
 */
final class StoredSnapshotPages {
    /** The length of the SHA-256 that etcd appends after the last page. */
    static final int TRAILER_BYTES = 32;

    private static final Duration RANGE_TIMEOUT = Duration.ofMinutes(1);

    /** Enough for tens of gigabytes. */
    private static final Duration STREAM_TIMEOUT = Duration.ofMinutes(5);

    /** Pages without keys: users, roles, members, and 20 bytes or so for each lease. */
    private static final int MAX_RETAINED_BYTES = 16 << 20;

    private StoredSnapshotPages() {}

    /** Returns true if the whole object may have to be read. */
    static boolean isStream(Optional<Manifest> manifest) {
        return manifest.flatMap(Manifest::encoding)
                .flatMap(StoredEncoding::compression)
                .isPresent();
    }

    /** Opens a snapshot that another tool has compressed. Its length comes from its meta pages. */
    static PositionalSource openPacked(ObjectRanges object) throws IOException {
        return new PackedSnapshot(object, ReadLimit.within(STREAM_TIMEOUT, InstantSource.system()));
    }

    /** One pass keeps all pages without keys. The revision takes one page with keys from each level of the tree, and so a further pass for each. */
    private static final class PackedSnapshot implements PositionalSource {
        /** Covers the rest of a page whose header is read first. */
        private static final int READ_AHEAD = 2 << 20;

        private final ObjectRanges object;
        private final ReadLimit limit;
        private final StreamedPages pages;
        private long windowStart;
        private byte[] window = new byte[0];

        PackedSnapshot(ObjectRanges object, ReadLimit limit) throws IOException {
            this.object = object;
            this.limit = limit;
            long length;
            try (InputStream head = unpack()) {
                length = MetaPages.read(MemorySegment.ofArray(head.readNBytes(MetaPages.HEAD_BYTES)))
                        .chosen()
                        .length();
            }
            this.pages = StreamedPages.open(unpack(), length + TRAILER_BYTES, MAX_RETAINED_BYTES);
        }

        private InputStream unpack() throws IOException {
            InputStream stored = limit.wrap(
                    Channels.newInputStream(object.store().read(object.key(), object.version(), ByteRange.ALL)));
            try {
                return UnpackedStream.open(stored);
            } catch (IOException | RuntimeException e) {
                stored.close();
                throw e;
            }
        }

        @Override
        public byte[] read(long position, int length) throws IOException {
            try {
                return pages.read(position, length);
            } catch (SnapshotCorruptException e) {
                if (e.kind() != SnapshotCorruptException.Kind.LIMIT || length > MAX_RETAINED_BYTES) {
                    throw e;
                }
                return readAgain(position, length);
            }
        }

        private byte[] readAgain(long position, int length) throws IOException {
            if (position < windowStart || position + length > windowStart + window.length) {
                try (InputStream snapshot = unpack()) {
                    snapshot.skipNBytes(position);
                    window = snapshot.readNBytes(Math.max(length, READ_AHEAD));
                    windowStart = position;
                }
            }
            int from = (int) (position - windowStart);
            return Arrays.copyOfRange(window, from, Math.min(window.length, from + length));
        }

        @Override
        public long size() {
            return pages.size();
        }

        @Override
        public void close() throws IOException {
            pages.close();
        }
    }

    /**
     * Opens a snapshot.
     *
     * @param destination must stay open while the snapshot is read
     * @param manifest empty for a plain snapshot
     */
    static PositionalSource open(OpenDestination destination, ObjectRanges object, Optional<Manifest> manifest)
            throws ProblemException, IOException {
        Optional<Manifest> encoded = manifest.filter(known -> known.encoding().isPresent());
        if (encoded.isEmpty()) {
            return ReadLimit.within(RANGE_TIMEOUT, InstantSource.system()).wrap(object);
        }
        Optional<DataKey> key = destination.dataKey(encoded.get());
        if (!isStream(encoded)) {
            return ReadLimit.within(RANGE_TIMEOUT, InstantSource.system())
                    .wrap(DecryptedSource.open(object, encoded.get(), key.orElseThrow()));
        }
        ReadLimit limit = ReadLimit.within(STREAM_TIMEOUT, InstantSource.system());
        Decoding snapshot =
                Decoding.open(object.store().read(object.key(), object.version(), ByteRange.ALL), encoded.get(), key);
        return limit.wrap(StreamedPages.open(
                limit.wrap(Channels.newInputStream(snapshot)),
                encoded.get().plain().size(),
                MAX_RETAINED_BYTES));
    }

    /** Reads one object version by ranges. The caller owns the store. */
    record ObjectRanges(ObjectStore store, ObjectKey key, ObjectVersion version, long size)
            implements PositionalSource {

        @Override
        public byte[] read(long position, int length) throws IOException {
            if (position >= size || length == 0) {
                return new byte[0];
            }
            try (InputStream range =
                    Channels.newInputStream(store.read(key, version, new ByteRange(position, length)))) {
                return range.readNBytes(length);
            }
        }

        @Override
        public void close() {}
    }

    /**
     * Limits the cost of inspecting a snapshot. A forged file can reference any number of pages, and a store can be
     * arbitrarily slow.
     *
     * @param maxReadBytes bytes per read
     * @param maxTotalBytes bytes in total
     * @param maxPages page accesses, including cached ones
     */
    record ReadLimit(InstantSource clock, Instant deadline, int maxReadBytes, long maxTotalBytes, int maxPages) {
        private static final int MAX_READ_BYTES = 2 << 20;
        private static final long MAX_TOTAL_BYTES = 8L << 20;
        private static final int MAX_PAGES = 100_000;

        /** A limit was exceeded. The message is a clause for the user. */
        static final class ExceededException extends IOException {
            @Serial
            private static final long serialVersionUID = 1L;

            ExceededException(String message) {
                super(message);
            }
        }

        /** Returns the default limits with a timeout that starts now. */
        static ReadLimit within(Duration time, InstantSource clock) {
            return new ReadLimit(clock, clock.instant().plus(time), MAX_READ_BYTES, MAX_TOTAL_BYTES, MAX_PAGES);
        }

        /** Applies all limits to a source. */
        PositionalSource wrap(PositionalSource source) {
            return new Limited(source, this);
        }

        /** Applies only the deadline to a stream. */
        InputStream wrap(InputStream stream) {
            return new FilterInputStream(stream) {
                @Override
                public int read() throws IOException {
                    checkTime();
                    return super.read();
                }

                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    checkTime();
                    return super.read(target, offset, length);
                }
            };
        }

        private void checkTime() throws ExceededException {
            if (clock.instant().isAfter(deadline)) {
                throw new ExceededException("reading from the store timed out");
            }
        }

        private static final class Limited implements PositionalSource {
            private final PositionalSource source;
            private final ReadLimit limit;
            private long passed;
            private int used;

            private Limited(PositionalSource source, ReadLimit limit) {
                this.source = source;
                this.limit = limit;
            }

            @Override
            public long size() throws IOException {
                return source.size();
            }

            @Override
            public byte[] read(long position, int length) throws IOException {
                limit.checkTime();
                passed += length;
                if (length > limit.maxReadBytes || passed > limit.maxTotalBytes) {
                    throw tooMany();
                }
                return source.read(position, length);
            }

            @Override
            public void used(long page) throws IOException {
                used++;
                if (used > limit.maxPages) {
                    throw tooMany();
                }
            }

            private static ExceededException tooMany() {
                return new ExceededException("it references more pages than a valid etcd snapshot");
            }

            @Override
            public void close() throws IOException {
                source.close();
            }
        }
    }
}
