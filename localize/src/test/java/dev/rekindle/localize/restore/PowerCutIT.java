package dev.rekindle.localize.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.localize.DirectoryTrees;
import dev.rekindle.localize.InMemoryTempDirFactory;
import dev.rekindle.localize.NoSyncDisk;
import dev.rekindle.localize.SmallSnapshot;
import dev.rekindle.localize.datadir.CrashHook;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Cuts the power after each disk change, with every outcome for unsynced changes. etcd must find the old state or the
 * new one, and the next run must complete.
 */
@ExtendWith(SmallSnapshot.Resolver.class)
@Timeout(600)
@Core
class PowerCutIT {
    private static final PipelineSizes CHUNKS = new PipelineSizes(16 << 10, 3, 32 << 10);

    @TempDir(factory = InMemoryTempDirFactory.class)
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void leavesTheOldStateOrTheNewOneAndCompletesOnTheNextRun(CrashScenario scenario, SmallSnapshot snapshot)
            throws Exception {
        Path before = directory.resolve("before");
        scenario.prepare(before, snapshot);
        Path live = directory.resolve("live");
        scenario.prepare(live, snapshot);
        RecordingDisk recorder = new RecordingDisk(NoSyncDisk.of(scenario), live);
        run(scenario, live, recorder, CrashScenario.TOKEN, snapshot);
        List<RecordingDisk.Change> changes = recorder.changes();
        Set<Map<String, String>> seen = new HashSet<>();

        for (int count = 0; count <= changes.size(); count++) {
            for (PowerCut.UnsyncedOutcome luck : PowerCut.UnsyncedOutcome.values()) {
                Path root = directory.resolve("after");
                PowerCut.after(count, changes, luck, before, root);
                if (seen.add(DirectoryTrees.of(root))) {
                    String where = scenario + " cut after change " + count + " of " + changes.size() + ", " + luck;
                    assertOldOrNew(scenario, where, root, before, live);
                    assertCompletes(scenario, where, root, before, live, snapshot);
                }
                DirectoryTrees.delete(root);
            }
        }
        assertThat(seen.size()).isGreaterThan(10);
    }

    /** The staging replaces an earlier one. Whatever it leaves, the restore gives what a download gives. */
    @Test
    void restoresAfterACutWhileStaging(SmallSnapshot snapshot) throws Exception {
        CrashScenario scenario = CrashScenario.STAGED;
        Path downloaded = directory.resolve("downloaded");
        scenario.prepare(downloaded);
        run(scenario, downloaded, NoSyncDisk.of(scenario), CrashScenario.TOKEN, snapshot);
        Path before = directory.resolve("before");
        scenario.prepare(before, snapshot);
        Path live = directory.resolve("live");
        scenario.prepare(live, snapshot);
        RecordingDisk recorder = new RecordingDisk(NoSyncDisk.of(scenario), live);
        scenario.stage(live, recorder, snapshot);
        List<RecordingDisk.Change> changes = recorder.changes();

        for (int count = 0; count <= changes.size(); count++) {
            for (PowerCut.UnsyncedOutcome luck : PowerCut.UnsyncedOutcome.values()) {
                Path root = directory.resolve("after");
                PowerCut.after(count, changes, luck, before, root);
                String where = "cut after change " + count + ", " + luck;
                assertThat(CrashScenario.published(root)).as(where).isEqualTo(CrashScenario.published(before));
                if (count == changes.size()) {
                    assertThat(DirectoryTrees.of(root)).as(where).isEqualTo(DirectoryTrees.of(live));
                }
                assertCompletes(scenario, where, root, before, downloaded, snapshot);
                DirectoryTrees.delete(root);
            }
        }
    }

    private static void assertOldOrNew(CrashScenario scenario, String where, Path root, Path before, Path live)
            throws IOException {
        Path member = root.resolve("data/member");
        if (Files.isRegularFile(member)) {
            // The boot blocker keeps etcd from starting while the two volumes are inconsistent.
            assertThat(scenario.hasWalDirectory()).as(where).isTrue();
            return;
        }
        Map<String, String> published = CrashScenario.published(root);
        boolean betweenTwoRenames = !scenario.canExchange() && !Files.exists(member);
        if (!betweenTwoRenames) {
            assertThat(published).as(where).isIn(CrashScenario.published(before), CrashScenario.published(live));
        }
        if (Files.exists(member) && published.equals(CrashScenario.published(live)) && !scenario.isJoiner()) {
            assertThat(DirectoryTrees.of(member)).as(where).isEqualTo(DirectoryTrees.of(live.resolve("data/member")));
        }
    }

    private static void assertCompletes(
            CrashScenario scenario, String where, Path root, Path before, Path live, SmallSnapshot snapshot)
            throws Exception {
        assertThat(CrashScenario.names(root.resolve("data/.rekindle")).stream()
                        .filter(name -> name.startsWith("staging-")))
                .as(where)
                .hasSizeLessThanOrEqualTo(1);

        run(scenario, root, NoSyncDisk.of(scenario), CrashScenario.TOKEN, snapshot);

        assertThat(CrashScenario.published(root)).as(where).isEqualTo(CrashScenario.published(live));
        scenario.assertCleanWithOldDataArchived(root, before);
    }

    private static void run(CrashScenario scenario, Path root, Disk disk, String token, SmallSnapshot snapshot)
            throws Exception {
        Restore.Options options =
                new Restore.Options(CrashHook.NONE, CHUNKS, Duration.ofSeconds(5), RestoredData.Use.COMPARED);
        new Restore(scenario.request(root, token, snapshot), disk, Progress.SILENT, options).run();
    }
}
