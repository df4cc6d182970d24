package dev.rekindle.controller.restore.source;

import dev.rekindle.bbolt.PositionalSource;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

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
