package dev.rekindle.bench;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders all results for developers, with goals, profiles and the times of each command.
 *
 * @param reasons explains missed goals, by their IDs
 */
record FullReport(Map<Part, Results> results, Properties reasons) {
    private static final double MIN_THREAD_SECONDS = 0.05;
    private static final String METHOD = """
        [Performance](../../docs/performance.md#method) has the method. These notes add to it:

        - `s3cp` is AWS's transfer manager for Go, with 8 parts of 16 MiB at once. A download includes its `sync`.
        - A figure with several steps is their sum within a round. The stock tools are `s3cp get`, `sync`, `etcdutl` and `etcd`. The local and plain HTTP figures share those runs of `etcdutl`, and the runs of `etcd`.
        - The earlier build is the program that `--before` names.
        """;

    String render() {
        return "# All results\n\n`hack/bench` writes this page. Ratios are Rekindle / the other side, so smaller is better. Missed goals are bold.\n\n"
                + "Machine: "
                + results.values().stream().map(Results::machine).distinct().collect(Collectors.joining("; ")) + ".\n"
                + section("Restore and backup", bothSizes(Figures.MAIN, ", one pair"))
                + section("Writes during a backup", writes())
                + section("Continuous backup", table(Figures.CONTINUOUS))
                + section("Salvage", table(Figures.SALVAGE))
                + section("Start", table(Figures.START))
                + section("Under limits", table(Figures.LIMITS))
                + section("Missed goals", misses())
                + section("Profiles", threads())
                + section("Method", METHOD)
                + section("Commands", commands());
    }

    private String writes() {
        return Stream.of(Part.WRITES, Part.LARGE_WRITES).noneMatch(results::containsKey)
                ? ""
                : bothSizes(Figures.WRITES, "");
    }

    private String bothSizes(List<Figure> figures, String largeRemark) {
        List<Part> parts = figures.stream().map(Figure::part).toList();
        return row(
                        "figure",
                        "goal",
                        sizes(parts.stream()),
                        sizes(parts.stream().flatMap(part -> part.large().stream())) + largeRemark)
                + "|---|--:|--:|--:|\n"
                + join(figures.stream()
                        .map(figure -> row(
                                figure.title(),
                                goal(figure),
                                cell(figure, figure.part()),
                                cell(figure, figure.part().large().orElseThrow()))));
    }

    private String sizes(Stream<Part> parts) {
        return parts.flatMap(this::runs)
                .flatMap(run -> Stream.ofNullable(run.metrics().get(Metric.SNAPSHOT_GB)))
                .map(size -> number(size) + " GB")
                .distinct()
                .reduce((a, b) -> a + " or " + b)
                .orElse("no snapshot");
    }

    private String table(List<Figure> figures) {
        return withHeader(
                "| figure | goal | measured |\n|---|--:|--:|\n",
                figures.stream()
                        .filter(figure -> value(figure, figure.part()).isPresent())
                        .map(figure -> row(figure.title(), goal(figure), cell(figure, figure.part()))));
    }

    private static String goal(Figure figure) {
        return figure.goal().map(goal -> "≤ " + figure.print(goal.max())).orElse("");
    }

    private String cell(Figure figure, Part part) {
        return value(figure, part)
                .map(value -> figure.misses(value) ? "**" + figure.print(value) + "**" : figure.print(value))
                .orElse("not measured");
    }

    private Optional<Double> value(Figure figure, Part part) {
        return Optional.ofNullable(results.get(part)).flatMap(figure.value());
    }

    private String misses() {
        return join(Stream.of(
                        Figures.MAIN,
                        Figures.WRITES,
                        Figures.CONTINUOUS,
                        Figures.SALVAGE,
                        Figures.START,
                        Figures.LIMITS)
                .flatMap(List::stream)
                .filter(this::isMissed)
                .map(figure -> {
                    String id = figure.goal().orElseThrow().id();
                    String reason = reasons.getProperty(id, "");
                    return "- " + figure.title() + ": "
                            + (reason.isBlank() ? "`bench/reasons.properties` has no reason for `" + id + "`." : reason)
                            + "\n";
                }));
    }

    private boolean isMissed(Figure figure) {
        return Stream.concat(Stream.of(figure.part()), figure.part().large().stream())
                .flatMap(part -> value(figure, part).stream())
                .anyMatch(figure::misses);
    }

    private String threads() {
        return withHeader(
                """
            Each run is sampled from `/proc`, which cuts names to 15 characters. The rest is small threads, the launcher, and the time after a thread's last sample.
            Peak memory beyond the anonymous part is mapped files, which the kernel can reclaim.

            | command | seconds | CPU-seconds | in the kernel | peak MiB | anonymous | CPU-seconds by thread |
            |---|--:|--:|--:|--:|--:|---|
            """,
                runs(Part.THREADS)
                        .sorted(Comparator.comparing(run -> run.step().title()))
                        .map(FullReport::threadRow));
    }

    private static String threadRow(Measurement run) {
        double total = run.metrics().getOrDefault(Metric.CPU_SECONDS, 0.0);
        List<Map.Entry<String, Double>> busy = run.threads().entrySet().stream()
                .filter(thread -> thread.getValue() >= MIN_THREAD_SECONDS)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .toList();
        double rest = total - busy.stream().mapToDouble(Map.Entry::getValue).sum();
        return row(
                run.step().title(),
                number(metric(run, Metric.SECONDS)),
                number(total),
                number(metric(run, Metric.KERNEL_SECONDS)),
                whole(metric(run, Metric.PEAK_MIB)),
                whole(metric(run, Metric.ANONYMOUS_MIB)),
                join(busy.stream().map(thread -> "`" + thread.getKey() + "` " + number(thread.getValue()) + ", "))
                        + "rest " + number(rest));
    }

    private static Optional<Double> metric(Measurement run, Metric metric) {
        return Optional.ofNullable(run.metrics().get(metric));
    }

    private String commands() {
        return withHeader(
                "| part | command | GB | runs | median s | min s | max s | CPU s | peak MiB | cached % |\n|---|---|--:|--:|--:|--:|--:|--:|--:|--:|\n",
                results.entrySet().stream()
                        .filter(part -> part.getKey() != Part.THREADS)
                        .flatMap(part -> runs(part.getKey())
                                .map(Measurement::step)
                                .distinct()
                                .sorted()
                                .map(step -> commandRow(part.getKey(), part.getValue(), step))));
    }

    private static String commandRow(Part part, Results measured, Step step) {
        Series seconds = measured.series(Metric.SECONDS, step);
        return row(
                part.toString(),
                step.title(),
                number(measured.series(Metric.SNAPSHOT_GB, step).max()),
                Integer.toString(seconds.values().size()),
                number(seconds.median()),
                number(seconds.min()),
                number(seconds.max()),
                number(measured.series(Metric.CPU_SECONDS, step).median()),
                whole(measured.series(Metric.PEAK_MIB, step).max()),
                whole(measured.series(Metric.CACHED_PERCENT, step).median()));
    }

    private Stream<Measurement> runs(Part part) {
        return Optional.ofNullable(results.get(part)).stream().flatMap(measured -> measured.runs().stream());
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : "\n## " + title + "\n\n" + body;
    }

    private static String withHeader(String header, Stream<String> rows) {
        String body = join(rows);
        return body.isEmpty() ? "" : header + body;
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String join(Stream<String> texts) {
        return texts.collect(Collectors.joining());
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    private static String number(Optional<Double> value) {
        return value.map(FullReport::number).orElse("");
    }

    private static String whole(Optional<Double> value) {
        return value.map(number -> Long.toString(Math.round(number))).orElse("");
    }
}
