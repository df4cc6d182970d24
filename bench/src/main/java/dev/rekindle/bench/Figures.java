package dev.rekindle.bench;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The figures of the full report, with their goals. */
final class Figures {
    static final List<Figure> MAIN = List.of(
            Figure.timeRatio(
                            "restore of a local file / `etcdutl`",
                            Part.RESTORE,
                            Step.RESTORE_FILE,
                            Step.ETCDUTL_RESTORE)
                    .withGoal("file-etcdutl", 0.71),
            Figure.timeRatio("restore of a local file / `cp` and `sync`", Part.RESTORE, Step.RESTORE_FILE, Step.COPY)
                    .withGoal("file-copy", 1.15),
            Figure.timeRatio(
                            "restore from S3 / parallel download",
                            Part.RESTORE,
                            Step.RESTORE_TLS,
                            Step.DOWNLOAD_TLS,
                            Step.SYNC_TLS)
                    .withGoal("s3-download", 1.25),
            Figure.timeRatio("… over plain HTTP", Part.RESTORE, Step.RESTORE_HTTP, Step.DOWNLOAD_HTTP),
            Figure.timeRatio(
                    "… by the init container", Part.RESTORE, Step.LOCALIZE_RESTORE, Step.DOWNLOAD_TLS, Step.SYNC_TLS),
            Figure.timeRatio(
                            "restore from S3 / download, then `etcdutl`",
                            Part.RESTORE,
                            Step.RESTORE_TLS,
                            Step.DOWNLOAD_TLS,
                            Step.SYNC_TLS,
                            Step.ETCDUTL_RESTORE)
                    .withGoal("s3-etcdutl", 0.6),
            Figure.timeRatio(
                    "… over plain HTTP", Part.RESTORE, Step.RESTORE_HTTP, Step.DOWNLOAD_HTTP, Step.ETCDUTL_RESTORE),
            Figure.timeRatio(
                    "… not counting the download's `sync`",
                    Part.RESTORE,
                    Step.RESTORE_TLS,
                    Step.DOWNLOAD_TLS,
                    Step.ETCDUTL_RESTORE),
            firstWrite(
                            "empty volume to etcd's first write, from S3 / stock tools",
                            Step.RESTORE_TLS,
                            Step.DOWNLOAD_TLS,
                            Step.SYNC_TLS)
                    .withGoal("first-write", 0.65),
            firstWrite("… over plain HTTP", Step.RESTORE_HTTP, Step.DOWNLOAD_HTTP),
            firstWrite("… not counting the download's `sync`", Step.RESTORE_TLS, Step.DOWNLOAD_TLS),
            Figure.ratio(
                            "CPU-seconds of a local restore / `etcdutl`",
                            Part.RESTORE,
                            Metric.CPU_SECONDS,
                            List.of(Step.RESTORE_FILE),
                            List.of(Step.ETCDUTL_RESTORE))
                    .withGoal("cpu", 1),
            Figure.timeRatio("status / `etcdutl snapshot status`", Part.VERIFY, Step.STATUS, Step.ETCDUTL_STATUS)
                    .withGoal("status", 1),
            Figure.timeRatio("verify / `etcdutl snapshot status`", Part.VERIFY, Step.VERIFY, Step.ETCDUTL_STATUS)
                    .withGoal("verify", 1),
            Figure.timeRatio(
                            "verified backup to a file / `etcdctl snapshot save`",
                            Part.BACKUP,
                            Step.SAVE,
                            Step.ETCDCTL_SAVE)
                    .withGoal("backup-file", 1.1),
            Figure.timeRatio(
                            "verified backup to S3 / `etcdctl snapshot save`, then upload (one pair)",
                            Part.BACKUP,
                            Step.BACKUP_TLS,
                            Step.ETCDCTL_SAVE,
                            Step.UPLOAD_TLS)
                    .withGoal("backup-s3", 1.1),
            Figure.timeRatio("… not counting the upload", Part.BACKUP, Step.BACKUP_TLS, Step.ETCDCTL_SAVE),
            Figure.peakMemory("peak memory of a local restore", Step.RESTORE_FILE)
                    .withGoal("memory-file", 128),
            Figure.peakMemory("peak memory of a restore from S3", Step.RESTORE_TLS)
                    .withGoal("memory-s3", 128),
            Figure.peakMemory("… over plain HTTP", Step.RESTORE_HTTP),
            Figure.peakMemory("… by the init container", Step.LOCALIZE_RESTORE).withGoal("memory-localize", 128),
            Figure.cached("database in the page cache after a local restore", Step.RESTORE_FILE),
            Figure.cached("database in the page cache after a restore from S3", Step.RESTORE_TLS));

    static final List<Figure> WRITES = List.of(
            Figure.longestPut(Step.BACKUP_FILE),
            Figure.longestPut(Step.BACKUP_FILE_UNCOMPARED),
            Figure.longestPut(Step.ETCDCTL_SAVE),
            Figure.ratio(
                            "longest put during a backup / during `etcdctl snapshot save`",
                            Part.WRITES,
                            Metric.LONGEST_PUT_MILLIS,
                            List.of(Step.BACKUP_FILE),
                            List.of(Step.ETCDCTL_SAVE))
                    .withGoal("longest-put", 1.5),
            Figure.timeRatio(
                    "backup, compared with a second member / `etcdctl snapshot save`",
                    Part.WRITES,
                    Step.BACKUP_FILE,
                    Step.ETCDCTL_SAVE));

    static final List<Figure> START = List.of(
            Figure.startTime("`restore-localize`, start to first request, with the TLS handshake", Step.LOCALIZE_TLS)
                    .withGoal("localize", 0.25),
            Figure.startTime("… over plain HTTP", Step.LOCALIZE_HTTP),
            Figure.startTime("`rekindle --version`", Step.VERSION).withGoal("version", 0.25));

    static final List<Figure> LIMITS = List.of(
            Figure.timeRatio(
                            "restore from S3 at 50 MB/s / earlier build",
                            Part.LIMITS,
                            Step.SLOW_STORE,
                            Step.SLOW_STORE_BEFORE)
                    .withGoal("slow-store", 1),
            Figure.timeRatio(
                            "restore from tmpfs to a disk of 100 MB/s / earlier build",
                            Part.LIMITS,
                            Step.SLOW_DISK,
                            Step.SLOW_DISK_BEFORE)
                    .withGoal("slow-disk", 1),
            Figure.timeRatio(
                            "cold restore with 512 MiB of memory / earlier build",
                            Part.LIMITS,
                            Step.CONFINED,
                            Step.CONFINED_BEFORE)
                    .withGoal("little-memory", 1),
            Figure.timeRatio(
                    "cold restore with 512 MiB of memory / `etcdutl`", Part.COLD, Step.CONFINED, Step.ETCDUTL_CONFINED),
            Figure.timeRatio("cold restore / `etcdutl`", Part.COLD, Step.RESTORE_FILE, Step.ETCDUTL_RESTORE),
            Figure.timeRatio("cold status / `etcdutl`", Part.COLD, Step.STATUS, Step.ETCDUTL_STATUS));

    static final List<Figure> CONTINUOUS = List.of(
            Figure.max("puts per second", Part.RECORDER, "%.0f", Metric.PUTS_PER_SECOND, Step.PUTS_RECORDED),
            Figure.max(
                            "… lost when etcd and the recorder are killed",
                            Part.RECORDER,
                            "%.1f s",
                            Metric.LOST_SECONDS,
                            Step.PUTS_RECORDED)
                    .withGoal("lost", 10),
            Figure.ratio(
                            "… 99th-percentile latency, with the recorder / without",
                            Part.RECORDER,
                            Metric.P99_PUT_MILLIS,
                            List.of(Step.PUTS_RECORDED),
                            List.of(Step.PUTS))
                    .withGoal("recorder-latency", 1.1),
            Figure.max("changes of 500 bytes, uncompressed", Part.REPLAY, "%,.0f", Metric.CHANGES, Step.BUILD),
            Figure.max("… building their snapshot", Part.REPLAY, "%.1f s", Metric.SECONDS, Step.BUILD),
            Figure.max("… peak memory", Part.REPLAY, "%.0f MiB", Metric.PEAK_MIB, Step.BUILD)
                    .withGoal("build-memory", 512),
            new Figure(
                            "… building / replay through etcd without fsync, extrapolated from a sample",
                            Part.REPLAY,
                            "%.3f",
                            results -> perChange(results, Step.BUILD)
                                    .combine(perChange(results, Step.LIVE_REPLAY), (a, b) -> a / b)
                                    .median(),
                            Optional.empty())
                    .withGoal("build-live", 0.1),
            Figure.timeRatio("ten times the changes, relative time", Part.REPLAY, Step.BUILD_TENFOLD, Step.BUILD)
                    .withGoal("build-tenfold", 11),
            Figure.max("… peak memory", Part.REPLAY, "%.0f MiB", Metric.PEAK_MIB, Step.BUILD_TENFOLD));

    static final List<Figure> SALVAGE = List.of(
            Figure.max("salvaging a backup and 320 MB of WAL", Part.SALVAGE, "%.1f s", Metric.SECONDS, Step.SALVAGE),
            Figure.timeRatio("… / restoring the backup alone", Part.SALVAGE, Step.SALVAGE, Step.RESTORE_FILE)
                    .withGoal("salvage-time", 3),
            Figure.max("… peak memory", Part.SALVAGE, "%.0f MiB", Metric.PEAK_MIB, Step.SALVAGE)
                    .withGoal("salvage-memory", 512));

    private Figures() {}

    private static Series perChange(Results results, Step step) {
        return results.series(Metric.SECONDS, step).combine(results.series(Metric.CHANGES, step), (a, b) -> a / b);
    }

    private static Figure firstWrite(String title, Step restore, Step... download) {
        List<Step> stock = Stream.concat(Stream.of(download), Stream.of(Step.ETCDUTL_RESTORE, Step.ETCDUTL_FIRST_WRITE))
                .toList();
        return Figure.ratio(title, Part.RESTORE, Metric.SECONDS, List.of(restore, Step.FIRST_WRITE), stock);
    }
}
