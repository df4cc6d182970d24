package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.drill.DrillRecorder;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code rekindle node restore --at} on hosts with a real etcd. */
@Slow
class NodePointInTimeIT {
    @TempDir
    Path directory;

    @Test
    void givesTheSameSnapshotToAnotherNodeAfterAnInterruption() throws Exception {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 2)) {
            EtcdHosts.Host host = hosts.host(1);
            Path backups = host.path("/var/lib/rekindle");
            Instant second = record(host, backups, "recorded");
            Object[] restore = {"node", "restore", "--at", second, "--yes", "--roll-back"};
            String ticket;
            try (RunningCommand killed = host.start(restore)) {
                ticket = NodeRestoreIT.awaitTicket(killed);
                killed.process().destroyForcibly().waitFor();
            }
            Files.move(backups.resolve("change_log"), directory.resolve("expired"));

            try (RunningCommand first = host.start(restore)) {
                assertThat(NodeRestoreIT.awaitTicket(first)).isEqualTo(ticket);
                hosts.host(2)
                        .rekindle("node", "restore", "--join", ticket, "--yes")
                        .orFail();
                first.await(EtcdHosts.TIMEOUT).orFail();
            }

            assertThat(hosts.all()).allSatisfy(each -> assertThat(each.keys()).containsExactly("before", "recorded"));
            assertThat(host.path("/var/lib/rekindle-node/work")).doesNotExist();
        }
    }

    @Core
    @Test
    void findsThePointAmongTheLogsOfSeveralNodes() throws Exception {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            EtcdHosts.Host host = hosts.host(1);
            Path copies = host.path("/var/lib/rekindle");
            Instant second = record(host, copies.resolve("a/node-etcd1"), "early");
            record(host, copies.resolve("b/node-etcd1"), "late");
            Path written = directory.resolve("written");

            assertThat(host.rekindle("node", "restore", "--at", "end", "--dry-run")
                            .orFail()
                            .err())
                    .contains("/b/", "with later changes");
            host.rekindle("node", "restore", "--at", second, "--distribution", "talos", "--write-to", written)
                    .orFail();

            assertThat(CommandLineRun.of("snapshot", "ls", written.resolve("snapshot.db"))
                            .orFail()
                            .out())
                    .contains("/early")
                    .doesNotContain("/accident");
            assertThat(CommandLineRun.of("log", copies.toUri()).err()).contains("several change logs");
            assertThat(ChosenSnapshot.of("--from", copies, "--at", second).keys())
                    .contains("/keys/early")
                    .doesNotContain("/keys/accident");
            assertThat(ChosenSnapshot.of("--from", copies).options()).contains("/b/");
        }
    }

    /** Returns the second between the write of a key and an accident. */
    private static Instant record(EtcdHosts.Host host, Path backups, String key) throws Exception {
        host.put("/keys/before", "x");
        TlsFiles tls =
                LocalEtcd.find(new NodeRoot(host.path("/"))).orElseThrow().clientTls();
        try (FileStore store = FileStore.open(Files.createDirectories(backups));
                var recorder = new DrillRecorder(
                        new ChangeLog(store, ObjectPrefix.ROOT),
                        ObjectEncoding.PLAIN,
                        Optional.empty(),
                        host.endpoint(),
                        ConnectionOptions.DEFAULTS.withTls(tls))) {
            recorder.takeBase(() -> (backups.endsWith("rekindle")
                            ? host.rekindle("backup", "--control-plane")
                            : host.rekindle(
                                    "backup",
                                    "--control-plane",
                                    "--to",
                                    backups.resolveSibling("").toUri()))
                    .orFail());
            host.put("/keys/" + key, "x");
            Instant second = recorder.awaitSecond();
            host.put("/keys/accident", "x");
            recorder.awaitMark(Instant.now());
            return second;
        }
    }
}
