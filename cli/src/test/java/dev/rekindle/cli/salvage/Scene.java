package dev.rekindle.cli.salvage;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdBuilder;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The files of one etcd after a random load, with what the living etcd answered. Starting etcd is the cost of these
 * tests, so each is prepared once in a JVM, and tests damage copies.
 *
 * @param bursts copies of the data directory after each of the last bursts of writes; the last is the final state
 * @param store has one backup by Rekindle
 * @param snapshot by etcdctl, at about the time of the backup
 * @param rootPasswords all that root has had, newest first
 * @param plan stays reserved, so that a copy can start as the same member
 */
record Scene(
        EtcdVersion version,
        MemberPlan plan,
        List<Path> bursts,
        Path store,
        Path snapshot,
        History history,
        Contents truth,
        KvHash hash,
        Map<String, String> passwords,
        List<String> rootPasswords) {

    /** Keys that are written once: before the backup, after it, and in the last burst. */
    static final String EARLY = "/0/early";

    static final String MIDDLE = "/0/middle";
    static final String LATE = "/0/late";

    private static final Map<EtcdVersion, Scene> NEW = new EnumMap<>(EtcdVersion.class);
    private static final Map<EtcdVersion, Scene> RESTORED = new EnumMap<>(EtcdVersion.class);

    /** Returns an etcd whose WAL has its whole history. */
    static synchronized Scene of(EtcdVersion version) throws IOException {
        Scene scene = NEW.get(version);
        if (scene == null) {
            scene = prepare(version, false);
            NEW.put(version, scene);
        }
        return scene;
    }

    /** Returns an etcd that began with a restore, so that its WAL alone is not enough. */
    static synchronized Scene restored(EtcdVersion version) throws IOException {
        Scene scene = RESTORED.get(version);
        if (scene == null) {
            scene = prepare(version, true);
            RESTORED.put(version, scene);
        }
        return scene;
    }

    /** Returns a directory that lasts as long as this JVM. */
    static Path sharedDirectory() {
        TemporaryDirectory directory = TemporaryDirectory.create("salvage");
        Runtime.getRuntime().addShutdownHook(new Thread(directory::close));
        return directory.path();
    }

    private static Scene prepare(EtcdVersion version, boolean restored) throws IOException {
        Path root = sharedDirectory();
        MemberPlan plan = MemberPlan.loopback("m1");
        Path data = root.resolve("data");
        var history = new History();
        if (restored) {
            try (EtcdProcess first = DataDirs.etcd(version).plan(plan).start()) {
                var clients = new Clients(history, List.of(first));
                new RandomLoad(clients, Seed.of(1)).run(80);
                clients.history();
                DataDirs.restore(version, clients.snapshot(root.resolve("first.db")), plan, data);
            }
        }
        try (EtcdProcess etcd = DataDirs.etcd(version).plan(plan).dataDir(data).start()) {
            var clients = new Clients(history, List.of(etcd));
            var load = new RandomLoad(clients, Seed.of(version.minor().hashCode() + (restored ? 10 : 0)));
            var rootPasswords = new LinkedHashSet<String>();
            load.afterEachRequest(() -> rootPasswords.add(clients.password(Clients.ROOT)));
            clients.put(EARLY, "early");
            load.run(60);
            clients.enableLogin();
            load.run(60);
            // Between two plain puts, even a backup of 3.4 has a certain place in the log.
            clients.put("/0/backup", "before");
            clients.backUp(root.resolve("store"));
            etcd.etcdctl().user(Clients.ROOT, clients.password(Clients.ROOT)).snapshotSave(root.resolve("plain.db"));
            clients.put("/0/backup", "after");
            load.run(60);
            clients.put(MIDDLE, "middle");
            clients.history();
            clients.connect(List.of(etcd.restart()));
            clients.root("/lease/grant", Map.of("ID", 77, "TTL", 1));
            clients.decide(Clients.ROOT, "/kv/put", Map.of("key", Clients.bytes("/0/expires"), "lease", 77));
            load.run(60);
            clients.root("/maintenance/defragment", Map.of());
            Await.pollSlowly(
                    "the lease to expire",
                    Duration.ofMinutes(1),
                    () -> !clients.root("/lease/leases", Map.of())
                            .json()
                            .findValuesAsText("ID")
                            .contains("77"));
            load.compact();
            var bursts = new ArrayList<Path>();
            for (int i = 0; i < 6; i++) {
                load.run(25);
                clients.put(i == 5 ? LATE : "/0/burst" + i, "burst " + i);
                clients.flush();
                bursts.add(DataDirs.copy(data, root.resolve("burst" + i)));
            }
            return new Scene(
                    version,
                    plan,
                    bursts,
                    root.resolve("store"),
                    root.resolve("plain.db"),
                    clients.history(),
                    Contents.of(clients.snapshot(root.resolve("truth.db"))),
                    clients.hashKv(),
                    clients.passwords(),
                    List.copyOf(rootPasswords).reversed());
        }
    }

    Path dataDir() {
        return bursts.getLast();
    }

    Path copy(Path scratch) throws IOException {
        return DataDirs.copy(dataDir(), Files.createTempDirectory(scratch, "data"));
    }

    Path copyWithoutDatabase(Path scratch) throws IOException {
        return DataDirs.withoutDatabase(dataDir(), Files.createTempDirectory(scratch, "data"));
    }

    /** Returns this member on another directory, without the checks that only tests turn on. */
    EtcdBuilder etcdOn(Path directory) {
        return DataDirs.etcd(version).plan(plan).dataDir(directory).environment("ETCD_VERIFY", "none");
    }

    /** Returns clients that know the final passwords. */
    Clients clientsOf(EtcdProcess etcd) {
        var clients = new Clients(etcd);
        clients.passwords().putAll(passwords);
        clients.setLogin(true);
        return clients;
    }

    long revisionOf(String key) {
        return Objects.requireNonNull(truth.keys().get(key)).revision();
    }
}
