package dev.rekindle.engine.roundtrip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.InProcessRestore;
import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a seeded workload of puts, deletes, transactions, leases and compactions, then snapshots, restores and boots.
 */
@Execution(ExecutionMode.CONCURRENT)
@Core
class RoundTripIT {
    private static final int OPERATIONS = 400;

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("someSeeds")
    void restoresEveryKeyAndHash(long seed, @TempDir Path work) throws Exception {
        roundTrip(seed, work);
    }

    @Tag("soak")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("manySeeds")
    void restoresEveryKeyAndHashForManySeeds(long seed, @TempDir Path work) throws Exception {
        roundTrip(seed, work);
    }

    static LongStream someSeeds() {
        long first = Seed.of(1000);
        return LongStream.range(first, first + 10);
    }

    static LongStream manySeeds() {
        long first = Seed.of(2000);
        return LongStream.range(first, first + 500);
    }

    private static void roundTrip(long seed, Path work) throws Exception {
        var versions = List.of(EtcdVersion.values());
        var version = versions.get(Math.floorMod(seed, versions.size()));
        Workload workload;
        SourceSnapshot origin;
        try (var etcd = EtcdProcess.of(version).dataDir(work.resolve("source")).start()) {
            var operations = (int) new SplittableRandom(seed).nextLong(OPERATIONS);
            workload = Workload.on(etcd.api(), seed).run(1 + operations, Workload.Compactions.SOME);
            origin = SourceSnapshot.capture(etcd, work.resolve("snapshot.db"));
        }

        try (var plan = ClusterPlan.loopback(1)) {
            var member = plan.members().getFirst();
            var dataDir = work.resolve("restored");
            InProcessRestore.member(origin.snapshot(), dataDir, plan, member);
            try (var etcd = EtcdProcess.of(version)
                    .plan(member)
                    .cluster(plan)
                    .dataDir(dataDir)
                    .start()) {
                origin.assertHeldBy(etcd);
                workload.assertMatches(etcd.api());
                assertThat(etcd.api().leases().ids())
                        .containsExactlyInAnyOrderElementsOf(origin.expected().leases());
            }
        }
    }
}
