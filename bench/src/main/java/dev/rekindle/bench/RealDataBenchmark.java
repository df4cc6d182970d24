package dev.rekindle.bench;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.KvOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Compares restores of a snapshot that etcd itself wrote. Its tree is less dense than a generated one. */
record RealDataBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace) {
    private static final long VALUE_BYTES_IN_ALL = 1_000_000_000;
    private static final int PUTS_PER_TRANSACTION = 50;

    void run(int rounds, int valueBytes) throws IOException, InterruptedException {
        Path snapshot = workspace.root().resolve("real.db");
        workspace.emptyVolume();
        try (var _ = LiveEtcd.start(programs.etcd(), workspace.data())) {
            fill(VALUE_BYTES_IN_ALL, valueBytes, PUTS_PER_TRANSACTION);
            Invocation.of(
                            programs.etcd().resolve("etcdctl"),
                            "--endpoints",
                            LiveEtcd.ENDPOINT,
                            "snapshot",
                            "save",
                            snapshot)
                    .run();
        }
        runner.alternate(
                rounds,
                () -> restore(Step.RESTORE_FILE, programs.rekindle(), snapshot),
                () -> restore(Step.ETCDUTL_RESTORE, programs.etcdutl(), snapshot));
        Files.delete(snapshot);
    }

    /** Writes values between a half and one and a half times {@code valueBytes}. */
    static void fill(long bytesInAll, int valueBytes, int putsPerTransaction) throws IOException {
        var random = new Random(1);
        var options = ConnectionOptions.DEFAULTS.withTimeouts(Duration.ofMinutes(1), Duration.ofMinutes(1));
        try (var etcd = EtcdConnection.open(Endpoint.parse(LiveEtcd.ENDPOINT, Endpoint.Scheme.HTTP), options)) {
            List<KvOperation> puts = new ArrayList<>();
            for (long key = 0; key < bytesInAll / valueBytes; key++) {
                byte[] value = new byte[valueBytes / 2 + random.nextInt(valueBytes)];
                random.nextBytes(value);
                puts.add(new KvOperation.Put(
                        ByteString.copyFromUtf8("/registry/pods/namespace-" + key % 100 + "/pod-" + key),
                        ByteString.copyFrom(value),
                        0));
                if (puts.size() == putsPerTransaction) {
                    etcd.kv().apply(puts);
                    puts.clear();
                }
            }
        }
    }

    private void restore(Step step, Path program, Path snapshot) throws IOException, InterruptedException {
        PageCache.load(snapshot);
        runner.measure(step, snapshot, Programs.restoreFile(program, snapshot, workspace.data()));
    }
}
