package dev.rekindle.engine.refusal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Flips single random bits in a 100 MB snapshot. */
@Slow
class RandomDamageIT {
    private static final long SEED = Seed.of(20_261_121);
    private static final int FLIPS = 10_000;
    private static final int CHUNK = 1 << 20;
    private static final int AT_A_TIME = 2;

    @Test
    void rejectsSampledBitFlips() throws Exception {
        assertRefused(new Sample(0, 200));
    }

    @Tag("soak")
    @Test
    void rejectsTenThousandBitFlips() throws Exception {
        assertRefused(Sample.ALL);
    }

    private static void assertRefused(Sample sample) throws Exception {
        assertThat(accepted(sample))
                .as("flipped bits that went through, of %d %s, seed %d", FLIPS, sample, SEED)
                .isEmpty();
    }

    /** Returns the positions of bit flips that were not detected. */
    private static List<Long> accepted(Sample sample) throws Exception {
        var snapshot = LargeSnapshot.bytes();
        scan(snapshot, 0, 0); // the unmodified snapshot must pass
        var bits = sample.of(new SplittableRandom(SEED)
                .longs(FLIPS, 0, snapshot.length * (long) Byte.SIZE)
                .boxed()
                .toList());
        var accepted = new ArrayList<Long>();
        try (var workers = Executors.newFixedThreadPool(AT_A_TIME)) {
            var tasks = new ArrayList<Callable<Boolean>>();
            for (var bit : bits) {
                tasks.add(() -> isAccepted(snapshot, bit));
            }
            var results = workers.invokeAll(tasks);
            for (int i = 0; i < bits.size(); i++) {
                if (results.get(i).get()) {
                    accepted.add(bits.get(i));
                }
            }
        }
        return accepted;
    }

    private static boolean isAccepted(byte[] snapshot, long bit) {
        try {
            scan(snapshot, Math.toIntExact(bit / Byte.SIZE), 1 << bit % Byte.SIZE);
            return true;
        } catch (SnapshotCorruptException refused) {
            return false;
        }
    }

    /** Scans in chunks, as a download does; only the chunk with the damage is copied. */
    private static void scan(byte[] snapshot, int damaged, int mask) throws SnapshotCorruptException {
        var scanner = new SnapshotScanner(ScanOptions.snapshot());
        for (int from = 0; from < snapshot.length; from += CHUNK) {
            int length = Math.min(CHUNK, snapshot.length - from);
            var chunk = ByteBuffer.wrap(snapshot, from, length);
            if (mask != 0 && damaged >= from && damaged < from + length) {
                var copy = new byte[length];
                chunk.get(copy);
                copy[damaged - from] ^= (byte) mask;
                chunk = ByteBuffer.wrap(copy);
            }
            scanner.update(chunk);
        }
        scanner.finish();
    }
}
