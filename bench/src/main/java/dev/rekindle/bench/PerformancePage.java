package dev.rekindle.bench;

import static dev.rekindle.bench.Metric.CPU_SECONDS;
import static dev.rekindle.bench.Metric.LONGEST_PUT_MILLIS;
import static dev.rekindle.bench.Metric.PEAK_MIB;
import static dev.rekindle.bench.Metric.SECONDS;
import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders the page for users: the main figures and the method. Everything else belongs in {@link FullReport}. */
record PerformancePage(Map<Part, Results> results) {
    private static final List<Comparison> MAIN = List.of(
            new Comparison("restore a file, s", Part.RESTORE, SECONDS, Step.RESTORE_FILE, Step.ETCDUTL_RESTORE),
            new Comparison("… CPU s", Part.RESTORE, CPU_SECONDS, Step.RESTORE_FILE, Step.ETCDUTL_RESTORE),
            new Comparison("… peak MiB", Part.RESTORE, PEAK_MIB, Step.RESTORE_FILE, Step.ETCDUTL_RESTORE),
            new Comparison("… cold, s", Part.COLD, SECONDS, Step.RESTORE_FILE, Step.ETCDUTL_RESTORE),
            new Comparison("… cold, limited to 512 MiB, s", Part.COLD, SECONDS, Step.CONFINED, Step.ETCDUTL_CONFINED),
            fromS3("restore from S3, s", Step.RESTORE_TLS),
            new Comparison("… peak MiB", Part.RESTORE, PEAK_MIB, Step.RESTORE_TLS, Step.ETCDUTL_RESTORE),
            fromS3("init container, from S3, s", Step.LOCALIZE_RESTORE),
            new Comparison("… peak MiB", Part.RESTORE, PEAK_MIB, Step.LOCALIZE_RESTORE, Step.ETCDUTL_RESTORE),
            new Comparison("snapshot status, s", Part.VERIFY, SECONDS, Step.STATUS, Step.ETCDUTL_STATUS),
            new Comparison("… cold, s", Part.COLD, SECONDS, Step.STATUS, Step.ETCDUTL_STATUS),
            new Comparison("save a snapshot, s", Part.BACKUP, SECONDS, Step.SAVE, Step.ETCDCTL_SAVE),
            new Comparison(
                    "back up to S3, s", Part.BACKUP, SECONDS, Step.BACKUP_TLS, Step.ETCDCTL_SAVE, Step.UPLOAD_TLS));

    private static final List<Comparison> WRITES = List.of(
            new Comparison("longest put, ms", Part.WRITES, LONGEST_PUT_MILLIS, Step.BACKUP_FILE, Step.ETCDCTL_SAVE),
            new Comparison("backup, s", Part.WRITES, SECONDS, Step.BACKUP_FILE, Step.ETCDCTL_SAVE),
            new Comparison(
                    "… with `--no-compare`, s", Part.WRITES, SECONDS, Step.BACKUP_FILE_UNCOMPARED, Step.ETCDCTL_SAVE));

    String render() {
        return """
        # Performance

        `hack/bench` writes this page. A cell shows Rekindle / the tools of etcd 3.6, and their ratio. Smaller is better.

        ## Snapshots that etcd wrote

        %s
        ## Generated snapshots

        %s
        - The JVM costs about one CPU-second at any size.
        - From S3, TLS and the verification set the pace. They take about twice the CPU time of a download.
        - Rekindle's status computes the file's SHA-256, which uses one core. `etcdutl` does not.
        - `etcdutl` maps the file, so it slows down if the file is not in memory. Rekindle reads in order.
        - Above 8 GB, a restore's memory grows by 24 bytes for each page of the snapshot.

        ## Writes during a backup

        Each of three members gets a put every 20 ms. Rekindle also [reads a second member's snapshot](explanation/verification.md#comparing-members). It flushes as its file grows, and etcdctl at the end.

        %s
        ## Start

        %s
        ## Method

        - Times are of whole processes: the packaged command line, and the init container in a chroot of its image.
        - The input is in the page cache, unless the figure says cold. Backups are of one member, unless stated.
        - MinIO and etcd share the cores and the disk with the measured process. S3 means TLS. For etcd's tools, the time includes a parallel upload, or a parallel download and `sync`.
        - The sides alternate, each on an empty directory after a `sync`. Times and ratios are medians of the rounds. Peak memory is the maximum, and includes mapped file pages.
        - Cold figures, the backup to S3 and the larger generated snapshot have only one round.
        - A virtual machine's speed can differ twofold between runs. Compare seconds only within a cell.

        [bench](../bench/README.md) has the options and all results. The controller's figures are in [its README](../controller/README.md#load).
        """.formatted(realData(), table(MAIN), table(WRITES) + continuous(), start());
    }

    private static Comparison fromS3(String title, Step restore) {
        return new Comparison(
                title, Part.RESTORE, SECONDS, restore, Step.DOWNLOAD_TLS, Step.SYNC_TLS, Step.ETCDUTL_RESTORE);
    }

    private String table(List<Comparison> rows) {
        List<Part> small = rows.stream().map(Comparison::part).toList();
        List<Part> large = small.stream().flatMap(part -> part.large().stream()).toList();
        return machines(Stream.concat(small.stream(), large.stream()))
                + "| figure | %s | %s |\n|---|--:|--:|\n".formatted(sizes(small), sizes(large))
                + rows.stream().map(this::row).collect(joining());
    }

    private String realData() {
        return machines(Stream.of(Part.REAL_SMALL, Part.REAL_LARGE))
                + "| figure | %s, 2-kB values | %s, 16-kB values |\n|---|--:|--:|\n"
                        .formatted(sizes(List.of(Part.REAL_SMALL)), sizes(List.of(Part.REAL_LARGE)))
                + MAIN.stream()
                        .limit(2)
                        .map(row -> "| %s | %s | %s |\n"
                                .formatted(row.title(), cell(row, Part.REAL_SMALL), cell(row, Part.REAL_LARGE)))
                        .collect(joining());
    }

    private String row(Comparison row) {
        String large = row.part().large().map(part -> cell(row, part)).orElse("");
        return "| %s | %s | %s |\n".formatted(row.title(), cell(row, row.part()), large);
    }

    private String cell(Comparison row, Part part) {
        return measured(part).flatMap(row::format).orElse("not measured");
    }

    private String continuous() {
        String machines = machines(Stream.of(Part.RECORDER, Part.REPLAY));
        return machines.isEmpty()
                ? ""
                : "\n## Continuous backup\n\n" + machines
                        + "| figure, with a base of %s for the changes | measured |\n|---|--:|\n"
                                .formatted(sizes(List.of(Part.REPLAY)))
                        + Figures.CONTINUOUS.stream().map(this::figureRow).collect(joining());
    }

    private String start() {
        return machines(Stream.of(Part.START)) + "| figure | time |\n|---|--:|\n"
                + Figures.START.stream().map(this::figureRow).collect(joining());
    }

    private String figureRow(Figure figure) {
        Optional<String> time = measured(figure.part()).flatMap(figure.value()).map(figure::print);
        return "| %s | %s |\n".formatted(figure.title(), time.orElse("not measured"));
    }

    private String machines(Stream<Part> parts) {
        String names = parts.flatMap(part -> measured(part).stream())
                .map(Results::machine)
                .distinct()
                .collect(joining("; "));
        return names.isEmpty() ? "" : "Machine: " + names + ".\n\n";
    }

    private String sizes(List<Part> parts) {
        return parts.stream()
                .flatMap(part -> measured(part).stream())
                .flatMap(part -> part.runs().stream())
                .flatMap(run -> Stream.ofNullable(run.metrics().get(Metric.SNAPSHOT_GB)))
                .map(size -> String.format(Locale.ROOT, "%.2f GB", size))
                .distinct()
                .reduce((a, b) -> a + " or " + b)
                .orElse("no snapshot");
    }

    private Optional<Results> measured(Part part) {
        return Optional.ofNullable(results.get(part));
    }
}
