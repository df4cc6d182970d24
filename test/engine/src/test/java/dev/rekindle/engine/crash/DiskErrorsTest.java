package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.LocalizeEnd;
import dev.rekindle.engine.Origin;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests failing system calls (all of them in {@code hack/soak}), full volumes and read-only volumes. */
class DiskErrorsTest {
    private static final int ENVIRONMENT = 10;
    private static final int PAGE = 4096;
    private static final Map<Fault, String> REASONS =
            Map.of(Fault.ENOSPC, "NoSpace", Fault.EROFS, "ReadOnlyVolume", Fault.EIO, "DiskFailed");
    private static final List<Fault> FAULTS = List.of(Fault.ENOSPC, Fault.EROFS, Fault.EIO);

    @TempDir
    private Path work;

    private Origin origin;
    private Subject restoreLocalize;

    @BeforeEach
    void prepare() throws IOException {
        origin = FreshSnapshot.make(EtcdVersion.V3_6, work);
        restoreLocalize = RestoreLocalizeSubject.restoring(origin.snapshot(), work.resolve("ticket"));
    }

    @ParameterizedTest
    @EnumSource(names = {"ENOSPC", "EIO", "EROFS"})
    void reportsErrorAndRecoversAtSampledCalls(Fault fault) throws IOException {
        try (var scene = scene(Situation.EMPTY)) {
            assertKept(scene, fault, Sample.oneIn(8, FAULTS.indexOf(fault)));
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"ENOSPC", "EIO", "EROFS"})
    void reportsErrorAndRecoversAtEveryCall(Fault fault) throws IOException {
        try (var scene = scene(Situation.EMPTY)) {
            assertKept(scene, fault, Sample.ALL);
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"ENOSPC", "EIO", "EROFS"})
    void reportsErrorAndKeepsOldData(Fault fault) throws IOException {
        try (var scene = scene(Situation.holding(OldMember.make(EtcdVersion.V3_6, work.resolve("old"))))) {
            assertKept(scene, fault, Sample.ALL);
        }
    }

    /** The kernel writes as much as fits and then fails, which produces a real short write. */
    @Test
    void recoversFromShortWrites() throws IOException {
        try (var scene = scene(Situation.EMPTY)) {
            var volume = new FullVolume(scene);
            var limits = volume.fileSizes().stream()
                    .flatMapToLong(size -> LongStream.of(1, size / 2, size - 1))
                    .distinct()
                    .sorted();

            var tally = tally(scene, "files limited in length", volume.withFilesUpTo(limits));

            Promises.assertKept(tally, scene.situation());
            assertReason(tally.outcomes(), "NoSpace");
        }
    }

    @Test
    void reportsFullVolumeAndRecovers() throws IOException {
        try (var scene = scene(Situation.EMPTY)) {
            var volume = new FullVolume(scene);
            long needed =
                    volume.fileSizes().stream().mapToLong(size -> size + PAGE).sum();

            var tally = tally(
                    scene,
                    "full tmpfs",
                    volume.withFreeBytes(LongStream.rangeClosed(1, 10).map(i -> needed * i / 10)));

            Promises.assertKept(tally, scene.situation());
            assertReason(
                    tally.outcomes().stream()
                            .filter(run -> run.disturbed().exit() != 0)
                            .toList(),
                    "NoSpace");
        }
    }

    @Test
    void reportsReadOnlyVolumeAndRecovers() throws IOException {
        try (var scene = scene(Situation.EMPTY)) {
            var tally = tally(scene, "read-only mount", List.of(new FullVolume(scene).readOnly()));

            Promises.assertKept(tally, scene.situation());
            assertReason(tally.outcomes(), "ReadOnlyVolume");
        }
    }

    private static void assertKept(Scene scene, Fault fault, Sample sample) throws IOException {
        var tally = tally(scene, fault + " at a change, " + sample, Sweep.fail(scene, fault, sample));

        Promises.assertKept(tally, scene.situation());
        var failed = tally.outcomes().stream()
                .filter(run -> run.disturbed().exit() != 0)
                .toList();
        assertReason(failed, REASONS.getOrDefault(fault, ""));
        assertThat(tally.outcomes().stream()
                        .filter(run -> run.where().contains("sync #")
                                && run.disturbed().exit() == 0)
                        .filter(run ->
                                tidyingUp(scene).noneMatch(point -> run.where().endsWith(point.toString())))
                        .toList())
                .as("runs that ignored a failed fsync")
                .isEmpty();
    }

    /**
     * Returns the calls from the lock's release onwards. The member is durable by then, so they only affect an empty
     * directory.
     */
    private static Stream<Point> tidyingUp(Scene scene) {
        return scene.points().stream()
                .dropWhile(point ->
                        !point.syscall().startsWith("unlink") || !point.path().endsWith("lock"));
    }

    private static void assertReason(List<Outcome> failed, String reason) {
        assertThat(failed).as("runs that failed").isNotEmpty();
        assertThat(failed.stream()
                        .filter(run -> !LocalizeEnd.of(run.disturbed()).equals(new LocalizeEnd(ENVIRONMENT, reason)))
                        .map(run -> run + "\n" + run.disturbed().out())
                        .toList())
                .as("runs that failed for another reason than " + reason)
                .isEmpty();
    }

    private Scene scene(Situation situation) throws IOException {
        return Scene.of(restoreLocalize, situation, new BootProof(origin));
    }

    private static Tally tally(Scene scene, String faults, List<Outcome> outcomes) throws IOException {
        return scene.tally(faults, outcomes.size(), outcomes);
    }
}
