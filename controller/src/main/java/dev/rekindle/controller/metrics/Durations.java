package dev.rekindle.controller.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import java.util.Arrays;

/** A histogram of durations. Thread-safe. */
final class Durations {
    /** Upper bounds in seconds, without the final +Inf bucket. */
    private static final double[] BOUNDS = {0.5, 1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600};

    private static final double MILLIS = 1000;

    private final long[] counts = new long[BOUNDS.length + 1];
    private double seconds;

    record Seen(ClassicHistogramBuckets buckets, double seconds) {}

    synchronized void saw(long millis) {
        double took = millis / MILLIS;
        int place = Arrays.binarySearch(BOUNDS, took);
        counts[place >= 0 ? place : -place - 1]++;
        seconds += took;
    }

    synchronized Seen seen() {
        var buckets = ClassicHistogramBuckets.builder();
        for (int i = 0; i < counts.length; i++) {
            buckets.bucket(i < BOUNDS.length ? BOUNDS[i] : Double.POSITIVE_INFINITY, counts[i]);
        }
        return new Seen(buckets.build(), seconds);
    }
}
