package dev.rekindle.drill;

import dev.rekindle.backup.BackupResult;
import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The default drill: fills a temporary etcd, backs it up, destroys and restores it, and checks that damaged snapshots
 * are refused.
 */
public final class LocalScenario implements DrillScenario {
    private final Path dir;
    private final String toolVersion;
    private final DrillCluster.WorkloadSpec workload;
    private final RestoreRunner runner;
    private final DrillSnapshots snapshots;
    private final DrillCluster etcd;
    private final List<DamageResult> refusals = new ArrayList<>();
    private final DrillMeasurements measurements = new DrillMeasurements();

    private Optional<BackupResult> backup = Optional.empty();
    private Optional<BackupResult> second = Optional.empty();

    /**
     * @param binary the etcd executable
     * @param dir the working directory; deleted on close
     * @param toolVersion recorded in manifests
     */
    public LocalScenario(Path binary, Path dir, DrillCluster.WorkloadSpec workload, String toolVersion)
            throws IOException {
        this.dir = dir;
        this.toolVersion = toolVersion;
        this.workload = workload;
        this.runner = new RestoreRunner(binary, dir, TemporaryEtcd.LONG_TIMEOUTS);
        this.snapshots = new DrillSnapshots(dir, toolVersion);
        this.etcd = new DrillCluster(runner, dir, workload, measurements);
    }

    @Override
    public String subject() {
        return "a temporary etcd with " + ReportNumbers.count(workload.keys()) + " keys";
    }

    @Override
    public List<DrillStep> steps() {
        List<DrillStep> steps = new ArrayList<>(List.of(
                new DrillStep("a real etcd runs", etcd::boot),
                new DrillStep(
                        "keys are written, with history, deletions, transactions, leases and a compaction",
                        etcd::write),
                new DrillStep("a snapshot is verified while it streams over the client port", this::backUp),
                new DrillStep("etcd is killed and its data directory is deleted", etcd::destroy),
                new DrillStep("the snapshot is verified again and restored", () -> etcd.restore(saved())),
                new DrillStep("etcd boots from it", etcd::reboot),
                new DrillStep("it accepts writes", etcd::verifyWrites),
                new DrillStep("every key is equal: value, revisions, version and lease", etcd::verifyKeys),
                new DrillStep("HashKV is equal", () -> etcd.verifyHashKv(snapshot())),
                new DrillStep(
                        "a second run changes nothing, and another restore is refused",
                        () -> etcd.restoreAgain(saved())),
                new DrillStep("damaged and wrong snapshots are refused, and leave nothing behind", this::refuseDamage),
                new DrillStep(
                        "a revision bump forces watchers of old revisions to start over", () -> etcd.bump(saved()))));
        steps.addAll(SecondRestoreSteps.steps(
                etcd, this::backUpAgain, () -> restoreInput(secondSnapshot(), second.orElseThrow()), secondSnapshot()));
        var pointInTime = new PointInTimeSteps(etcd, dir, Map.of());
        steps.addAll(pointInTime.steps(() -> {
            StoreUrl url =
                    StoreUrl.of(Files.createDirectory(dir.resolve("continuous")).toRealPath());
            try (ObjectStore store = url.openDirectory(Map.of())) {
                return pointInTime.record(new ChangeLog(store, ObjectPrefix.ROOT), url, toolVersion);
            }
        }));
        return steps;
    }

    private List<Fact> backUp() throws Exception {
        BackupResult saved = etcd.backUp((endpoint, name) -> snapshots.save(endpoint, name + ".db"));
        backup = Optional.of(saved);
        return measurements.identify(saved.report());
    }

    private List<Fact> backUpAgain() throws Exception {
        BackupResult saved = etcd.backUpAgain((endpoint, name) -> snapshots.save(endpoint, name + ".db"));
        second = Optional.of(saved);
        return measurements.identifySecond(saved.report());
    }

    private List<Fact> refuseDamage() throws Exception {
        Path foreign = snapshots.ofAnotherCluster(runner);
        Expectations cluster = DrillSnapshots.clusterOnly(backup.orElseThrow().report());
        Path earlier = dir.resolve("earlier.db");
        try (var kit = new FileDamageCases(snapshot(), dir, saved().expectations(), cluster, earlier, foreign)) {
            return DamageChecks.runAll(kit.all(), runner, refusals);
        }
    }

    @Override
    public List<DamageResult> refusals() {
        return refusals;
    }

    @Override
    public List<Fact> headlines() {
        return measurements.headlines(refusals);
    }

    @Override
    public List<Fact> identity() {
        return measurements.identity();
    }

    private Path snapshot() {
        return dir.resolve("backup.db");
    }

    private Path secondSnapshot() {
        return dir.resolve("second.db");
    }

    private RestoreInput saved() throws CommandFailedException {
        return restoreInput(snapshot(), backup.orElseThrow());
    }

    private static RestoreInput restoreInput(Path snapshot, BackupResult saved) throws CommandFailedException {
        return RestoreInput.file(snapshot, TicketSource.expectations(saved.manifest()));
    }

    @Override
    public void close() {
        etcd.close();
        DrillFiles.delete(dir);
    }
}
