package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.localize.DirectoryTrees;
import dev.rekindle.localize.InMemoryTempDirFactory;
import dev.rekindle.localize.NoSyncDisk;
import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.datadir.CrashHook;
import dev.rekindle.localize.datadir.CrashPoint;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills a restore before each disk change and checks that the next run completes it. */
@ExtendWith(SmallSnapshot.Resolver.class)
class CrashPointIT {
    private static final PipelineSizes SMALL_CHUNKS = new PipelineSizes(8 << 10, 3, 16 << 10);

    @TempDir(factory = InMemoryTempDirFactory.class)
    private Path directory;

    /** Simulates a kill. It is an Error, so that the engine does not clean up. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    @Core
    @ParameterizedTest
    @EnumSource
    void completesAfterKillAtAnyPoint(CrashScenario scenario, SmallSnapshot snapshot) throws Exception {
        Path golden = directory.resolve("golden");
        scenario.prepare(golden, snapshot);
        List<CrashPoint> points = new ArrayList<>();
        run(scenario, golden, CrashScenario.TOKEN, snapshot, points::add);
        assertThat(points.contains(CrashPoint.WRITE_DATABASE))
                .as("downloads")
                .isEqualTo(!scenario.isStaged() && !scenario.isJoiner());
        Path before = directory.resolve("before");
        scenario.prepare(before, snapshot);

        for (int n = 0; n < points.size(); n++) {
            Path root = directory.resolve("run-" + n);
            scenario.prepare(root, snapshot);

            assertThat(killAt(n, scenario, root, snapshot))
                    .as("%s before change %s", scenario, n)
                    .isTrue();

            assertThat(staging(root))
                    .as("%s killed before change %s", scenario, n)
                    .isLessThanOrEqualTo(1);
            RestoreResult result = run(scenario, root, CrashScenario.TOKEN, snapshot, CrashHook.NONE);
            assertThat(CrashScenario.published(root))
                    .as("%s killed before %s, then %s", scenario, points.get(n), result)
                    .isEqualTo(CrashScenario.published(golden));
            scenario.assertCleanWithOldDataArchived(root, before);
            DirectoryTrees.delete(root);
        }
    }

    @ParameterizedTest
    @EnumSource
    void keepsOldDataWhenAnotherRestoreFollowsAKilledOne(CrashScenario scenario, SmallSnapshot snapshot)
            throws Exception {
        Path golden = directory.resolve("golden");
        scenario.prepare(golden, snapshot);
        AtomicInteger changes = new AtomicInteger();
        run(scenario, golden, CrashScenario.TOKEN, snapshot, _ -> changes.incrementAndGet());
        Path before = directory.resolve("before");
        scenario.prepare(before, snapshot);

        for (int n = 0; n < changes.get(); n++) {
            Path root = directory.resolve("run-" + n);
            scenario.prepare(root, snapshot);
            killAt(n, scenario, root, snapshot);

            run(scenario, root, "tok-2", snapshot, CrashHook.NONE);

            assertThat(CrashScenario.published(root))
                    .as("%s killed before change %s", scenario, n)
                    .isEqualTo(CrashScenario.published(golden));
            scenario.assertCleanWithOldDataArchived(root, before);
            DirectoryTrees.delete(root);
        }
    }

    @Test
    void reachesEveryCrashPoint(SmallSnapshot snapshot) throws Exception {
        Set<CrashPoint> reached = EnumSet.noneOf(CrashPoint.class);
        for (CrashScenario scenario : CrashScenario.values()) {
            Path root = directory.resolve(scenario.name());
            scenario.prepare(root, snapshot);
            run(scenario, root, CrashScenario.TOKEN, snapshot, reached::add);
            // Left by restores that were killed long ago.
            Files.createDirectories(root.resolve("data/.rekindle/staging-older/member"));
            Files.createDirectories(root.resolve("data/.rekindle/archive-older"));
            Files.createFile(root.resolve("data/.rekindle/joiner-older"));
            scenario.serve(root);
            run(scenario, root, "tok-2", snapshot, reached::add);
            if (scenario.hasOldData()) {
                rollBack(scenario, root, "tok-2", reached::add);
            }
        }

        assertThat(reached).containsExactlyInAnyOrder(CrashPoint.values());
    }

    private static long staging(Path root) throws IOException {
        return CrashScenario.names(root.resolve("data/.rekindle")).stream()
                .filter(name -> name.startsWith("staging-"))
                .count();
    }

    private static boolean killAt(int change, CrashScenario scenario, Path root, SmallSnapshot snapshot)
            throws Exception {
        AtomicInteger count = new AtomicInteger();
        try {
            run(scenario, root, CrashScenario.TOKEN, snapshot, _ -> {
                if (count.getAndIncrement() == change) {
                    throw new Killed();
                }
            });
            return false;
        } catch (Killed _) {
            return true;
        }
    }

    private static RestoreResult run(
            CrashScenario scenario, Path root, String token, SmallSnapshot snapshot, CrashHook hook) throws Exception {
        return new Restore(
                        scenario.request(root, token, snapshot),
                        NoSyncDisk.of(scenario),
                        Progress.SILENT,
                        options(hook))
                .run();
    }

    private static void rollBack(CrashScenario scenario, Path root, String token, CrashHook hook) throws Exception {
        new Rollback(scenario.layout(root, token), NoSyncDisk.of(scenario), Progress.SILENT, options(hook)).run();
    }

    private static Restore.Options options(CrashHook hook) {
        return new Restore.Options(hook, SMALL_CHUNKS, Duration.ofSeconds(5), RestoredData.Use.COMPARED);
    }
}
