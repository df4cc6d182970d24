package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.cli.EtcdHosts.Host;
import dev.rekindle.node.NodeHistory;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code rekindle node} on hosts with a real etcd and no Kubernetes. */
@Slow
class NodeRestoreIT {
    private static final Pattern JOIN = Pattern.compile("rekindle node restore --join (\\S+)\n");

    @TempDir
    Path directory;

    @Core
    @Test
    void restoresTwiceAndUndoesBoth() throws IOException {
        try (EtcdHosts hosts = backedUp(1)) {
            Host host = hosts.host(1);
            host.put("/keys/after", "x");

            JsonNode first = host.typing("roll back\n", "node", "restore", "--latest", "-o", "json")
                    .orFail()
                    .json();
            assertThat(host.keys()).containsExactly("before");
            host.put("/keys/between", "x");
            JsonNode second = host.rekindle("node", "restore", "--latest", "--yes", "--roll-back", "-o", "json")
                    .orFail()
                    .json();

            assertThat(host.keys()).containsExactly("before");
            assertThat(second.path("revision").asLong())
                    .isGreaterThan(first.path("revision").asLong() + 1_000_000_000);
            assertThat(second.path("clusterId")).isNotEqualTo(first.path("clusterId"));
            assertThat(host.path("/var/lib/rekindle-node/before-restore")).isDirectoryContaining("glob:**.db");
            host.rekindle("node", "undo", "--yes").orFail();
            assertThat(host.keys()).containsExactly("before", "between");
            host.rekindle("node", "undo", "--yes").orFail();
            assertThat(host.keys()).containsExactly("after", "before");
            assertThat(host.rekindle("node", "undo", "--yes").orFail().out()).contains("no restore to undo");
        }
    }

    @Core
    @Test
    void stopsNothingWithoutConsentOrWithADamagedBackup() throws IOException {
        try (EtcdHosts hosts = backedUp(1)) {
            Host host = hosts.host(1);
            host.put("/keys/after", "x");
            String pid = Files.readString(host.path("/pid"));

            assertThat(host.rekindle("node", "restore", "--latest", "--dry-run")
                            .orFail()
                            .err())
                    .contains("Later writes are lost: 1 revisions", "this cluster works");
            assertRefused(host.rekindle("node", "restore", "--latest", "--yes", "-o", "json"), "NotConfirmed");
            assertRefused(host.typing("yes\n", "node", "restore", "--latest", "-o", "json"), "NotConfirmed");
            assertThat(host.rekindle("node", "restore").exit()).isEqualTo(40);
            assertThat(host.rekindle("node", "restore", "--join", "MSBub2Rl").err())
                    .contains("incomplete");
            assertThat(host.rekindle("node", "restore", "--from", "s3://backups/prod/")
                            .err())
                    .contains("must be signed");
            damage(snapshot(host));
            assertThat(host.rekindle("node", "restore", "--latest", "--yes", "--roll-back")
                            .exit())
                    .isEqualTo(20);

            assertThat(host.path("/pid")).hasContent(pid);
            assertThat(host.keys()).containsExactly("after", "before");
            assertThat(host.path("/var/lib/etcd/.rekindle")).doesNotExist();
        }
    }

    @Core
    @Test
    void asksWhichBackupIfTheEmptyEtcdWasBackedUpToo() throws IOException {
        try (EtcdHosts hosts = backedUp(1)) {
            Host host = hosts.host(1);
            // Backups less than a minute apart may come from different clocks, and so have no order.
            Path manifest = Path.of(snapshot(host).toString().replace(".db", ".manifest.json"));
            Files.writeString(
                    manifest, Files.readString(manifest).replaceAll("(\"(started|finished)\": \")\\d{4}", "$12020"));
            host.loseData();
            host.systemctl("start");
            host.awaitWrites();
            host.rekindle("backup", "--control-plane", "--name", "emptied").orFail();

            CommandLineRun ambiguous = host.rekindle("node", "restore", "--latest", "--yes", "-o", "json");

            assertThat(ambiguous.exit()).isEqualTo(40);
            follow(host, ambiguous, "--yes").orFail();
            assertThat(host.keys()).containsExactly("before");
        }
    }

    @Test
    void tellsAnUndoFromLostData() throws IOException {
        try (EtcdHosts hosts = backedUp(1)) {
            Host host = hosts.host(1);
            Path backups = host.path("/var/lib/rekindle");
            host.put("/keys/after", "x");
            host.rekindle("node", "restore", "--latest", "--yes", "--roll-back").orFail();
            host.rekindle("node", "undo", "--yes").orFail();
            assertThat(published(backups)).containsExactly(HistoryRecord.Kind.RESTORED, HistoryRecord.Kind.UNDONE);

            host.rekindle("node", "restore", "--latest", "--yes", "--roll-back").orFail();
            assertThat(host.keys()).containsExactly("after", "before");
            Path damaged = Files.writeString(host.path("/var/lib/rekindle-node/journal-3.json"), "{");
            Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
            assertThat(host.rekindle("backup", "--control-plane", "--to", elsewhere.toUri())
                            .orFail()
                            .err())
                    .contains("journal-3.json is unreadable");
            assertThat(published(elsewhere)).containsExactly(HistoryRecord.Kind.UNDONE, HistoryRecord.Kind.RESTORED);
            Files.delete(damaged);

            host.loseData();
            Instant lost = Instant.now();
            host.systemctl("start");
            host.awaitWrites();
            host.rekindle("backup", "--control-plane", "--name", "emptied").orFail();
            assertThat(published(backups))
                    .containsExactly(
                            HistoryRecord.Kind.RESTORED, HistoryRecord.Kind.UNDONE, HistoryRecord.Kind.RESTORED);
            assertThat(plan(host, "--before", lost)).contains("/node-").doesNotContain("emptied");
            CommandLineRun refused = host.rekindle("node", "restore", "--latest", "--yes", "--roll-back", "-o", "json");
            assertThat(refused.json().at("/error/reason").asText()).isEqualTo("BackupAmbiguous");
            follow(host, refused, "--yes").orFail();
            assertThat(host.keys()).containsExactly("after", "before");
        }
    }

    @Test
    void recordsAnUndoOnlyOnceTheRestoredClusterHasEnded() throws IOException {
        try (EtcdHosts hosts = backedUp(3)) {
            Host late = hosts.host(3);
            try (RunningCommand first = hosts.host(1).start("node", "restore", "--latest", "--yes", "--roll-back")) {
                Object[] join = {"node", "restore", "--join", awaitTicket(first), "--yes"};
                hosts.host(2).rekindle(join).orFail();
                first.await(EtcdHosts.TIMEOUT).orFail();
                late.rekindle(join).orFail();
            }
            assertThat(late.rekindle("node", "undo", "--yes", "--timeout", "5s").err())
                    .contains("does not serve");
            assertThat(NodeHistory.read(new NodeRoot(late.path("/"))))
                    .extracting(HistoryRecord::kind)
                    .containsExactly(HistoryRecord.Kind.RESTORED);
            hosts.host(1).awaitWrites();
            late.rekindle(
                            "backup",
                            "--control-plane",
                            "--name",
                            "alive",
                            "--endpoints",
                            hosts.host(1).endpoint(),
                            "--no-compare")
                    .orFail();
            assertThat(published(late.path("/var/lib/rekindle"))).containsExactly(HistoryRecord.Kind.RESTORED);

            hosts.host(1).rekindle("node", "undo", "--yes").orFail();
            late.awaitWrites();
            late.rekindle("backup", "--control-plane", "--no-compare").orFail();

            for (Host host : List.of(hosts.host(1), late)) {
                assertThat(published(host.path("/var/lib/rekindle")))
                        .containsExactly(HistoryRecord.Kind.RESTORED, HistoryRecord.Kind.UNDONE);
            }
        }
    }

    @Test
    void checksASuspectMarkAndNamesWhatItSkipsInThePlan() throws IOException {
        try (EtcdHosts hosts = backedUp(1);
                FileStore store = FileStore.open(hosts.host(1).path("/var/lib/rekindle"))) {
            Host host = hosts.host(1);
            host.put("/keys/after", "x");
            String key = host.rekindle("backup", "--control-plane", "--name", "marked", "-o", "json")
                    .orFail()
                    .json()
                    .path("key")
                    .asText();
            Path marked = host.path("/var/lib/rekindle/" + key);
            new SuspectMark(new ObjectKey(key), "a", "b").write(store);

            assertThat(plan(host, "--from", marked.resolveSibling(""))).contains(key + ", which is verified");
            assertThat(plan(host, "--from", marked)).contains(key + ", which is verified");

            damage(marked);
            assertThat(plan(host, "--from", marked.resolveSibling("")))
                    .contains("/backup-", "WARNING: passed over " + key);
        }
    }

    @Core
    @Test
    void rollsBackThreeMembersWithOneCommandOnEach() throws IOException {
        try (EtcdHosts hosts = backedUp(3)) {
            hosts.host(1).put("/keys/after", "x");
            assertRefused(
                    hosts.host(1)
                            .rekindle(
                                    "node",
                                    "restore",
                                    "--latest",
                                    "--only-this-node",
                                    "--yes",
                                    "--roll-back",
                                    "-o",
                                    "json"),
                    "OtherMembersAlive");

            try (RunningCommand first = hosts.host(1).start("node", "restore", "--latest", "--yes", "--roll-back")) {
                String ticket = awaitTicket(first);
                assertThat(hosts.writableClusters())
                        .as("the old cluster, which has two members left")
                        .hasSize(1);
                assertRefused(
                        hosts.host(2).rekindle("node", "restore", "--latest", "--yes", "-o", "json"), "RestoreBegun");
                hosts.host(2)
                        .rekindle("node", "restore", "--join", ticket, "--yes")
                        .orFail();
                first.await(EtcdHosts.TIMEOUT).orFail();
                assertThat(hosts.host(3)
                                .rekindle("node", "restore", "--join", ticket, "--yes")
                                .orFail()
                                .out())
                        .contains("(3 of 3)");
                assertThat(hosts.host(3)
                                .rekindle("node", "restore", "--join", ticket)
                                .orFail()
                                .out())
                        .contains("nothing was changed");
            }

            assertThat(hosts.writableClusters()).hasSize(1);
            assertThat(hosts.all()).allSatisfy(host -> assertThat(host.keys()).containsExactly("before"));
        }
    }

    @Core
    @Test
    void refusesWhileAQuorumServesAndRejoins() throws IOException {
        try (EtcdHosts hosts = backedUp(3)) {
            Host lost = hosts.host(1);
            lost.put("/keys/after", "x");
            lost.loseData();
            hosts.host(2).awaitWrites();

            CommandLineRun refused = lost.rekindle("node", "restore", "--latest", "--yes", "--roll-back", "-o", "json");

            assertRefused(refused, "QuorumServes");
            assertThat(refused.json().at("/error/next").asText()).endsWith("rekindle node rejoin");
            lost.typing("yes\n", "node", "rejoin").orFail();
            assertThat(lost.keys()).containsExactly("after", "before");
        }
    }

    @Test
    void keepsAnEmptyMemberThatHasJoinedByItself() throws IOException {
        try (EtcdHosts hosts = backedUp(3)) {
            hosts.all().forEach(Host::loseData);
            Host last = hosts.host(3);
            Path settings = last.path("/etc/etcd.env");
            Files.writeString(settings, Files.readString(settings).replace("STATE=new", "STATE=existing"));

            try (RunningCommand first = hosts.host(1).start("node", "restore", "--latest", "--yes")) {
                Object[] join = {"node", "restore", "--join", awaitTicket(first), "--yes"};
                hosts.host(2).rekindle(join).orFail();
                first.await(EtcdHosts.TIMEOUT).orFail();
                last.systemctl("start");
                last.awaitWrites();
                String pid = Files.readString(last.path("/pid"));

                assertThat(last.rekindle(join).orFail().out()).contains("(3 of 3)");
                assertThat(last.path("/pid")).hasContent(pid);
                assertThat(last.keys()).containsExactly("before");
            }
        }
    }

    @Core
    @Test
    void savesASurvivorAndGoesOnAlone() throws IOException {
        try (EtcdHosts hosts = backedUp(3)) {
            Host survivor = hosts.host(1);
            survivor.put("/keys/after", "x");
            hosts.host(2).loseData();
            hosts.host(3).loseData();
            assertRefused(survivor.rekindle("node", "rejoin", "--yes", "-o", "json"), "NoQuorum");

            CommandLineRun waited = survivor.rekindle("node", "restore", "--latest", "--yes", "--timeout", "2s");

            assertThat(waited.exit()).isEqualTo(10);
            assertThat(waited.err()).contains("--only-this-node");
            Matcher saved = Pattern.compile("restore it instead: .* (\\S+)\n").matcher(waited.err());
            assertThat(saved.find()).as(waited.toString()).isTrue();
            survivor.rekindle("node", "restore", "--from", saved.group(1), "--only-this-node", "--yes")
                    .orFail();
            assertThat(survivor.keys()).containsExactly("after", "before");
            hosts.host(2).rekindle("node", "rejoin", "--yes").orFail();
            assertThat(hosts.host(2).keys()).containsExactly("after", "before");
        }
    }

    /** Kills a rollback of three members after each line that its first or second node prints. */
    @Test
    @Tag("soak")
    void resumesOrUndoesAfterAKillAtEveryStep() throws IOException {
        List<String> steps = List.of(
                "verifying and staging", "stopping the control plane", "this node is restored", "starting etcd");
        for (int round = 0; round < 2 * steps.size(); round++) {
            String step = steps.get(round / 2);
            try (EtcdHosts hosts = backedUp(directory.resolve("round-" + round), 3)) {
                hosts.host(1).put("/keys/after", "x");
                Object[] restore = {"node", "restore", "--latest", "--yes", "--roll-back"};
                try (RunningCommand first = hosts.host(1).start(restore)) {
                    if (step.equals("starting etcd")) {
                        try (RunningCommand second =
                                hosts.host(2).start("node", "restore", "--join", awaitTicket(first), "--yes")) {
                            awaitOutput(second, step);
                        }
                    } else {
                        awaitOutput(first, step);
                    }
                }
                assertThat(hosts.writableClusters()).as(step).hasSizeLessThanOrEqualTo(1);

                if (round % 2 == 0) {
                    hosts.all().parallelStream()
                            .forEach(host ->
                                    host.rekindle("node", "undo", "--yes").orFail());
                } else {
                    resume(hosts, restore);
                }

                hosts.all().forEach(Host::awaitWrites);
                assertThat(hosts.writableClusters()).as(step).hasSize(1);
                List<String> expected = round % 2 == 0 ? List.of("after", "before") : List.of("before");
                assertThat(hosts.all())
                        .as(step)
                        .allSatisfy(host -> assertThat(host.keys()).isEqualTo(expected));
            }
        }
    }

    private static void resume(EtcdHosts hosts, Object[] restore) throws IOException {
        Path journal = hosts.host(2).path("/var/lib/rekindle-node/journal-1.json");
        try (RunningCommand first = hosts.host(1).start(restore)) {
            String ticket = Files.exists(journal)
                    ? new ObjectMapper()
                            .readTree(journal.toFile())
                            .path("ticket")
                            .asText()
                    : awaitTicket(first);
            hosts.host(2).rekindle("node", "restore", "--join", ticket, "--yes").orFail();
            first.await(EtcdHosts.TIMEOUT).orFail();
            hosts.host(3).rekindle("node", "restore", "--join", ticket, "--yes").orFail();
        }
    }

    private EtcdHosts backedUp(int count) throws IOException {
        return backedUp(directory, count);
    }

    private static EtcdHosts backedUp(Path parent, int count) throws IOException {
        EtcdHosts hosts = EtcdHosts.start(parent, count);
        try {
            hosts.host(1).put("/keys/before", "x");
            hosts.host(1).rekindle("backup", "--control-plane").orFail();
            return hosts;
        } catch (AssertionError e) {
            hosts.close();
            throw e;
        }
    }

    private static Path snapshot(Host host) throws IOException {
        try (Stream<Path> files = Files.list(host.path("/var/lib/rekindle"))) {
            return files.filter(file -> file.toString().endsWith(".db"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    static void damage(Path snapshot) throws IOException {
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);
    }

    static String plan(Host host, String flag, Object value) {
        return host.rekindle("node", "restore", flag, value, "--dry-run", "-o", "json")
                .orFail()
                .json()
                .path("plan")
                .toString();
    }

    /** Runs the first command that a refusal has printed. */
    static CommandLineRun follow(Host host, CommandLineRun refused, String more) {
        Matcher command = Pattern.compile("rekindle (node restore [^(]+)")
                .matcher(refused.json().at("/error/next").asText());
        assertThat(command.find()).as(refused.toString()).isTrue();
        return host.rekindle((Object[]) (command.group(1) + more).split(" ", -1));
    }

    /** Returns the kind of each stored record, oldest first. */
    private static List<HistoryRecord.Kind> published(Path backups) throws IOException {
        try (FileStore store = FileStore.open(backups)) {
            return new CatalogueReader(store, Optional.empty())
                    .read(ObjectPrefix.ROOT).history().byKey().values().stream()
                            .sorted(Comparator.comparing(HistoryRecord::time))
                            .map(HistoryRecord::kind)
                            .toList();
        }
    }

    private static void awaitOutput(RunningCommand command, String text) {
        Await.until(
                text, EtcdHosts.TIMEOUT, () -> command.output().contains(text), () -> "; it said: " + command.output());
    }

    static String awaitTicket(RunningCommand first) {
        Await.until(
                "the command for the others",
                EtcdHosts.TIMEOUT,
                () -> JOIN.matcher(first.output()).find(),
                () -> "; it said: " + first.output());
        return JOIN.matcher(first.output()).results().findFirst().orElseThrow().group(1);
    }

    private static void assertRefused(CommandLineRun run, String reason) {
        assertThat(run.exit()).as(run.toString()).isEqualTo(30);
        assertThat(run.json().at("/error/reason").asText()).as(run.toString()).isEqualTo(reason);
    }
}
