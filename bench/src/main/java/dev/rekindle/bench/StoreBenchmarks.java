package dev.rekindle.bench;

import static dev.rekindle.bench.LocalBenchmarks.OURS;

import java.nio.file.Path;
import java.util.List;

/**
 * The S3 backup and restore commands to compare. The baseline is etcd's tools plus AWS's transfer manager, which copies
 * parts in parallel without verifying the snapshot. Credentials come from the environment.
 *
 * @param rekindle the launcher
 * @param etcd a directory with etcdctl and etcdutl
 * @param s3cp the transfer manager's binary
 * @param store the server's address
 */
record StoreBenchmarks(Path rekindle, Path etcd, Path s3cp, String store, String bucket) {
    static final String NOT_COMPARED = "rekindle --no-compare";
    static final String SAVE_AND_COPY = "etcdctl snapshot save, then s3cp put";
    static final String COPY_AND_RESTORE = "s3cp get, then etcdutl snapshot restore";
    static final String COPY = "s3cp get + fsync, no verification";

    /** Returns the backup commands. Each run writes under a prefix named after its working directory. */
    List<BenchmarkCommand> backup(String endpoint) {
        return List.of(
                new BenchmarkCommand(
                        NOT_COMPARED,
                        dir -> List.of(
                                rekindle.toString(),
                                "backup",
                                "--endpoints",
                                endpoint,
                                "--to",
                                url(dir.getFileName() + "/"),
                                "--no-compare")),
                new BenchmarkCommand(OURS, dir -> backup(endpoint, dir.getFileName() + "/")),
                new BenchmarkCommand(
                        SAVE_AND_COPY,
                        dir -> shell(
                                "\"$1/etcdctl\" --endpoints \"$3\" snapshot save \"$7/s.db\" && \"$2\" put \"$7/s.db\" \"$4\" \"$5\" \"$6/s.db\"",
                                endpoint,
                                String.valueOf(dir.getFileName()),
                                dir)));
    }

    /** Returns Rekindle's backup command for a prefix. */
    List<String> backup(String endpoint, String prefix) {
        return List.of(rekindle.toString(), "backup", "--endpoints", endpoint, "--to", url(prefix));
    }

    /** Returns the restore commands. */
    List<BenchmarkCommand> restore(String key) {
        return List.of(
                new BenchmarkCommand(
                        OURS,
                        dir -> List.of(
                                rekindle.toString(),
                                "restore",
                                "--from",
                                url(key),
                                "--data-dir",
                                dir.resolve("data") + "")),
                new BenchmarkCommand(
                        COPY_AND_RESTORE,
                        dir -> shell(
                                "\"$2\" get \"$4\" \"$5\" \"$6\" \"$7/s.db\" && \"$1/etcdutl\" snapshot restore \"$7/s.db\" --data-dir \"$7/data\"",
                                "",
                                key,
                                dir)),
                new BenchmarkCommand(COPY, dir -> shell("\"$2\" get \"$4\" \"$5\" \"$6\" \"$7/s.db\"", "", key, dir)));
    }

    private String url(String key) {
        return "s3://" + bucket + "/" + key + "?endpoint=" + store;
    }

    private List<String> shell(String script, String endpoint, String key, Path dir) {
        return List.of(
                "sh",
                "-c",
                script,
                "sh",
                etcd.toString(),
                s3cp.toString(),
                endpoint,
                store,
                bucket,
                key,
                dir.toString());
    }
}
