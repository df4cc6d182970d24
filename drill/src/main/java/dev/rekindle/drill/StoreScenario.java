package dev.rekindle.drill;

import dev.rekindle.backup.BackupResult;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Caller;
import dev.rekindle.source.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;

/** Like {@link LocalScenario}, but backs up to the user's store and restores directly from it. */
public final class StoreScenario implements DrillScenario {
    private final StoreUrl url;
    private final Path dir;
    private final DrillCluster.WorkloadSpec workload;
    private final String toolVersion;
    private final Caller caller;
    private final InstantSource clock = InstantSource.system();
    private final RestoreRunner runner;
    private final DrillCluster etcd;
    private final List<DamageResult> refusals = new ArrayList<>();
    private final DrillMeasurements measurements = new DrillMeasurements();

    private Optional<DrillDirectory> opened = Optional.empty();
    private Optional<BackupResult> earlier = Optional.empty();
    private Optional<BackupResult> backup = Optional.empty();

    /**
     * @param url the store location in which the drill creates its directory
     * @param binary the etcd executable
     * @param dir the local working directory; deleted on close
     * @param toolVersion recorded in manifests
     */
    public StoreScenario(
            StoreUrl url, Path binary, Path dir, DrillCluster.WorkloadSpec workload, String toolVersion, Caller caller)
            throws IOException {
        this.url = url;
        this.dir = dir;
        this.workload = workload;
        this.toolVersion = toolVersion;
        this.caller = caller;
        this.runner = new RestoreRunner(binary, dir, TemporaryEtcd.LONG_TIMEOUTS);
        this.etcd = new DrillCluster(runner, dir, workload, measurements);
    }

    @Override
    public String subject() {
        return "a temporary etcd with " + ReportNumbers.count(workload.keys()) + " keys, using " + url;
    }

    @Override
    public List<DrillStep> steps() {
        List<DrillStep> steps = new ArrayList<>(List.of(
                new DrillStep("the store creates an object, refuses to overwrite it, and deletes it", this::probe),
                new DrillStep("a real etcd runs", etcd::boot),
                new DrillStep(
                        "keys are written, with history, deletions, transactions, leases and a compaction",
                        etcd::write),
                new DrillStep(
                        "a snapshot is verified while it streams to the store; the manifest comes last", this::backUp),
                new DrillStep("the store lists it as the newest verified backup", this::list),
                new DrillStep("every byte is read back, verified and compared with the manifest", this::verify),
                new DrillStep("damaged backups in the store are refused, and leave nothing behind", this::refuseDamage),
                new DrillStep("etcd is killed and its data directory is deleted", etcd::destroy),
                new DrillStep(
                        "it is restored directly from the store, with range requests and a ticket", this::restore),
                new DrillStep("etcd boots from it", etcd::reboot),
                new DrillStep("it accepts writes", etcd::verifyWrites),
                new DrillStep("every key is equal: value, revisions, version and lease", etcd::verifyKeys),
                new DrillStep("HashKV is equal", () -> etcd.verifyHashKv(copyOf("backup"))),
                new DrillStep(
                        "a second run changes nothing, and another restore is refused",
                        () -> etcd.restoreAgain(newest())),
                new DrillStep(
                        "a revision bump forces watchers of old revisions to start over", () -> etcd.bump(newest()))));
        steps.addAll(SecondRestoreSteps.steps(etcd, this::backUpAgain, this::newest, copyOf("second")));
        var pointInTime = new PointInTimeSteps(etcd, dir, caller.environment());
        steps.addAll(pointInTime.steps(() -> {
            var prefix = new ObjectPrefix(drillDirectory().prefix() + "continuous/");
            return pointInTime.record(
                    new ChangeLog(drillDirectory().store(), prefix), url.resolve(prefix.value()), toolVersion);
        }));
        steps.add(new DrillStep(
                "the drill's objects, and no others, are deleted from the store", this::clear, DrillStep.When.ALWAYS));
        return steps;
    }

    private List<Fact> probe() throws Exception {
        Instant now = clock.instant();
        opened = Optional.of(DrillDirectory.open(url, now, caller));
        measurements.identify("store", drillDirectory().location());
        StoreProbe probe = drillDirectory().probe();
        long warnings = probe.findings().stream()
                .filter(finding -> finding.verdict() == StoreProbe.Verdict.WARNING)
                .count();
        return List.of(
                new Fact("checks", ReportNumbers.count(probe.findings().size())),
                new Fact("warnings", ReportNumbers.count(warnings)));
    }

    private List<Fact> backUp() throws Exception {
        BackupResult saved = etcd.backUp((endpoint, name) -> {
            BackupResult result = save(endpoint, name);
            earlier = earlier.or(() -> Optional.of(result));
            return result;
        });
        backup = Optional.of(saved);
        measurements.identify("object", saved.object().key().value());
        measurements.identify("version", saved.object().version().value());
        return measurements.identify(saved.report());
    }

    /** Takes the second backup, which becomes the newest. */
    private List<Fact> backUpAgain() throws Exception {
        BackupResult saved = etcd.backUpAgain(this::save);
        requireNewest(saved);
        download(saved, copyOf("second"));
        return measurements.identifySecond(saved.report());
    }

    private BackupResult save(String endpoint, String name) throws Exception {
        return DrillSnapshots.store(
                endpoint,
                drillDirectory().store(),
                BackupKeys.named(drillDirectory().prefix(), name, clock.instant()),
                toolVersion);
    }

    private List<Fact> list() throws Exception {
        return requireNewest(saved());
    }

    private List<Fact> requireNewest(BackupResult saved) throws Exception {
        try (Source source = drillDirectory().source(drillDirectory().prefix().value())) {
            CatalogueEntry found = source.select(Selector.LATEST, Set.of())
                    .chosen()
                    .orElseThrow()
                    .backup();
            StoredObject put = saved.object();
            StoredObject listed = found.object().orElseThrow();
            if (!put.key().name().equals(listed.key().name())
                    || !drillDirectory().store().stands(put)) {
                throw new CheckFailedException(
                        "expected the newest to be " + put.key().name() + ", found " + listed.key());
            }
            return List.of(
                    new Fact("key", listed.key().value()),
                    new Fact("taken", found.time().toString()));
        }
    }

    /** Verifies and copies both backups. The damage checks need the earlier one. */
    private List<Fact> verify() throws Exception {
        download(earlier.orElseThrow(), copyOf("earlier"));
        long before = System.nanoTime();
        download(saved(), copyOf("backup"));
        long nanos = System.nanoTime() - before;
        return List.of(new Fact("rate", ReportNumbers.rate(saved().report().size(), nanos)));
    }

    private List<Fact> refuseDamage() throws Exception {
        var originals =
                new StoreDamageCases.Originals(saved(), copyOf("backup"), earlier.orElseThrow(), copyOf("earlier"));
        try (var kit = new StoreDamageCases(drillDirectory(), originals, dir)) {
            return DamageChecks.runAll(kit.all(), runner, refusals);
        }
    }

    private List<Fact> restore() throws Exception {
        return etcd.restore(newest());
    }

    private List<Fact> clear() throws Exception {
        return opened.isPresent() ? drillDirectory().clear() : List.of();
    }

    @Override
    public List<DamageResult> refusals() {
        return refusals;
    }

    @Override
    public List<Fact> headlines() {
        List<Fact> facts = new ArrayList<>(measurements.headlines(refusals));
        opened.ifPresent(drillDirectory -> {
            int left = drillDirectory.store().outstanding().size();
            facts.add(new Fact(
                    "objects put and removed",
                    ReportNumbers.count(drillDirectory.store().writtenCount())));
            facts.add(new Fact("left in the store", ReportNumbers.count(left)));
        });
        return facts;
    }

    @Override
    public List<Fact> identity() {
        return measurements.identity();
    }

    private DrillDirectory drillDirectory() {
        return opened.orElseThrow();
    }

    private BackupResult saved() {
        return backup.orElseThrow();
    }

    private RestoreInput newest() throws Exception {
        return drillDirectory().find(drillDirectory().prefix().value());
    }

    private Path copyOf(String name) {
        return dir.resolve(name + ".db");
    }

    /**
     * Cleans up locally and in the store in parallel, so that an unresponsive store cannot use up the grace period
     * after an interrupt.
     */
    @Override
    public void close() {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = executor.submit(this::cleanUpLocally);
            opened.ifPresent(DrillDirectory::close);
        }
    }

    private void cleanUpLocally() {
        etcd.close();
        DrillFiles.delete(dir);
    }

    private void download(BackupResult backup, Path copy) throws Exception {
        try (Source source = drillDirectory().source(backup.object().key().value())) {
            var _ = source.select(Selector.LATEST, Set.of()).build(copy);
        }
    }
}
