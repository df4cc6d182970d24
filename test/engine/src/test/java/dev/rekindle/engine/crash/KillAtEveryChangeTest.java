package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.Origin;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import java.io.IOException;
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
class KillAtEveryChangeTest {
    private static final int SAMPLED = 8;
    private static final int ASTRAY = 3;

    @TempDir
    private Path work;

    private Origin origin;
    private RestoreLocalizeSubject restoreLocalize;

    @BeforeEach
    void prepare() throws IOException {
        origin = FreshSnapshot.make(EtcdVersion.V3_6, work);
        restoreLocalize = RestoreLocalizeSubject.restoring(origin.snapshot(), work.resolve("ticket"));
    }

    @Test
    void isAtomicOnEmptyVolume() throws IOException {
        sweep(restoreLocalize, Situation.EMPTY, Sample.oneIn(8));
    }

    @Test
    void isAtomicOverOldData() throws IOException {
        sweep(restoreLocalize, survived(), Sample.oneIn(8, 1));
    }

    /** Without an atomic swap there is no member between the two renames. The next run completes the restore. */
    @Test
    void recoversWithoutAtomicSwap() throws IOException {
        sweep(restoreLocalize.withoutExchange(), survived(), Sample.oneIn(8, 2));
    }

    @Tag("soak")
    @Test
    void recoversFromKillAtEveryChange() throws IOException {
        sweep(restoreLocalize, Situation.EMPTY, Sample.ALL);
        sweep(restoreLocalize, survived(), Sample.ALL);
        sweep(restoreLocalize.withoutExchange(), survived(), Sample.ALL);
    }

    /**
     * strace counts calls per thread, so a kill may hit a different point than intended. A full sweep still reaches
     * every point, but a sample may miss a few.
     */
    private void sweep(Subject subject, Situation situation, Sample sample) throws IOException {
        try (var scene = Scene.of(subject, situation, new BootProof(origin))) {
            var points = sample.of(scene.points());
            var tally = scene.tally("SIGKILL before a change, " + sample, points.size(), Sweep.kill(scene, sample));

            Promises.assertKept(tally, situation);
            assertThat(tally.outcomes())
                    .as("points that were reached, of " + points)
                    .hasSizeGreaterThanOrEqualTo(points.size() - (sample.equals(Sample.ALL) ? 0 : ASTRAY));
        }
    }

    private Situation survived() throws IOException {
        return Situation.holding(OldMember.make(EtcdVersion.V3_6, work.resolve("old")));
    }

    /** Shows that this suite detects a non-atomic restore. */
    @Test
    void detectsPartialRestoreByEtcdutl() throws IOException {
        try (var scene = peer(origin)) {
            var outcomes = Sweep.sample(scene, SAMPLED);
            var tally = scene.tally("SIGKILL before every " + SAMPLED + "th change", outcomes.size(), outcomes);

            assertThat(tally.left(Visible.PARTIAL))
                    .as("partial members at the final path")
                    .isPositive();
            assertThat(tally.wedges()).as("restores that need manual cleanup").isPositive();
        }
    }

    /** Runs the same sweep on etcdutl for comparison. */
    @Tag("soak")
    @Test
    void findsUnrecoverableEtcdutlStates() throws IOException {
        var tally = sweepEtcdutl(origin);

        assertThat(tally.left(Visible.PARTIAL))
                .as("partial members at the final path")
                .isPositive();
        assertThat(tally.wedges()).as("restores that need manual cleanup").isPositive();
        assertThat(tally.partial(Boot.HANGS))
                .as("partial members on which etcd hangs")
                .isPositive();
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = "V3_6", mode = EnumSource.Mode.EXCLUDE)
    void findsUnrecoverableEtcdutlStates(EtcdVersion version) throws IOException {
        var tally = sweepEtcdutl(FreshSnapshot.make(version, work.resolve("of " + version)));

        assertThat(tally.wedges()).as("restores that need manual cleanup").isPositive();
    }

    private static Tally sweepEtcdutl(Origin origin) throws IOException {
        try (var scene = peer(origin)) {
            return scene.tally(
                    "SIGKILL before a change, " + Sample.ALL, scene.points().size(), Sweep.kill(scene, Sample.ALL));
        }
    }

    private static Scene peer(Origin origin) throws IOException {
        return Scene.of(new EtcdutlSubject(origin.version(), origin), Situation.EMPTY, new BootProof(origin));
    }
}
