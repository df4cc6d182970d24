package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.localize.DirectoryTrees;
import dev.rekindle.localize.InMemoryTempDirFactory;
import dev.rekindle.localize.NoSyncDisk;
import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.datadir.CrashHook;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills a rollback before each disk change, and cuts the power after each. The next run must complete it, neither old
 * nor restored data may be lost, and no other process may see a mix of both.
 */
@ExtendWith(SmallSnapshot.Resolver.class)
@Timeout(600)
@Slow
class RollbackCrashIT {
    private static final PipelineSizes CHUNKS = new PipelineSizes(16 << 10, 3, 32 << 10);
    private static final String ASIDE = "rolled-back-" + CrashScenario.TOKEN;

    @TempDir(factory = InMemoryTempDirFactory.class)
    private Path directory;

    /** Simulates a kill. It is an Error, so that the engine does not clean up. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "^(ARCHIVE|JOINER).*")
    void completesAfterKillAtAnyPoint(CrashScenario scenario, SmallSnapshot snapshot) throws Exception {
        Path before = before(scenario);
        Path served = served(scenario, snapshot);
        int changes = changes(scenario, served);

        for (int n = 0; n < changes; n++) {
            Path root = copy(served, "run-" + n);
            assertKilled(scenario, n, hook -> rollBack(scenario, root, NoSyncDisk.of(scenario), hook));

            rollBack(scenario, root, NoSyncDisk.of(scenario), CrashHook.NONE);

            assertRolledBack(scenario + " killed before change " + n, scenario, root, before, served);
            DirectoryTrees.delete(root);
        }
    }

    @Core
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "^(ARCHIVE|JOINER).*")
    void recoversOldDataAfterRestoreKilledAtAnyPoint(CrashScenario scenario, SmallSnapshot snapshot) throws Exception {
        Path before = before(scenario);
        AtomicInteger changes = new AtomicInteger();
        Path golden = copy(before, "golden");
        restore(scenario, golden, CrashScenario.TOKEN, snapshot, _ -> changes.incrementAndGet());
        assertThat(changes).hasPositiveValue();

        for (int n = 0; n < changes.get(); n++) {
            Path root = copy(before, "run-" + n);
            assertKilled(scenario, n, hook -> restore(scenario, root, CrashScenario.TOKEN, snapshot, hook));

            rollBack(scenario, root, NoSyncDisk.of(scenario), CrashHook.NONE);

            assertThat(CrashScenario.withoutRekindleFiles(root))
                    .as("%s killed before change %s", scenario, n)
                    .isEqualTo(CrashScenario.withoutRekindleFiles(before));
            assertThat(CrashScenario.names(scenario.kept(root))).isSubsetOf(ASIDE);
            assertThat(CrashScenario.names(root.resolve("wal/.rekindle"))).isSubsetOf(ASIDE);
            DirectoryTrees.delete(root);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "^(ARCHIVE|JOINER).*")
    void restoreNeverRestartsDuringItsRollback(CrashScenario scenario, SmallSnapshot snapshot) throws Exception {
        Path before = before(scenario);
        Path served = served(scenario, snapshot);
        int changes = changes(scenario, served);

        for (int n = 0; n <= changes; n++) {
            Path root = copy(served, "run-" + n);
            boolean killed = killAt(n, hook -> rollBack(scenario, root, NoSyncDisk.of(scenario), hook));
            assertThat(killed).as("%s killed before change %s", scenario, n).isEqualTo(n < changes);

            try {
                assertThat(restore(scenario, root, CrashScenario.TOKEN, snapshot, CrashHook.NONE))
                        .isInstanceOf(RestoreResult.AlreadyDone.class);
            } catch (TargetRefusedException e) {
                assertThat(e).hasMessageContaining("was rolled back");
            }
            rollBack(scenario, root, NoSyncDisk.of(scenario), CrashHook.NONE);

            assertRolledBack(scenario + " killed before change " + n, scenario, root, before, served);
            DirectoryTrees.delete(root);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "^(ARCHIVE|JOINER).*")
    void keepsOldDataAndRestoredDataWhenAnotherRestoreFollowsAKilledOne(CrashScenario scenario, SmallSnapshot snapshot)
            throws Exception {
        Path before = before(scenario);
        Path served = served(scenario, snapshot);
        Path golden = copy(before, "golden");
        restore(scenario, golden, "tok-2", snapshot, CrashHook.NONE);
        int changes = changes(scenario, served);

        for (int n = 0; n < changes; n++) {
            Path root = copy(served, "run-" + n);
            assertKilled(scenario, n, hook -> rollBack(scenario, root, NoSyncDisk.of(scenario), hook));

            restore(scenario, root, "tok-2", snapshot, CrashHook.NONE);

            String where = scenario + " killed before change " + n;
            assertThat(CrashScenario.published(root)).as(where).isEqualTo(CrashScenario.published(golden));
            assertThat(keptMembers(scenario, root))
                    .as(where)
                    .containsOnlyOnce(
                            DirectoryTrees.of(before.resolve("data/member")),
                            DirectoryTrees.of(served.resolve("data/member")));
            DirectoryTrees.delete(root);
        }
    }

    @Core
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "^(ARCHIVE|JOINER).*")
    void staysConsistentAfterPowerCutAndCompletesOnNextRun(CrashScenario scenario, SmallSnapshot snapshot)
            throws Exception {
        Path before = before(scenario);
        Path served = served(scenario, snapshot);
        Path live = copy(served, "live");
        RecordingDisk recorder = new RecordingDisk(NoSyncDisk.of(scenario), live);
        rollBack(scenario, live, recorder, CrashHook.NONE);
        List<RecordingDisk.Change> changes = recorder.changes();
        Set<Map<String, String>> seen = new HashSet<>();

        for (int count = 0; count <= changes.size(); count++) {
            for (PowerCut.UnsyncedOutcome luck : PowerCut.UnsyncedOutcome.values()) {
                Path root = directory.resolve("after");
                PowerCut.after(count, changes, luck, served, root);
                if (seen.add(DirectoryTrees.of(root))) {
                    String where = scenario + " cut after change " + count + " of " + changes.size() + ", " + luck;
                    assertNoMixture(where, root, before, served);
                    rollBack(scenario, root, NoSyncDisk.of(scenario), CrashHook.NONE);
                    assertRolledBack(where, scenario, root, before, served);
                }
                DirectoryTrees.delete(root);
            }
        }
        assertThat(seen.size()).isGreaterThan(5);
    }

    /** Asserts that a bootable member and its WAL are both old or both restored. */
    private static void assertNoMixture(String where, Path root, Path before, Path served) throws IOException {
        if (Files.isDirectory(root.resolve("data/member"))) {
            assertThat(CrashScenario.withoutRekindleFiles(root))
                    .as(where)
                    .isIn(CrashScenario.withoutRekindleFiles(before), CrashScenario.withoutRekindleFiles(served));
        }
    }

    private static void assertRolledBack(String where, CrashScenario scenario, Path root, Path before, Path served)
            throws IOException {
        assertThat(CrashScenario.withoutRekindleFiles(root))
                .as(where)
                .isEqualTo(CrashScenario.withoutRekindleFiles(before));
        assertThat(CrashScenario.names(scenario.kept(root))).as(where).containsExactly(ASIDE);
        Path aside = scenario.kept(root).resolve(ASIDE);
        assertThat(DirectoryTrees.of(aside.resolve("member")))
                .as(where)
                .isEqualTo(DirectoryTrees.of(served.resolve("data/member")));
        assertThat(CrashScenario.names(aside))
                .as(where)
                .isEqualTo(scenario.isJoiner() ? List.of("joiner", "member") : List.of("member"));
        if (scenario.hasWalDirectory()) {
            assertThat(CrashScenario.names(root.resolve("wal/.rekindle")))
                    .as(where)
                    .containsExactly(ASIDE);
            Map<String, String> wal = CrashScenario.withoutRekindleFiles(served.resolve("wal"));
            wal.remove("unrelated");
            assertThat(DirectoryTrees.of(root.resolve("wal/.rekindle").resolve(ASIDE)))
                    .as(where)
                    .isEqualTo(wal);
        }
    }

    /** Returns every member kept in the work directories. */
    private static List<Map<String, String>> keptMembers(CrashScenario scenario, Path root) throws IOException {
        List<Map<String, String>> kept = new ArrayList<>();
        for (String name : CrashScenario.names(scenario.kept(root))) {
            kept.add(DirectoryTrees.of(scenario.kept(root).resolve(name).resolve("member")));
        }
        return kept;
    }

    private Path before(CrashScenario scenario) throws IOException {
        Path before = directory.resolve("before");
        scenario.prepare(before);
        return before;
    }

    private Path served(CrashScenario scenario, SmallSnapshot snapshot) throws Exception {
        Path served = directory.resolve("served");
        scenario.prepare(served);
        restore(scenario, served, CrashScenario.TOKEN, snapshot, CrashHook.NONE);
        scenario.serve(served);
        return served;
    }

    private Path copy(Path from, String name) throws IOException {
        Path to = directory.resolve(name);
        DirectoryTrees.copy(from, to);
        return to;
    }

    private int changes(CrashScenario scenario, Path served) throws Exception {
        AtomicInteger changes = new AtomicInteger();
        Path root = copy(served, "counted");
        rollBack(scenario, root, NoSyncDisk.of(scenario), _ -> changes.incrementAndGet());
        DirectoryTrees.delete(root);
        assertThat(changes).hasPositiveValue();
        return changes.get();
    }

    /** A run with a hook. */
    @FunctionalInterface
    private interface Killable {
        void run(CrashHook hook) throws Exception;
    }

    private static void assertKilled(CrashScenario scenario, int change, Killable run) throws Exception {
        assertThat(killAt(change, run))
                .as("%s killed before change %s", scenario, change)
                .isTrue();
    }

    /** Kills a run before the given change. Returns whether the run got that far. */
    private static boolean killAt(int change, Killable run) throws Exception {
        AtomicInteger count = new AtomicInteger();
        try {
            run.run(_ -> {
                if (count.getAndIncrement() == change) {
                    throw new Killed();
                }
            });
            return false;
        } catch (Killed _) {
            return true;
        }
    }

    private static void rollBack(CrashScenario scenario, Path root, Disk disk, CrashHook hook) throws Exception {
        new Rollback(scenario.layout(root, CrashScenario.TOKEN), disk, Progress.SILENT, options(hook)).run();
    }

    private static RestoreResult restore(
            CrashScenario scenario, Path root, String token, SmallSnapshot snapshot, CrashHook hook) throws Exception {
        return new Restore(
                        scenario.request(root, token, snapshot),
                        NoSyncDisk.of(scenario),
                        Progress.SILENT,
                        options(hook))
                .run();
    }

    private static Restore.Options options(CrashHook hook) {
        return new Restore.Options(hook, CHUNKS, Duration.ofSeconds(5), RestoredData.Use.COMPARED);
    }
}
