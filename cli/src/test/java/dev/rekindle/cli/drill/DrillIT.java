package dev.rekindle.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.Drill;
import dev.rekindle.drill.DrillCluster;
import dev.rekindle.drill.DrillOptions;
import dev.rekindle.drill.DrillScenario;
import dev.rekindle.drill.DrillSnapshots;
import dev.rekindle.drill.LocalScenario;
import dev.rekindle.drill.TemporaryEtcd;
import dev.rekindle.drill.UserSnapshot;
import dev.rekindle.drill.UserSnapshotScenario;
import dev.rekindle.drill.Workload;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs drills against a real etcd. */
@Core
class DrillIT {
    private static final DrillCluster.WorkloadSpec WORKLOAD = new DrillCluster.WorkloadSpec(300, 7);

    @TempDir
    private Path temp = Path.of("");

    @ParameterizedTest
    @EnumSource
    void passesWithTemporaryEtcd(EtcdVersion version) throws Exception {
        DrillReport report = runLocalDrill(version, temp.resolve("work"));

        assertThat(report.steps())
                .allSatisfy(step -> assertThat(step.verdict())
                        .as("%s: %s", step.claim(), step.message())
                        .isEqualTo(DrillVerdict.PROVED));
        assertThat(report.refusals())
                .hasSizeGreaterThanOrEqualTo(8)
                .allSatisfy(refusal -> assertThat(refusal.verdict())
                        .as("%s: %s", refusal.damage(), refusal.message())
                        .isEqualTo(DrillVerdict.PROVED));
        assertThat(report.verified()).isTrue();
        assertThat(report.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(report.headlines())
                .extracting(Fact::name)
                .contains(
                        "from loss to the first write",
                        "keys proved equal",
                        "from the second loss to the first write",
                        "keys proved equal after the second restore");
        assertThat(temp.resolve("work")).doesNotExist();
    }

    private static DrillReport runLocalDrill(EtcdVersion version, Path work) throws Exception {
        Files.createDirectories(work);
        try (DrillScenario scenario = new LocalScenario(version.binaries().etcd(), work, WORKLOAD, "test")) {
            return Drill.run(scenario, InstantSource.system(), step -> {});
        }
    }

    @Test
    void passesWithUserSnapshot() throws Exception {
        Path snapshot = ownSnapshot();

        DrillReport report = runOnSnapshot(snapshot);

        assertThat(report.steps())
                .allSatisfy(step -> assertThat(step.verdict())
                        .as("%s: %s", step.claim(), step.message())
                        .isEqualTo(DrillVerdict.PROVED));
        assertThat(report.refused()).isEqualTo(report.refusals().size()).isGreaterThanOrEqualTo(8);
    }

    @Test
    void passesWithSnapshotOfRestoredEtcd() throws Exception {
        DrillReport report =
                runOnSnapshot(SnapshotShape.RESTORED.of(EtcdVersion.V3_6).file());

        assertThat(report.exitCode()).as("%s", report.steps()).isEqualTo(ExitCode.DONE);
    }

    @Test
    void failsWithDamagedSnapshot() throws Exception {
        Path snapshot = ownSnapshot();
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 4;
        Path damaged = Files.write(temp.resolve("damaged.db"), bytes);

        DrillReport report = runOnSnapshot(damaged);

        assertThat(report.verified()).isFalse();
        assertThat(report.exitCode()).isEqualTo(ExitCode.SNAPSHOT);
        assertThat(report.steps().getFirst().verdict()).isEqualTo(DrillVerdict.FAILED);
        assertThat(report.steps().subList(1, report.steps().size()))
                .allSatisfy(step -> assertThat(step.verdict()).isEqualTo(DrillVerdict.NOT_REACHED));
    }

    @Test
    void failsWhenEtcdDoesNotStart() throws Exception {
        Path work = Files.createDirectories(temp.resolve("work"));
        Path notEtcd = Path.of("/bin/false");
        DrillReport report;
        try (DrillScenario scenario = new LocalScenario(notEtcd, work, WORKLOAD, "test")) {
            report = Drill.run(scenario, InstantSource.system(), step -> {});
        }

        assertThat(report.exitCode()).isEqualTo(ExitCode.ENVIRONMENT);
        assertThat(report.steps().getFirst().message()).contains("etcd exited with 1 during startup");
    }

    private Path ownSnapshot() throws Exception {
        Path dir = Files.createDirectories(temp.resolve("own"));
        var snapshots = new DrillSnapshots(dir, "test");
        var options = TemporaryEtcd.LONG_TIMEOUTS;
        Path etcd = EtcdVersion.V3_6.binaries().etcd();
        try (TemporaryEtcd live = TemporaryEtcd.start(
                etcd, dir.resolve("data"), TemporaryEtcd.freePeerUrl(), dir.resolve("log"), options)) {
            new Workload(live.connection(), 11).write(300);
            snapshots.save(live.endpoint(), "own.db");
        }
        return dir.resolve("own.db");
    }

    private DrillReport runOnSnapshot(Path snapshot) throws IOException, InterruptedException {
        Path work = Files.createDirectories(temp.resolve("work"));
        Path etcd = EtcdVersion.V3_6.binaries().etcd();
        try (DrillScenario scenario = new UserSnapshotScenario(
                etcd,
                UserSnapshot.ofFile("mine.db", snapshot, Expectations.NONE),
                work,
                DrillOptions.DEFAULTS,
                "test")) {
            return Drill.run(scenario, InstantSource.system(), step -> {});
        }
    }
}
