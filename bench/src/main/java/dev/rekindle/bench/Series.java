package dev.rekindle.bench;

import java.util.List;
import java.util.Locale;

/** The measurements of one command under one condition. */
record Series(String subject, List<Measurement> runs) {
    Series {
        runs = List.copyOf(runs);
        if (runs.isEmpty()) {
            throw new IllegalArgumentException("a series needs a run");
        }
    }

    /** Returns the median wall time in seconds. */
    double median() {
        double[] sorted =
                runs.stream().mapToDouble(Measurement::seconds).sorted().toArray();
        int half = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }

    /** Returns the peak RSS of all runs, in bytes. */
    long peakRss() {
        return runs.stream().mapToLong(Measurement::peakRss).max().orElseThrow();
    }

    /** Formats the fastest and slowest run, such as {@code 4.1–4.6}. */
    String spread() {
        var seconds = runs.stream().mapToDouble(Measurement::seconds).summaryStatistics();
        return String.format(Locale.ROOT, "%.2f–%.2f", seconds.getMin(), seconds.getMax());
    }
}
