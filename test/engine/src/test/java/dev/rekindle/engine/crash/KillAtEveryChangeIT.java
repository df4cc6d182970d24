package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends SIGKILL before system calls that change the disk (all of them in {@code hack/soak}), then reruns the command.
 */
class KillAtEveryChangeIT {
    private static final int SAMPLED = 8;
    private static final int MAX_MISSED_POINTS = 3;

    @TempDir
    private Path work;

    private SourceSnapshot origin;
    private RestoreLocalizeProgram restoreLocalize;

    @BeforeEach
    void prepare() throws IOException {
        origin = FreshSnapshot.create(EtcdVersion.V3_6, work);
        restoreLocalize = RestoreLocalizeProgram.restoring(origin.snapshot(), work.resolve("ticket"));
    }

    @Slow
    @Test
    void isAtomicOnEmptyVolume() throws IOException {
        sweep(restoreLocalize, InitialVolume.EMPTY, new Sample(0, 8));
    }

    @Test
    void isAtomicOverOldData() throws IOException {
        sweep(restoreLocalize, withOldData(), new Sample(1, 8));
    }

    @Slow
    @Test
    void isAtomicWithStagedSnapshot() throws IOException {
        sweep(restoreLocalize, withStaged(), new Sample(3, 8));
    }

    @Tag("soak")
    @Test
    void recoversFromEveryKillWithStagedSnapshot() throws IOException {
        sweep(restoreLocalize, withStaged(), Sample.ALL);
    }

    /** Without an atomic swap there is no member between the two renames. The next run completes the restore. */
    @Slow
    @Test
    void recoversWithoutAtomicSwap() throws IOException {
        sweep(restoreLocalize.withoutExchange(), withOldData(), new Sample(2, 8));
    }

    @Tag("soak")
    @Test
    void recoversFromKillAtEveryChange() throws IOException {
        sweep(restoreLocalize, InitialVolume.EMPTY, Sample.ALL);
        sweep(restoreLocalize, withOldData(), Sample.ALL);
        sweep(restoreLocalize.withoutExchange(), withOldData(), Sample.ALL);
    }

    /**
     * strace counts calls per thread, so a kill may hit a different point than intended. A full sweep still reaches
     * every point, but a sample may miss a few.
     */
    private void sweep(RestoreProgram subject, InitialVolume situation, Sample sample) throws IOException {
        try (var fixture = CrashFixture.of(subject, situation, new BootCheck(origin))) {
            var points = sample.of(fixture.points());
            var summary = fixture.summary(
                    "SIGKILL before a change, " + sample, points.size(), FaultSweep.kill(fixture, sample));

            CrashInvariants.assertHold(summary, situation);
            assertThat(summary.outcomes())
                    .as("points that were reached, of " + points)
                    .hasSizeGreaterThanOrEqualTo(points.size() - (sample.equals(Sample.ALL) ? 0 : MAX_MISSED_POINTS));
        }
    }

    private InitialVolume withStaged() throws IOException {
        var box = new Sandbox(work.resolve("staging"));
        restoreLocalize.stageInto(box).run().orFail();
        var volume = withOldData().andStaged(box.staged());
        var copy = new Sandbox(Files.createDirectory(work.resolve("copy")));
        volume.prepare(copy);
        assertThat(restoreLocalize.restoreInto(copy).run().out()).contains("\"staged\":true");
        return volume;
    }

    private InitialVolume withOldData() throws IOException {
        return InitialVolume.holding(OldMember.create(EtcdVersion.V3_6, work.resolve("old")));
    }

    /** Shows that this suite detects a non-atomic restore. */
    @Slow
    @Test
    void detectsPartialRestoreByEtcdutl() throws IOException {
        try (var fixture = peer(origin)) {
            var outcomes = FaultSweep.sample(fixture, SAMPLED);
            var summary = fixture.summary("SIGKILL before every " + SAMPLED + "th change", outcomes.size(), outcomes);

            assertThat(summary.left(VisibleData.PARTIAL))
                    .as("partial members at the final path")
                    .isPositive();
            assertThat(summary.stuckRuns())
                    .as("restores that need manual cleanup")
                    .isPositive();
        }
    }

    /** Runs the same sweep on etcdutl for comparison. */
    @Tag("soak")
    @Test
    void findsUnrecoverableEtcdutlStates() throws IOException {
        var summary = sweepEtcdutl(origin);

        assertThat(summary.left(VisibleData.PARTIAL))
                .as("partial members at the final path")
                .isPositive();
        assertThat(summary.stuckRuns()).as("restores that need manual cleanup").isPositive();
        assertThat(summary.partial(BootResult.HANGS))
                .as("partial members on which etcd hangs")
                .isPositive();
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = "V3_6", mode = EnumSource.Mode.EXCLUDE)
    void findsUnrecoverableEtcdutlStates(EtcdVersion version) throws IOException {
        var summary = sweepEtcdutl(FreshSnapshot.create(version, work.resolve("of " + version)));

        assertThat(summary.stuckRuns()).as("restores that need manual cleanup").isPositive();
    }

    private static SweepSummary sweepEtcdutl(SourceSnapshot origin) throws IOException {
        try (var fixture = peer(origin)) {
            return fixture.summary(
                    "SIGKILL before a change, " + Sample.ALL,
                    fixture.points().size(),
                    FaultSweep.kill(fixture, Sample.ALL));
        }
    }

    private static CrashFixture peer(SourceSnapshot origin) throws IOException {
        return CrashFixture.of(
                new EtcdutlProgram(origin.version(), origin), InitialVolume.EMPTY, new BootCheck(origin));
    }
}
