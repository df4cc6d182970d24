package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.Origin;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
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
class KillAtRandomInstantsTest {
    private static final long SEED = 20_261_121;
    private static final int MEBIBYTE = 1 << 20;

    @TempDir
    private Path work;

    private Origin origin;

    /** Large enough that most of the time goes into reading and writing it. */
    @BeforeAll
    void takeALargeSnapshot(@TempDir Path directory) throws IOException {
        origin = FreshSnapshot.make(EtcdVersion.V3_6, directory, 8, MEBIBYTE);
    }

    @Test
    void recoversFromRandomKill() throws IOException {
        kill(Situation.EMPTY, 15, 1, Sample.oneIn(5));
    }

    @Test
    void recoversFromKillDuringRecovery() throws IOException {
        kill(oldData(), 15, 2, Sample.oneIn(5));
    }

    @Tag("soak")
    @Test
    void recoversFromHundredsOfKills() throws IOException {
        var oldData = oldData();
        assertSpread(kill(Situation.EMPTY, 250, 1, Sample.ALL));
        assertSpread(kill(oldData, 250, 1, Sample.ALL));
        assertSpread(kill(oldData, 15, 2, Sample.ALL));
        assertSpread(kill(oldData, 200, 3, Sample.ALL));
    }

    /** Runs the same kills on etcdutl for comparison. */
    @Tag("soak")
    @Test
    void detectsStuckEtcdutlRestores() throws IOException {
        try (var scene =
                Scene.of(new EtcdutlSubject(EtcdVersion.V3_6, origin), Situation.EMPTY, new BootProof(origin))) {
            var tally = sweep(scene, 15, 1, Sample.ALL);

            assertThat(tally.wedges()).as("restores that need manual cleanup").isPositive();
        }
    }

    private Situation oldData() throws IOException {
        return Situation.holding(OldMember.make(EtcdVersion.V3_6, work.resolve("old")));
    }

    private Tally kill(Situation situation, int restores, int kills, Sample sample) throws IOException {
        var subject = RestoreLocalizeSubject.restoring(origin.snapshot(), work.resolve("ticket"));
        try (var scene = Scene.of(subject, situation, new BootProof(origin))) {
            var tally = sweep(scene, restores, kills, sample);

            Promises.assertKept(tally, situation);
            return tally;
        }
    }

    private static void assertSpread(Tally tally) {
        assertThat(tally.distinctStates()).as("distinct states, seed %d", SEED).isGreaterThan(3);
    }

    private static Tally sweep(Scene scene, int restores, int kills, Sample sample) throws IOException {
        var faults = kills == 1 ? "SIGKILL at a random instant" : kills + " SIGKILLs in a row";
        var outcomes = new RandomKills(scene, SEED).run(restores, kills, sample);
        return scene.tally(faults, outcomes.size(), outcomes);
    }
}
