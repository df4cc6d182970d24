package dev.rekindle.engine.refusal;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.testing.Command;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Scans forged snapshots in a process with a small heap, which fails on a large allocation or a leak. */
final class ForgedScans {
    private static final long ROWS_BUDGET = 1L << 20;
    private static final int MAX_SAVED = 20;

    private ForgedScans() {}

    /**
     * Scans random forgeries of a snapshot and saves some of the accepted ones.
     *
     * @return the CPU time of the slowest scan
     */
    static Duration run(Path snapshot, Path accepted, long seed, int forgeries) {
        String slowest = Command.java()
                .with(List.of("-Xmx16m", "-XX:+UseSerialGC", ForgedScans.class.getName()))
                .with(List.of(snapshot.toString(), accepted.toString(), "" + seed, "" + forgeries))
                .environment("CLASSPATH", System.getProperty("java.class.path"))
                .run()
                .orFail()
                .out();
        return Duration.ofNanos(Long.parseLong(slowest.strip()));
    }

    /** Takes the snapshot, output directory, seed and number of forgeries. */
    public static void main(String[] arguments) throws IOException {
        byte[] snapshot = Files.readAllBytes(Path.of(arguments[0]));
        Path directory = Path.of(arguments[1]);
        var random = new SplittableRandom(Long.parseLong(arguments[2]));
        int accepted = 0;
        long slowest = 0;
        for (int i = 0; i < Integer.parseInt(arguments[3]); i++) {
            byte[] forged = Forgery.random(snapshot, random);
            long started = processorTime();
            boolean isAccepted = isAccepted(forged);
            slowest = Math.max(slowest, processorTime() - started);
            if (isAccepted && accepted++ < MAX_SAVED) {
                Forgery.write(forged, directory.resolve(i + ".db"));
            }
        }
        System.out.println(slowest);
    }

    private static boolean isAccepted(byte[] forged) {
        try {
            var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(ROWS_BUDGET));
            scanner.update(ByteBuffer.wrap(forged));
            scanner.finish();
            return true;
        } catch (SnapshotCorruptException refused) {
            return false;
        }
    }

    /** Returns this thread's CPU time, which does not depend on machine load. */
    private static long processorTime() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
