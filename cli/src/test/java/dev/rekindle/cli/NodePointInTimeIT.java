package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.drill.DrillRecorder;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.node.NodeCommands;
import dev.rekindle.node.NodeOutcome;
import dev.rekindle.node.NodeRequest;
import dev.rekindle.node.NodeUser;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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

    @Test
    void plansWithNewerChangesAndAroundADamagedBase() throws Exception {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            EtcdHosts.Host host = hosts.host(1);
            Path backups = Files.createDirectories(host.path("/var/lib/rekindle"));
            try (FileStore store = FileStore.open(backups);
                    var recorder = recorder(host, store)) {
                recorder.takeBase(
                        () -> host.rekindle("backup", "--control-plane").orFail());
                host.put("/keys/a", "x");
                String key = host.rekindle("backup", "--control-plane", "--name", "newer", "-o", "json")
                        .orFail()
                        .json()
                        .path("key")
                        .asText();
                host.put("/keys/b", "x");
                recorder.awaitMark(Instant.now());
                assertThat(NodeRestoreIT.plan(host, "--from", backups)).contains("has newer changes", "--at end");

                NodeRestoreIT.damage(backups.resolve(key));
            }
            JsonNode restore = host.rekindle("node", "restore", "--at", "end", "--yes", "--roll-back", "-o", "json")
                    .orFail()
                    .json();

            assertThat(restore.at("/plan/0").asText()).contains("/backup-", "with later changes");
            assertThat(restore.path("plan").toString()).contains("WARNING: passed over newer-");
            assertThat(host.keys()).containsExactly("a", "b");
        }
    }

    /** Such segments can be ahead of a member's answer, and a cluster that works would then pass for one that lost data. */
    @Test
    void ignoresSegmentsThatArriveWhileTheMembersAreAsked() throws Exception {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1);
                FileStore store =
                        FileStore.open(Files.createDirectories(hosts.host(1).path("/var/lib/rekindle")));
                var recorder = recorder(hosts.host(1), store)) {
            EtcdHosts.Host host = hosts.host(1);
            recorder.takeBase(() -> host.rekindle("backup", "--control-plane").orFail());
            recorder.awaitMark(Instant.now());
            var user = new NodeUser() {
                @Override
                public void note(String text) {
                    if (text.equals("asking the members")) {
                        host.put("/keys/late", "x");
                        assertThatCode(() -> recorder.awaitMark(Instant.now())).doesNotThrowAnyException();
                    }
                }

                @Override
                public boolean confirms(List<String> plan, Consent consent) {
                    assertThat(plan).anyMatch(line -> line.contains("Later writes are lost: 1 revisions"));
                    assertThat(consent).isEqualTo(Consent.ROLL_BACK);
                    return false;
                }

                @Override
                public Map<String, String> environment() {
                    return host.environment();
                }
            };
            Optional<String> none = Optional.empty();
            var request = new NodeRequest(
                    none,
                    none,
                    List.of(),
                    List.of(),
                    none,
                    false,
                    none,
                    none,
                    none,
                    TypedPoint.parse(Optional.of("end"), Optional.empty(), none, user),
                    Optional.empty(),
                    false,
                    false);

            NodeOutcome outcome = new NodeCommands(new NodeRoot(host.path("/")), user, EtcdHosts.TIMEOUT, "test")
                    .restore(Optional.of(request), Optional.empty(), Optional.empty());

            assertThat(outcome.result()).isEqualTo(NodeOutcome.Result.PLANNED);
        }
    }

    @Test
    void refusesTheEndOfAnEmptiedEtcdButNotThatAfterAnUndo() throws Exception {
        try (EtcdHosts hosts = EtcdHosts.start(directory, 1)) {
            EtcdHosts.Host host = hosts.host(1);
            Path backups = host.path("/var/lib/rekindle");
            try (RunningCommand keep = host.start("keep", "--control-plane", "--continuous", "--min-free", "1MiB")) {
                awaitRecorded(host, keep, "first");
                host.rekindle("node", "restore", "--at", "end", "--yes", "--roll-back")
                        .orFail();
                awaitRecorded(host, keep, "undone");
                host.rekindle("node", "undo", "--yes").orFail();
                awaitRecorded(host, keep, "second");
                CommandLineRun.of("snapshot", "build", backups.toUri(), directory.resolve("end.db"), "--at", "end")
                        .orFail();
                assertThat(NodeRestoreIT.plan(host, "--at", "end"))
                        .containsOnlyOnce("WARNING")
                        .contains("this cluster works");

                host.rekindle("node", "restore", "--at", "end", "--yes", "--roll-back")
                        .orFail();
                awaitRecorded(host, keep, "third");
                host.loseData();
                host.systemctl("start");
                awaitRecorded(host, keep, "emptied");
                CommandLineRun refused =
                        host.rekindle("node", "restore", "--at", "end", "--yes", "--roll-back", "-o", "json");

                assertThat(refused.json().at("/error/reason").asText())
                        .as(refused.toString())
                        .isEqualTo("BackupAmbiguous");
                NodeRestoreIT.follow(host, refused, "--yes").orFail();
                assertThat(host.keys()).containsExactly("first", "second", "third");
            }
        }
    }

    /** Writes a key, and waits until the log can restore it. */
    static void awaitRecorded(EtcdHosts.Host host, RunningCommand keep, String key) throws IOException {
        host.put("/keys/" + key, "x");
        Instant written = Instant.now().plusSeconds(1);
        try (FileStore store = FileStore.open(Files.createDirectories(host.path("/var/lib/rekindle")))) {
            Await.pollSlowly(
                    "the log to have " + key,
                    EtcdHosts.TIMEOUT,
                    () -> {
                        host.awaitWrites();
                        try {
                            return LogIndex.read(new ChangeLog(store, ObjectPrefix.ROOT))
                                    .window()
                                    .last()
                                    .filter(range -> range.to().isAfter(written))
                                    .isPresent();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    keep::output);
        }
    }

    private static DrillRecorder recorder(EtcdHosts.Host host, FileStore store) throws IOException {
        TlsFiles tls =
                LocalEtcd.find(new NodeRoot(host.path("/"))).orElseThrow().clientTls();
        return new DrillRecorder(
                new ChangeLog(store, ObjectPrefix.ROOT),
                ObjectEncoding.PLAIN,
                Optional.empty(),
                host.endpoint(),
                ConnectionOptions.DEFAULTS.withTls(tls));
    }

    /** Returns the second between the write of a key and an accident. */
    private static Instant record(EtcdHosts.Host host, Path backups, String key) throws Exception {
        host.put("/keys/before", "x");
        try (FileStore store = FileStore.open(Files.createDirectories(backups));
                var recorder = recorder(host, store)) {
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
