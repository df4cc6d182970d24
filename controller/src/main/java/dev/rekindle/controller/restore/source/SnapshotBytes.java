package dev.rekindle.controller.restore.source;

import dev.rekindle.backup.encoding.DataKey;
import dev.rekindle.backup.encoding.Decoding;
import dev.rekindle.backup.encoding.DecryptedSource;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.StoredEncoding;
import dev.rekindle.bbolt.MetaPages;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.snapshot.StreamedPages;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.Serial;
import java.lang.foreign.MemorySegment;
import java.nio.channels.Channels;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Opens a stored snapshot to read a few pages. Plain objects are read by range and encrypted ones by segment.
 * Compressed objects are streamed from the start until the pages are reached.
 */
final class SnapshotBytes {
    /** The length of the SHA-256 that etcd appends after the last page. */
    static final int TRAILER_BYTES = 32;

    private static final Duration RANGES = Duration.ofMinutes(1);

    /** Enough for tens of gigabytes. */
    private static final Duration STREAM = Duration.ofMinutes(5);

    /** Pages without keys: users, roles, members, and 20 bytes or so for each lease. */
    private static final int MOST_KEPT = 16 << 20;

    private SnapshotBytes() {}

    /** Returns true if the whole object may have to be read. */
    static boolean isStream(Optional<Manifest> manifest) {
        return manifest.flatMap(Manifest::encoding)
                .flatMap(StoredEncoding::compression)
                .isPresent();
    }

    /** Opens a snapshot that another tool has compressed. Its length comes from its meta pages. */
    static PositionalSource openPacked(ObjectRanges object, FileKind kind) throws IOException {
        ReadLimit limit = ReadLimit.within(STREAM, InstantSource.system());
        InputStream stored =
                limit.on(Channels.newInputStream(object.store().read(object.key(), object.version(), ByteRange.ALL)));
        try {
            InputStream snapshot = UnpackedStream.open(stored, kind);
            byte[] head = snapshot.readNBytes(MetaPages.HEAD_BYTES);
            long pages = MetaPages.read(MemorySegment.ofArray(head)).chosen().length();
            return StreamedPages.open(
                    new SequenceInputStream(new ByteArrayInputStream(head), snapshot),
                    pages + TRAILER_BYTES,
                    MOST_KEPT);
        } catch (IOException | RuntimeException e) {
            stored.close();
            throw e;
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
            return ReadLimit.within(RANGES, InstantSource.system()).on(object);
        }
        Optional<DataKey> key = destination.dataKey(encoded.get());
        if (!isStream(encoded)) {
            return ReadLimit.within(RANGES, InstantSource.system())
                    .on(DecryptedSource.open(object, encoded.get(), key.orElseThrow()));
        }
        ReadLimit limit = ReadLimit.within(STREAM, InstantSource.system());
        Decoding snapshot =
                Decoding.open(object.store().read(object.key(), object.version(), ByteRange.ALL), encoded.get(), key);
        return limit.on(StreamedPages.open(
                limit.on(Channels.newInputStream(snapshot)),
                encoded.get().plain().size(),
                MOST_KEPT));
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
     * @param largest bytes per read
     * @param most bytes in total
     * @param pages page accesses, including cached ones
     */
    record ReadLimit(InstantSource clock, Instant until, int largest, long most, int pages) {
        private static final int LARGEST = 2 << 20;
        private static final long MOST = 8L << 20;
        private static final int PAGES = 100_000;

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
            return new ReadLimit(clock, clock.instant().plus(time), LARGEST, MOST, PAGES);
        }

        /** Applies all limits to a source. */
        PositionalSource on(PositionalSource source) {
            return new Limited(source, this);
        }

        /** Applies only the deadline to a stream. */
        InputStream on(InputStream stream) {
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
            if (clock.instant().isAfter(until)) {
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
                if (length > limit.largest || passed > limit.most) {
                    throw tooMany();
                }
                return source.read(position, length);
            }

            @Override
            public void used(long page) throws IOException {
                used++;
                if (used > limit.pages) {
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
