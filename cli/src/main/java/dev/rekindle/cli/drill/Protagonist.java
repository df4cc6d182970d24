package dev.rekindle.cli.drill;

import com.google.protobuf.ByteString;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.RangeQuery;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The etcd that the drill fills, backs up, destroys and restores. Each method implements one step. */
final class Protagonist implements AutoCloseable {
    private static final int AFTER_THE_BACKUP = 20;
    /** The value that etcd's documentation suggests. It exceeds what any cluster writes between two backups. */
    private static final long BUMP = 1_000_000_000;

    private final Rehearsal rehearsal;
    private final Path dir;
    private final Life life;
    private final Outcome outcome;

    private Optional<ThrowAwayEtcd> running = Optional.empty();
    /** The current data directory. */
    private Path data;

    private int losses;
    private List<Footprint> expected = List.of();
    private Optional<SnapshotReport> backedUp = Optional.empty();
    private long lastRevision;

    /**
     * The workload's parameters.
     *
     * @param keys the number of keys, at least 100
     */
    record Life(int keys, long seed) {}

    /** Takes a backup with the given name. */
    @FunctionalInterface
    interface Saving {
        BackupResult save(String endpoint, String name) throws Exception;
    }

    /** @param dir the drill's working directory */
    Protagonist(Rehearsal rehearsal, Path dir, Life life, Outcome outcome) {
        this.rehearsal = rehearsal;
        this.dir = dir;
        this.life = life;
        this.outcome = outcome;
        this.data = dir.resolve("lost");
    }

    List<Fact> boot() throws IOException, InterruptedException {
        ThrowAwayEtcd etcd = start(data);
        String version = etcd.connection().maintenance().status().version();
        outcome.identify("etcd", version);
        return List.of(new Fact("etcd", version), new Fact("endpoint", etcd.endpoint()));
    }

    /** Writes the workload. After a restore, the same keys get different values. */
    List<Fact> write() throws EtcdException {
        long revision = new Workload(connection(), life.seed() + losses).write(life.keys());
        return List.of(new Fact("keys", Figures.count(life.keys())), new Fact("revision", Figures.count(revision)));
    }

    /** Takes two backups and returns the second, which later steps restore. */
    BackupResult backUp(Saving saving) throws Exception {
        // The earlier snapshot later serves as a valid but wrong object.
        saving.save(etcd().endpoint(), "earlier");
        connection().kv().put(ByteString.copyFromUtf8("/drill/written-between-two-backups"), ByteString.EMPTY);
        return backUp(saving, "backup");
    }

    /** Saves once, after a restore. */
    BackupResult backUpAgain(Saving saving) throws Exception {
        return backUp(saving, "second");
    }

    private BackupResult backUp(Saving saving, String name) throws Exception {
        BackupResult saved = saving.save(etcd().endpoint(), name);
        backedUp = Optional.of(saved.report());
        expected = Equality.read(connection().kv(), saved.report().revision());
        requireCount(saved);
        lastRevision = new Workload(connection(), life.seed() + 1).writeAfterTheBackup(AFTER_THE_BACKUP);
        return saved;
    }

    /** Checks the manifest's key count. A wrong count would make a correct restore look broken. */
    private void requireCount(BackupResult saved) throws ClaimFailedException {
        OptionalLong counted = saved.manifest().snapshot().liveKeys();
        if (counted.isPresent() && counted.getAsLong() != expected.size()) {
            throw new ClaimFailedException("expected the manifest to count the " + expected.size()
                    + " keys that etcd serves, found " + counted.getAsLong());
        }
    }

    List<Fact> lose() throws InterruptedException {
        etcd().kill();
        stop();
        Trees.delete(data);
        losses++;
        outcome.lostNow();
        return List.of(
                new Fact("keys", Figures.count(expected.size())),
                new Fact("revisions after the backup, lost", Figures.count(lastRevision - revision())));
    }

    List<Fact> restore(Restorable backup) throws Exception {
        long before = System.nanoTime();
        rehearsal.restore(token(), backup, restored(), OptionalLong.empty());
        long nanos = System.nanoTime() - before;
        return List.of(new Fact("rate", Figures.rate(backedUp.orElseThrow().size(), nanos)));
    }

    List<Fact> reboot() throws IOException, InterruptedException {
        ThrowAwayEtcd etcd = start(restored());
        long revision = etcd.connection().maintenance().status().revision();
        return List.of(new Fact("revision", Figures.count(revision)));
    }

    List<Fact> takesWrites() throws EtcdException, ClaimFailedException {
        List<Fact> facts = Proofs.takesWrites(connection());
        outcome.recoveredNow();
        return facts;
    }

    List<Fact> everyKey() throws EtcdException, ClaimFailedException {
        long equal = Equality.prove(expected.iterator(), connection().kv());
        outcome.equal(equal);
        return List.of(new Fact("keys compared", Figures.count(equal)));
    }

    List<Fact> hashKv(Path snapshot) throws Exception {
        try (SnapshotFile file = SnapshotFile.open(snapshot)) {
            HashKv hash = file.hashKv(SnapshotFile.CURRENT);
            return Proofs.hashKv(connection(), hash.revision(), hash.compactRevision(), hash.hash());
        }
    }

    List<Fact> restoreAgain(Restorable backup) throws Exception {
        stop();
        List<Fact> facts = rehearsal.restoreAgain(token(), backup, restored());
        Trees.delete(restored());
        return facts;
    }

    /** Restores with a revision bump and leaves etcd running, because most restored clusters have a bumped revision. */
    List<Fact> bump(Restorable backup) throws Exception {
        Path raised = dir.resolve("bumped");
        rehearsal.restore("drill-bump", backup, raised, OptionalLong.of(BUMP));
        ThrowAwayEtcd etcd = start(raised);
        long bumped = etcd.connection().maintenance().status().revision();
        if (bumped < revision() + BUMP) {
            throw new ClaimFailedException(
                    "expected a revision of at least " + (revision() + BUMP) + ", found " + bumped);
        }
        requireCompacted(etcd);
        return List.of(new Fact("revision", Figures.count(bumped)), new Fact("old revisions", "compacted"));
    }

    private void requireCompacted(ThrowAwayEtcd etcd) throws EtcdException, ClaimFailedException {
        try {
            etcd.connection()
                    .kv()
                    .range(RangeQuery.key(expected.getFirst().key()).at(revision()));
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.COMPACTED) {
                return;
            }
            throw e;
        }
        throw new ClaimFailedException(
                "revision " + revision() + " can still be read, so watchers would not notice the lost writes");
    }

    private long revision() {
        return backedUp.orElseThrow().revision();
    }

    private String token() {
        return "drill-" + losses;
    }

    private Path restored() {
        return dir.resolve("restored");
    }

    private ThrowAwayEtcd start(Path directory) throws IOException, InterruptedException {
        ThrowAwayEtcd etcd = rehearsal.boot(directory);
        data = directory;
        running = Optional.of(etcd);
        return etcd;
    }

    private ThrowAwayEtcd etcd() {
        return running.orElseThrow();
    }

    private EtcdConnection connection() {
        return etcd().connection();
    }

    private void stop() {
        running.ifPresent(ThrowAwayEtcd::close);
        running = Optional.empty();
    }

    @Override
    public void close() {
        stop();
    }
}
