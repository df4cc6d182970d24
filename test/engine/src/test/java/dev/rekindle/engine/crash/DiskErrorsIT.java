package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.engine.LocalizeResult;
import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Slow;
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
@Slow
class DiskErrorsIT {
    private static final int ENVIRONMENT = 10;
    private static final int PAGE = 4096;
    private static final Map<Fault, String> REASONS =
            Map.of(Fault.ENOSPC, "NoSpace", Fault.EROFS, "ReadOnlyVolume", Fault.EIO, "DiskFailed");
    private static final List<Fault> FAULTS = List.of(Fault.ENOSPC, Fault.EROFS, Fault.EIO);

    @TempDir
    private Path work;

    private SourceSnapshot origin;
    private RestoreProgram restoreLocalize;

    @BeforeEach
    void prepare() throws IOException {
        origin = FreshSnapshot.create(EtcdVersion.V3_6, work);
        restoreLocalize = RestoreLocalizeProgram.restoring(origin.snapshot(), work.resolve("ticket"));
    }

    @ParameterizedTest
    @EnumSource(names = {"ENOSPC", "EIO", "EROFS"})
    void reportsErrorAndRecoversAtSampledCalls(Fault fault) throws IOException {
        try (var fixture = fixture(InitialVolume.EMPTY)) {
            assertInvariants(fixture, fault, new Sample(FAULTS.indexOf(fault), 8));
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"ENOSPC", "EIO", "EROFS"})
    void reportsErrorAndRecoversAtEveryCall(Fault fault) throws IOException {
        try (var fixture = fixture(InitialVolume.EMPTY)) {
            assertInvariants(fixture, fault, Sample.ALL);
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"ENOSPC", "EIO", "EROFS"})
    void reportsErrorAndKeepsOldData(Fault fault) throws IOException {
        try (var fixture = fixture(InitialVolume.holding(OldMember.create(EtcdVersion.V3_6, work.resolve("old"))))) {
            assertInvariants(fixture, fault, Sample.ALL);
        }
    }

    /** The kernel writes as much as fits and then fails, which produces a real short write. */
    @Test
    void recoversFromShortWrites() throws IOException {
        try (var fixture = fixture(InitialVolume.EMPTY)) {
            var volume = new FullVolume(fixture);
            var limits = volume.fileSizes().stream()
                    .flatMapToLong(size -> LongStream.of(1, size / 2, size - 1))
                    .distinct()
                    .sorted();

            var summary = summary(fixture, "files limited in length", volume.withFilesUpTo(limits));

            CrashInvariants.assertHold(summary, fixture.initialVolume());
            assertReason(summary.outcomes(), "NoSpace");
        }
    }

    @Test
    void reportsFullVolumeAndRecovers() throws IOException {
        try (var fixture = fixture(InitialVolume.EMPTY)) {
            var volume = new FullVolume(fixture);
            long needed =
                    volume.fileSizes().stream().mapToLong(size -> size + PAGE).sum();

            var summary = summary(
                    fixture,
                    "full tmpfs",
                    volume.withFreeBytes(LongStream.rangeClosed(1, 10).map(i -> needed * i / 10)));

            CrashInvariants.assertHold(summary, fixture.initialVolume());
            assertReason(
                    summary.outcomes().stream()
                            .filter(run -> run.faulted().exit() != 0)
                            .toList(),
                    "NoSpace");
        }
    }

    @Test
    void reportsReadOnlyVolumeAndRecovers() throws IOException {
        try (var fixture = fixture(InitialVolume.EMPTY)) {
            var summary = summary(fixture, "read-only mount", List.of(new FullVolume(fixture).readOnly()));

            CrashInvariants.assertHold(summary, fixture.initialVolume());
            assertReason(summary.outcomes(), "ReadOnlyVolume");
        }
    }

    private static void assertInvariants(CrashFixture fixture, Fault fault, Sample sample) throws IOException {
        var summary = summary(fixture, fault + " at a change, " + sample, FaultSweep.fail(fixture, fault, sample));

        CrashInvariants.assertHold(summary, fixture.initialVolume());
        var failed = summary.outcomes().stream()
                .filter(run -> run.faulted().exit() != 0)
                .toList();
        assertReason(failed, REASONS.getOrDefault(fault, ""));
        assertThat(summary.outcomes().stream()
                        .filter(run ->
                                run.where().contains("sync #") && run.faulted().exit() == 0)
                        .filter(run -> cleanupCalls(fixture)
                                .noneMatch(point -> run.where().endsWith(point.toString())))
                        .toList())
                .as("runs that ignored a failed fsync")
                .isEmpty();
    }

    /**
     * Returns the calls from the lock's release onwards. The member is durable by then, so they only affect an empty
     * directory.
     */
    private static Stream<FaultPoint> cleanupCalls(CrashFixture fixture) {
        return fixture.points().stream()
                .dropWhile(point ->
                        !point.syscall().startsWith("unlink") || !point.path().endsWith("lock"));
    }

    private static void assertReason(List<FaultOutcome> failed, String reason) {
        assertThat(failed).as("runs that failed").isNotEmpty();
        assertThat(failed.stream()
                        .filter(run ->
                                !LocalizeResult.of(run.faulted()).equals(new LocalizeResult(ENVIRONMENT, reason)))
                        .map(run -> run + "\n" + run.faulted().out())
                        .toList())
                .as("runs that failed for another reason than " + reason)
                .isEmpty();
    }

    private CrashFixture fixture(InitialVolume situation) throws IOException {
        return CrashFixture.of(restoreLocalize, situation, new BootCheck(origin));
    }

    private static SweepSummary summary(CrashFixture fixture, String faults, List<FaultOutcome> outcomes)
            throws IOException {
        return fixture.summary(faults, outcomes.size(), outcomes);
    }
}
