package dev.rekindle.cli.drill;

import dev.rekindle.backup.BackupResult;
import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.snapshot.RestoreSource;
import dev.rekindle.localize.Expectations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The default drill: fills a temporary etcd, backs it up, destroys and restores it, and checks that damaged snapshots
 * are refused.
 */
final class ThrowAwayStory implements Story {
    private final Path dir;
    private final Protagonist.Life life;
    private final Rehearsal rehearsal;
    private final Snapshots snapshots;
    private final Protagonist etcd;
    private final List<Refusal> refusals = new ArrayList<>();
    private final Outcome outcome = new Outcome();

    private Optional<BackupResult> backup = Optional.empty();
    private Optional<BackupResult> second = Optional.empty();

    /**
     * @param binary the etcd executable
     * @param dir the working directory; deleted on close
     * @param toolVersion recorded in manifests
     */
    ThrowAwayStory(Path binary, Path dir, Protagonist.Life life, String toolVersion) throws IOException {
        this.dir = dir;
        this.life = life;
        this.rehearsal = new Rehearsal(binary, dir, ThrowAwayEtcd.PATIENT);
        this.snapshots = new Snapshots(dir, toolVersion);
        this.etcd = new Protagonist(rehearsal, dir, life, outcome);
    }

    @Override
    public String subject() {
        return "a temporary etcd with " + Figures.count(life.keys()) + " keys";
    }

    @Override
    public List<Scene> scenes() {
        List<Scene> scenes = new ArrayList<>(List.of(
                new Scene("a real etcd runs", etcd::boot),
                new Scene(
                        "keys are written, with history, deletions, transactions, leases and a compaction",
                        etcd::write),
                new Scene("a snapshot is verified while it streams over the client port", this::backUp),
                new Scene("etcd is killed and its data directory is deleted", etcd::lose),
                new Scene("the snapshot is verified again and restored", () -> etcd.restore(saved())),
                new Scene("etcd boots from it", etcd::reboot),
                new Scene("it accepts writes", etcd::takesWrites),
                new Scene("every key is equal: value, revisions, version and lease", etcd::everyKey),
                new Scene("HashKV is equal", () -> etcd.hashKv(snapshot())),
                new Scene(
                        "a second run changes nothing, and another restore is refused",
                        () -> etcd.restoreAgain(saved())),
                new Scene("damaged and wrong snapshots are refused, and leave nothing behind", this::refuseDamage),
                new Scene("a revision bump forces watchers of old revisions to start over", () -> etcd.bump(saved()))));
        scenes.addAll(SecondDisaster.scenes(
                etcd, this::backUpAgain, () -> restorable(secondSnapshot(), second.orElseThrow()), secondSnapshot()));
        return scenes;
    }

    private List<Fact> backUp() throws Exception {
        BackupResult saved = etcd.backUp((endpoint, name) -> snapshots.save(endpoint, name + ".db"));
        backup = Optional.of(saved);
        return outcome.identify(saved.report());
    }

    private List<Fact> backUpAgain() throws Exception {
        BackupResult saved = etcd.backUpAgain((endpoint, name) -> snapshots.save(endpoint, name + ".db"));
        second = Optional.of(saved);
        return outcome.identifySecond(saved.report());
    }

    private List<Fact> refuseDamage() throws Exception {
        Path foreign = snapshots.ofAnotherCluster(rehearsal);
        Expectations cluster = Snapshots.clusterOnly(backup.orElseThrow().report());
        Path earlier = dir.resolve("earlier.db");
        try (var kit = new DamageKit(snapshot(), dir, saved().expectations(), cluster, earlier, foreign)) {
            return Refusals.offerAll(kit.all(), rehearsal, refusals);
        }
    }

    @Override
    public List<Refusal> refusals() {
        return refusals;
    }

    @Override
    public List<Fact> headlines() {
        return outcome.headlines(refusals);
    }

    @Override
    public List<Fact> identity() {
        return outcome.identity();
    }

    private Path snapshot() {
        return dir.resolve("backup.db");
    }

    private Path secondSnapshot() {
        return dir.resolve("second.db");
    }

    private Restorable saved() throws CommandFailedException {
        return restorable(snapshot(), backup.orElseThrow());
    }

    private static Restorable restorable(Path snapshot, BackupResult saved) throws CommandFailedException {
        return Restorable.file(snapshot, RestoreSource.expectations(saved.manifest()));
    }

    @Override
    public void close() {
        etcd.close();
        Trees.delete(dir);
    }
}
