package dev.rekindle.cli.salvage;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * The files of three members at several moments. The first leader is deposed with entries that nobody else has, and
 * rejoins. Later it is down for so long that it receives a snapshot. Each list of directories starts with that member.
 *
 * @param store has a backup from the second member, from before all this
 * @param bursts copies after each step: before the deposal, after it, with a new leader, and twice after the return
 * @param afterSnapshot the final state
 * @param laterBackup from the third member, after the first has received its snapshot
 * @param removed the first member, after its removal from the cluster
 */
record ClusterScene(
        Path store, List<Moment> bursts, Moment afterSnapshot, Path laterBackup, Path removed, History history) {

    /** Written by the deposed leader, and never acknowledged. */
    static final String UNCOMMITTED = "/0/uncommitted";

    private static final Map<EtcdVersion, ClusterScene> PREPARED = new EnumMap<>(EtcdVersion.class);

    /** The data directories at one moment, and what the cluster had committed then. */
    record Moment(List<Path> dataDirs, Contents truth) {
        List<Path> withoutDatabases(Path scratch) throws IOException {
            var copies = new ArrayList<Path>();
            for (Path dataDir : dataDirs) {
                copies.add(DataDirs.withoutDatabase(dataDir, Files.createTempDirectory(scratch, "data")));
            }
            return copies;
        }
    }

    static synchronized ClusterScene of(EtcdVersion version) throws IOException {
        ClusterScene scene = PREPARED.get(version);
        if (scene == null) {
            scene = prepare(version);
            PREPARED.put(version, scene);
        }
        return scene;
    }

    Moment deposed() {
        return bursts.get(1);
    }

    Moment newLeader() {
        return bursts.get(2);
    }

    Moment rejoined() {
        return bursts.getLast();
    }

    private static ClusterScene prepare(EtcdVersion version) throws IOException {
        Path root = Scene.sharedDirectory();
        try (EtcdCluster cluster = EtcdCluster.start(
                ClusterPlan.loopback(3),
                root.resolve("cluster"),
                _ -> DataDirs.etcd(version).flags("--election-timeout=3000"))) {
            var clients = new Clients(new History(), cluster.members());
            var load = new RandomLoad(clients, Seed.of(version.minor().hashCode() + 20));
            load.run(40);
            clients.enableLogin();
            EtcdProcess first = clients.leader();
            var all = new ArrayList<>(cluster.members());
            Collections.swap(all, 0, all.indexOf(first));
            List<EtcdProcess> others = all.subList(1, 3);
            clients.connect(others);
            clients.backUp(root.resolve("store"));
            clients.connect(all);
            clients.putMany("/0/before", 3);
            load.run(40);
            clients.put("/0/last", "");
            var bursts = new ArrayList<>(List.of(capture(clients, all, root)));

            others.forEach(EtcdProcess::kill);
            writeAlone(clients, first);
            bursts.add(new Moment(copy(all, root), bursts.getFirst().truth()));

            start(others, clients, others);
            load.run(30);
            bursts.add(capture(clients, all, root));

            start(List.of(first), clients, all);
            for (int i = 0; i < 2; i++) {
                load.run(30);
                clients.putMany("/0/burst" + i + "/", 3);
                bursts.add(capture(clients, all, root));
            }

            first.kill();
            clients.connect(others);
            clients.putMany("/0/missed", 220);
            clients.history();
            // A restart drops the entries before the last raft snapshot from memory.
            start(others, clients, others);
            start(List.of(first), clients, all);
            clients.flush();
            clients.putMany("/0/caught-up", 3);
            clients.connect(all.reversed());
            Path laterBackup = clients.snapshot(root.resolve("later.db"));
            clients.put("/0/later", "");
            load.run(30);
            Moment afterSnapshot = capture(clients, all, root);

            History history = clients.history();
            remove(first, clients, others);
            Path removed = DataDirs.copy(first.dataDir(), root.resolve("removed"));
            return new ClusterScene(root.resolve("store"), bursts, afterSnapshot, laterBackup, removed, history);
        }
    }

    private static void writeAlone(Clients clients, EtcdProcess leader) throws IOException {
        clients.focus(leader);
        WalFile wal = WalFile.of(leader.dataDir());
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 3; i++) {
                Map<String, Object> put = Clients.putOf(UNCOMMITTED + i, "x".repeat(2000));
                writers.execute(() -> clients.send(0, Clients.ROOT, "/kv/put", put));
            }
            Await.until(
                    "the lone leader's entries",
                    Duration.ofMinutes(1),
                    () -> IntStream.range(0, 3).allMatch(i -> wal.contains(UNCOMMITTED + i)));
            leader.kill();
        }
    }

    /** A member that is removed may end before it learns why, so this one removes itself as the leader. */
    private static void remove(EtcdProcess member, Clients clients, List<EtcdProcess> others) {
        clients.connect(List.of(member));
        String id = clients.root("/maintenance/status", Map.of())
                .json()
                .at("/header/member_id")
                .asText();
        clients.connect(List.of(member, others.get(0), others.get(1)));
        clients.focus(clients.leader());
        clients.root("/maintenance/transfer-leadership", Map.of("targetID", id));
        clients.focus(member);
        // etcd refuses until the members have been connected for five seconds.
        Await.pollSlowly(
                "the removal",
                Duration.ofMinutes(1),
                () -> !member.isAlive()
                        || clients.send(0, Clients.ROOT, "/cluster/member/remove", Map.of("ID", id))
                                .ok());
        member.awaitExit(Duration.ofMinutes(1));
    }

    private static void start(List<EtcdProcess> members, Clients clients, List<EtcdProcess> running) {
        members.forEach(EtcdProcess::kill);
        members.forEach(EtcdProcess::relaunch);
        members.forEach(EtcdProcess::awaitReady);
        clients.connect(running);
    }

    private static Moment capture(Clients clients, List<EtcdProcess> members, Path root) throws IOException {
        clients.history();
        Contents truth = Contents.of(clients.snapshot(Files.createTempFile(root, "truth", ".db")));
        clients.flush();
        return new Moment(copy(members, root), truth);
    }

    private static List<Path> copy(List<EtcdProcess> members, Path root) throws IOException {
        var copies = new ArrayList<Path>();
        for (EtcdProcess member : members) {
            copies.add(DataDirs.copy(
                    member.dataDir(),
                    Files.createTempDirectory(root, member.plan().name())));
        }
        return copies;
    }
}
