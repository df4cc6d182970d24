package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdCluster;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All members are killed at once while clients write, and every db is damaged. No acknowledged write may be lost. */
class SalvageKillIT {
    private static final int WRITERS = 3;

    @TempDir
    private Path scratch;

    private final Map<String, Integer> counts = new TreeMap<>();
    private long writes;

    @ParameterizedTest
    @EnumSource
    @Slow
    void losesNoAcknowledgedWrite(EtcdVersion version) throws IOException, InterruptedException {
        run(version, 1, 2);
        run(version, 3, 2);
    }

    /** {@code -Dsalvage.kills} sets the number of runs, which are shared among the versions and the cluster sizes. */
    @Test
    @Tag("soak")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void losesNoAcknowledgedWriteInManyRuns() throws IOException, InterruptedException {
        int each = Math.ceilDiv(Integer.getInteger("salvage.kills", 200), 2 * EtcdVersion.values().length);
        for (EtcdVersion version : EtcdVersion.values()) {
            run(version, 1, each);
            run(version, 3, each);
        }
        counts.forEach((outcome, count) -> System.out.println(count + " runs: " + outcome));
        System.out.println(writes + " acknowledged requests, none lost");
    }

    private void run(EtcdVersion version, int size, int runs) throws IOException, InterruptedException {
        long seed = Seed.of(1000L * version.minor().hashCode() + size);
        var random = new Random(seed);
        String election = "--election-timeout=" + (size == 1 ? 250 : 1000);
        try (EtcdCluster cluster = EtcdCluster.start(
                ClusterPlan.loopback(size),
                Files.createTempDirectory(scratch, "cluster"),
                _ -> DataDirs.etcd(version).flags("--heartbeat-interval=50", election))) {
            var clients = new Clients(new History(), cluster.members());
            var load = new RandomLoad(clients, seed);
            load.run(60);
            clients.enableLogin();
            Path backup = scratch.resolve("backup.db");
            for (int run = 0; run < runs; run++) {
                int before = random.nextInt(120);
                load.run(before);
                if (run == 0 || random.nextBoolean()) {
                    clients.snapshot(backup);
                }
                load.run(120 - before);
                // After a kill, etcd 3.4 itself applies again what follows the last change of a key in its db.
                clients.put("/0/run", "run " + run);
                clients.flush();
                clients.history();
                killWhileWriting(cluster, clients, random);

                try (TemporaryDirectory copies = TemporaryDirectory.create("killed")) {
                    var arguments = new ArrayList<Object>();
                    for (EtcdProcess member : cluster.members()) {
                        Path copy = DataDirs.copy(
                                member.dataDir(), copies.directory(member.plan().name()));
                        Damage.OF_DATABASE
                                .get(random.nextInt(Damage.OF_DATABASE.size()))
                                .applyTo(copy);
                        arguments.add(copy);
                    }
                    arguments.addAll(run % 4 == 1 ? List.of() : List.of("--from", backup));
                    SalvageRun result = SalvageRun.of(copies.path(), arguments);
                    result.run().orFail();

                    cluster.restart();
                    clients.connect(cluster.members());
                    check(result, clients, size);
                    counts.merge(
                            "%s, %d members, %s from %s".formatted(version, size, result.label(), result.base()),
                            1,
                            Integer::sum);
                }
            }
            writes += clients.acknowledged().size();
        }
    }

    private static void killWhileWriting(EtcdCluster cluster, Clients clients, Random random)
            throws InterruptedException {
        var answers = new CountDownLatch(random.nextInt(20, 120));
        var killed = new AtomicBoolean();
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            for (int i = 0; i < WRITERS; i++) {
                var load = new RandomLoad(clients, random.nextLong());
                writers.execute(() -> {
                    while (!killed.get()) {
                        load.writeKeys();
                        answers.countDown();
                    }
                });
            }
            List<ProcessHandle> processes = cluster.members().stream()
                    .map(member -> ProcessHandle.of(member.pid()).orElseThrow())
                    .toList();
            boolean written = answers.await(2, TimeUnit.MINUTES);
            processes.forEach(ProcessHandle::destroyForcibly);
            killed.set(true);
            cluster.members().forEach(EtcdProcess::kill);
            assertThat(written).as("the clients got their answers").isTrue();
        }
    }

    private void check(SalvageRun result, Clients clients, int size) throws IOException {
        History history = clients.history();
        Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
        // Three members may elect a leader that lacks the last entries, which were never acknowledged.
        if (size == 1 || result.revision() == truth.revision()) {
            result.assertHas(truth);
        }
        assertThat(result.revision()).as("%s", result).isGreaterThanOrEqualTo(truth.revision());
        result.assertRightUpTo(truth.revision(), history);
        Set<Clients.Write> stored = history.rows().stream()
                .map(row -> new Clients.Write(row.revision(), row.key(), row.value()))
                .collect(Collectors.toSet());
        assertThat(clients.acknowledged().stream()
                        .filter(write -> write.revision() > truth.revision()
                                || (!write.key().isEmpty() && !stored.contains(write))))
                .as("acknowledged writes that are lost")
                .isEmpty();
    }
}
