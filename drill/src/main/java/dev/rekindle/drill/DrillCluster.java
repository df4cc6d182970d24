package dev.rekindle.drill;

import com.google.protobuf.ByteString;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.RestoredEtcdChecks;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.KvOperation;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The etcd that the drill fills, backs up, destroys and restores. Each method implements one step. */
public final class DrillCluster implements AutoCloseable {
    private static final int AFTER_THE_BACKUP = 20;
    /** The value that etcd's documentation suggests. It exceeds what any cluster writes between two backups. */
    private static final long BUMP = 1_000_000_000;

    private final RestoreRunner runner;
    private final Path dir;
    private final WorkloadSpec workload;
    private final DrillMeasurements measurements;

    private Optional<TemporaryEtcd> running = Optional.empty();
    /** The current data directory. */
    private Path data;

    private int losses;
    private List<KeyDigest> expected = List.of();
    private Optional<SnapshotReport> backedUp = Optional.empty();
    private long lastRevision;

    /**
     * The workload's parameters.
     *
     * @param keys the number of keys, at least 100
     */
    public record WorkloadSpec(int keys, long seed) {}

    /** Takes a backup with the given name. */
    @FunctionalInterface
    interface BackupAction {
        BackupResult save(String endpoint, String name) throws Exception;
    }

    /** @param dir the drill's working directory */
    DrillCluster(RestoreRunner runner, Path dir, WorkloadSpec workload, DrillMeasurements measurements) {
        this.runner = runner;
        this.dir = dir;
        this.workload = workload;
        this.measurements = measurements;
        this.data = dir.resolve("lost");
    }

    List<Fact> boot() throws IOException, InterruptedException {
        TemporaryEtcd etcd = start(data);
        String version = etcd.connection().maintenance().status().version();
        measurements.identify("etcd", version);
        return List.of(new Fact("etcd", version), new Fact("endpoint", etcd.endpoint()));
    }

    /** Writes the workload. After a restore, the same keys get different values. */
    List<Fact> write() throws EtcdException {
        long revision = new Workload(connection(), workload.seed() + losses).write(workload.keys());
        return List.of(
                new Fact("keys", ReportNumbers.count(workload.keys())),
                new Fact("revision", ReportNumbers.count(revision)));
    }

    /** Takes two backups and returns the second, which later steps restore. */
    BackupResult backUp(BackupAction action) throws Exception {
        // The earlier snapshot later serves as a valid but wrong object.
        action.save(etcd().endpoint(), "earlier");
        connection().kv().put(ByteString.copyFromUtf8("/drill/written-between-two-backups"), ByteString.EMPTY);
        return backUp(action, "backup");
    }

    /** Saves once, after a restore. */
    BackupResult backUpAgain(BackupAction action) throws Exception {
        return backUp(action, "second");
    }

    private BackupResult backUp(BackupAction action, String name) throws Exception {
        BackupResult saved = action.save(etcd().endpoint(), name);
        backedUp = Optional.of(saved.report());
        expected = DrillKeyComparison.read(connection().kv(), saved.report().revision());
        requireCount(saved);
        lastRevision = new Workload(connection(), workload.seed() + 1).writeAfterTheBackup(AFTER_THE_BACKUP);
        return saved;
    }

    /** Checks the manifest's key count. A wrong count would make a correct restore look broken. */
    private void requireCount(BackupResult saved) throws CheckFailedException {
        OptionalLong counted = saved.manifest().snapshot().liveKeys();
        if (counted.isPresent() && counted.getAsLong() != expected.size()) {
            throw new CheckFailedException("expected the manifest to count the " + expected.size()
                    + " keys that etcd serves, found " + counted.getAsLong());
        }
    }

    List<Fact> destroy() throws InterruptedException {
        etcd().kill();
        stop();
        DrillFiles.delete(data);
        losses++;
        measurements.startRecoveryTimer();
        return List.of(
                new Fact("keys", ReportNumbers.count(expected.size())),
                new Fact("revisions after the backup, lost", ReportNumbers.count(lastRevision - revision())));
    }

    List<Fact> restore(RestoreInput backup) throws Exception {
        long before = System.nanoTime();
        runner.restore(token(), backup, restored(), OptionalLong.empty());
        long nanos = System.nanoTime() - before;
        return List.of(
                new Fact("rate", ReportNumbers.rate(backedUp.orElseThrow().size(), nanos)));
    }

    List<Fact> reboot() throws IOException, InterruptedException {
        TemporaryEtcd etcd = start(restored());
        long revision = etcd.connection().maintenance().status().revision();
        return List.of(new Fact("revision", ReportNumbers.count(revision)));
    }

    List<Fact> verifyWrites() throws EtcdException, CheckFailedException {
        List<Fact> facts = RestoredEtcdChecks.verifyWrites(connection());
        measurements.stopRecoveryTimer();
        return facts;
    }

    List<Fact> verifyKeys() throws EtcdException, CheckFailedException {
        long equal = DrillKeyComparison.verify(expected.iterator(), connection().kv(), 0);
        measurements.recordEqualKeys(equal);
        return List.of(new Fact("keys compared", ReportNumbers.count(equal)));
    }

    List<Fact> verifyHashKv(Path snapshot) throws Exception {
        try (SnapshotFile file = SnapshotFile.open(snapshot)) {
            return RestoredEtcdChecks.verifyHashKv(connection(), file.hashKv(SnapshotFile.CURRENT));
        }
    }

    List<Fact> restoreAgain(RestoreInput backup) throws Exception {
        stop();
        List<Fact> facts = runner.restoreAgain(token(), backup, restored());
        DrillFiles.delete(restored());
        return facts;
    }

    /** Restores with a revision bump and leaves etcd running, because most restored clusters have a bumped revision. */
    List<Fact> bump(RestoreInput backup) throws Exception {
        Path raised = dir.resolve("bumped");
        runner.restore("drill-bump", backup, raised, OptionalLong.of(BUMP));
        TemporaryEtcd etcd = start(raised);
        long bumped = etcd.connection().maintenance().status().revision();
        if (bumped < revision() + BUMP) {
            throw new CheckFailedException(
                    "expected a revision of at least " + (revision() + BUMP) + ", found " + bumped);
        }
        requireCompacted(etcd);
        return List.of(new Fact("revision", ReportNumbers.count(bumped)), new Fact("old revisions", "compacted"));
    }

    String endpoint() {
        return etcd().endpoint();
    }

    /** Changes keys, and remembers the result for {@link #rollBack}. */
    void change() throws EtcdException {
        expected = DrillKeyComparison.read(
                connection().kv(), new Workload(connection(), workload.seed() + losses).change(workload.keys()));
    }

    void deleteAll() throws EtcdException {
        connection().kv().delete(KvOperation.Delete.prefix(ByteString.copyFromUtf8("/")));
    }

    List<Fact> rollBack(Path snapshot) throws Exception {
        etcd().kill();
        stop();
        DrillFiles.delete(data);
        runner.restore("drill-point", RestoreInput.file(snapshot, Expectations.NONE), restored(), OptionalLong.empty());
        long equal = DrillKeyComparison.verify(
                expected.iterator(), start(restored()).connection().kv(), 0);
        RestoredEtcdChecks.verifyWrites(connection());
        return List.of(
                new Fact("keys compared", ReportNumbers.count(equal)),
                verifyHashKv(snapshot).getFirst());
    }

    private void requireCompacted(TemporaryEtcd etcd) throws EtcdException, CheckFailedException {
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
        throw new CheckFailedException(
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

    private TemporaryEtcd start(Path directory) throws IOException, InterruptedException {
        TemporaryEtcd etcd = runner.boot(directory);
        data = directory;
        running = Optional.of(etcd);
        return etcd;
    }

    private TemporaryEtcd etcd() {
        return running.orElseThrow();
    }

    private EtcdConnection connection() {
        return etcd().connection();
    }

    private void stop() {
        running.ifPresent(TemporaryEtcd::close);
        running = Optional.empty();
    }

    @Override
    public void close() {
        stop();
    }
}
