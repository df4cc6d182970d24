package dev.rekindle.controller.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A parsed {@code /metrics} response. */
public record Scrape(List<Series> series) {
    private static final Pattern LINE = Pattern.compile("([a-z_:][a-zA-Z0-9_:]*)(?:\\{(.*)})? (\\S+)");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"((?:[^\"\\\\]|\\\\.)*)\",?");

    public record Series(String name, Map<String, String> labels, double value) {}

    /** Parses the Prometheus text format. Fails on an invalid line. */
    public static Scrape of(String text) {
        return new Scrape(text.lines()
                .filter(line -> !line.startsWith("#"))
                .map(Scrape::read)
                .toList());
    }

    private static Series read(String line) {
        Matcher matcher = LINE.matcher(line);
        if (!matcher.matches()) {
            throw new AssertionError("no sample: " + line);
        }
        var labels = new TreeMap<String, String>();
        Matcher label = LABEL.matcher(Optional.ofNullable(matcher.group(2)).orElse(""));
        while (label.find()) {
            labels.put(label.group(1), label.group(2));
        }
        return new Series(matcher.group(1), labels, Double.parseDouble(matcher.group(3)));
    }

    /** Returns the label names by metric. */
    public Map<String, TreeSet<String>> labels() {
        return series.stream()
                .collect(Collectors.toMap(
                        Series::name,
                        one -> new TreeSet<>(one.labels().keySet()),
                        (one, other) -> {
                            one.addAll(other);
                            return one;
                        },
                        TreeMap::new));
    }

    /** Returns the value of the only series with these {@code name=value} labels. Fails if there is not exactly one. */
    public double value(Metric metric, String... labels) {
        List<Series> found = of(metric, labels);
        if (found.size() != 1) {
            throw new AssertionError(metric + List.of(labels).toString() + ": " + found);
        }
        return found.getFirst().value();
    }

    /** Returns the series that have at least these labels. */
    public List<Series> of(Metric metric, String... labels) {
        return series.stream()
                .filter(one -> one.name().equals(metric.toString()))
                .filter(one -> List.of(labels).stream()
                        .allMatch(label -> label.equals(label.substring(0, label.indexOf('=')) + "="
                                + one.labels().get(label.substring(0, label.indexOf('='))))))
                .toList();
    }
}
