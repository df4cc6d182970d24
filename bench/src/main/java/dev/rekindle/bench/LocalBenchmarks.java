package dev.rekindle.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands to compare.
 *
 * @param rekindle the launcher
 * @param etcd a directory with etcd, etcdctl and etcdutl
 */
record LocalBenchmarks(Path rekindle, Path etcd, Path snapshot) {
    static final String OURS = "rekindle";
    static final String ETCDUTL = "etcdutl";
    static final String ETCDCTL = "etcdctl";
    static final String COPY = "cp + fsync";
    static final String SHA256SUM = "sha256sum";

    List<BenchmarkCommand> restore() {
        return List.of(
                new BenchmarkCommand(
                        OURS, dir -> ours("snapshot", "restore", file(), "--data-dir", dir.resolve("data") + "")),
                new BenchmarkCommand(
                        ETCDUTL,
                        dir -> List.of(
                                peer("etcdutl"),
                                "snapshot",
                                "restore",
                                file(),
                                "--data-dir",
                                dir.resolve("data") + "")),
                new BenchmarkCommand(
                        COPY,
                        dir -> List.of("sh", "-c", "cp \"$0\" \"$1\" && sync \"$1\"", file(), dir.resolve("db") + "")));
    }

    List<BenchmarkCommand> status() {
        return List.of(
                new BenchmarkCommand(OURS, dir -> ours("snapshot", "status", file())),
                new BenchmarkCommand(ETCDUTL, dir -> List.of(peer("etcdutl"), "snapshot", "status", file())));
    }

    /** No other tool verifies as much. The closest are etcdutl's structural check and a plain digest. */
    List<BenchmarkCommand> verify() {
        return List.of(
                new BenchmarkCommand(OURS, dir -> ours("snapshot", "verify", file())),
                new BenchmarkCommand(ETCDUTL, dir -> List.of(peer("etcdutl"), "snapshot", "status", file())),
                new BenchmarkCommand(SHA256SUM, dir -> List.of("sha256sum", file())));
    }

    List<BenchmarkCommand> save(String endpoint) {
        return List.of(
                new BenchmarkCommand(
                        OURS, dir -> ours("snapshot", "save", "--endpoints", endpoint, dir.resolve("s.db") + "")),
                new BenchmarkCommand(
                        ETCDCTL,
                        dir -> List.of(
                                peer("etcdctl"),
                                "--endpoints",
                                endpoint,
                                "snapshot",
                                "save",
                                dir.resolve("s.db") + "")));
    }

    List<BenchmarkCommand> startUp() {
        return List.of(
                new BenchmarkCommand(OURS, dir -> ours("--version")),
                new BenchmarkCommand(ETCDUTL, dir -> List.of(peer("etcdutl"), "version")));
    }

    private List<String> ours(String... arguments) {
        List<String> command = new ArrayList<>(List.of(rekindle.toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private String peer(String name) {
        return etcd.resolve(name).toString();
    }

    private String file() {
        return snapshot.toString();
    }
}
