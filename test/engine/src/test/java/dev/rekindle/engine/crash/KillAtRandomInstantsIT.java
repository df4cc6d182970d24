package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Sends SIGKILL at random times, once or repeatedly, then reruns the command. */
@TestInstance(Lifecycle.PER_CLASS)
@Slow
class KillAtRandomInstantsIT {
    private static final long SEED = Seed.of(20_261_121);
    private static final int MEBIBYTE = 1 << 20;

    @TempDir
    private Path work;

    private SourceSnapshot origin;

    /** Large enough that most of the time goes into reading and writing it. */
    @BeforeAll
    void takeALargeSnapshot(@TempDir Path directory) throws IOException {
        origin = FreshSnapshot.create(EtcdVersion.V3_6, directory, 8, MEBIBYTE);
    }

    @Test
    void recoversFromRandomKill() throws IOException {
        kill(InitialVolume.EMPTY, 15, 1, new Sample(0, 5));
    }

    @Test
    void recoversFromKillDuringRecovery() throws IOException {
        kill(oldData(), 15, 2, new Sample(0, 5));
    }

    @Tag("soak")
    @Test
    void recoversFromHundredsOfKills() throws IOException {
        var oldData = oldData();
        assertSpread(kill(InitialVolume.EMPTY, 250, 1, Sample.ALL));
        assertSpread(kill(oldData, 250, 1, Sample.ALL));
        assertSpread(kill(oldData, 15, 2, Sample.ALL));
        assertSpread(kill(oldData, 200, 3, Sample.ALL));
    }

    /** Runs the same kills on etcdutl for comparison. */
    @Tag("soak")
    @Test
    void detectsStuckEtcdutlRestores() throws IOException {
        try (var fixture = CrashFixture.of(
                new EtcdutlProgram(EtcdVersion.V3_6, origin), InitialVolume.EMPTY, new BootCheck(origin))) {
            var summary = sweep(fixture, 15, 1, Sample.ALL);

            assertThat(summary.stuckRuns())
                    .as("restores that need manual cleanup")
                    .isPositive();
        }
    }

    private InitialVolume oldData() throws IOException {
        return InitialVolume.holding(OldMember.create(EtcdVersion.V3_6, work.resolve("old")));
    }

    private SweepSummary kill(InitialVolume situation, int restores, int kills, Sample sample) throws IOException {
        var subject = RestoreLocalizeProgram.restoring(origin.snapshot(), work.resolve("ticket"));
        try (var fixture = CrashFixture.of(subject, situation, new BootCheck(origin))) {
            var summary = sweep(fixture, restores, kills, sample);

            CrashInvariants.assertHold(summary, situation);
            return summary;
        }
    }

    private static void assertSpread(SweepSummary summary) {
        assertThat(summary.distinctStates())
                .as("distinct states, seed %d", SEED)
                .isGreaterThan(3);
    }

    private static SweepSummary sweep(CrashFixture fixture, int restores, int kills, Sample sample) throws IOException {
        var faults = kills == 1 ? "SIGKILL at a random instant" : kills + " SIGKILLs in a row";
        var outcomes = new RandomKills(fixture, SEED).run(restores, kills, sample);
        return fixture.summary(faults, outcomes.size(), outcomes);
    }
}
