package dev.rekindle.drill;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.RestoredEtcdChecks;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.NodePrograms;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Tests a user's snapshot: restores it to a temporary etcd, compares every key, and checks that damaged copies are
 * refused.
 */
public final class UserSnapshotScenario implements DrillScenario, RestoredEtcdChecks.RestoredEtcd {
    private final UserSnapshot snapshot;
    private final Path dir;
    private final DrillOptions options;
    private final TlsFiles tls;
    private final RestoreRunner runner;
    private final DrillSnapshots snapshots;
    private final List<DamageResult> refusals = new ArrayList<>();
    private final DrillMeasurements measurements = new DrillMeasurements();

    private Optional<SnapshotReport> report = Optional.empty();
    private Optional<TemporaryEtcd> running = Optional.empty();

    /** @param dir the working directory, with space for four copies; deleted on close */
    public UserSnapshotScenario(Path binary, UserSnapshot snapshot, Path dir, DrillOptions options, String toolVersion)
            throws IOException {
        this.snapshot = snapshot;
        this.dir = dir;
        this.options = options;
        this.tls = LoopbackCertificate.create(dir);
        this.runner = new RestoreRunner(
                binary,
                dir,
                TemporaryEtcd.LONG_TIMEOUTS.withLogin(options.login()).withTls(tls));
        this.snapshots = new DrillSnapshots(dir, toolVersion);
    }

    @Override
    public String subject() {
        return snapshot.subject();
    }

    @Override
    public List<DrillStep> steps() {
        List<DrillStep> steps = new ArrayList<>(snapshot.steps(this::scan, this::restore));
        // Before the restore, and apart from the scan: a missing login says nothing about the snapshot.
        steps.add(
                steps.size() - 1,
                new DrillStep(
                        "a login is given",
                        UserSnapshotScenario::refuseWithoutLogin,
                        DrillStep.When.AFTER_SUCCESS,
                        () -> options.login().isEmpty()
                                && report.filter(SnapshotReport::authEnabled).isPresent()));
        // A key that differs says more than a hash that does, so the keys come first.
        int beforeHash = steps.size() + RestoredEtcdChecks.Check.HASH_KV.position();
        steps.addAll(RestoredEtcdChecks.steps(this, options.checks()));
        steps.add(beforeHash, unlessBrief("every key is equal: value, revisions, version and lease", this::verifyKeys));
        steps.add(new DrillStep(
                "an API server starts on it with the backup's keys, and reads its Secrets",
                this::startApiServer,
                DrillStep.When.AFTER_SUCCESS,
                () -> ofControlPlane().isPresent() && whyNoApiServer().isEmpty()));
        steps.add(unlessBrief("a second run changes nothing, and another restore is refused", this::restoreAgain));
        steps.add(unlessBrief("damaged and wrong snapshots are refused, and leave nothing behind", this::refuseDamage));
        return steps;
    }

    private DrillStep unlessBrief(String claim, DrillStep.Action action) {
        return new DrillStep(claim, action, DrillStep.When.AFTER_SUCCESS, () -> !options.isBrief());
    }

    private List<Fact> scan() throws Exception {
        SnapshotReport scanned;
        try {
            scanned = snapshot.scan();
        } finally {
            // A build that finds damage may have taken another base.
            snapshot.identify(measurements);
        }
        report = Optional.of(scanned);
        return measurements.identify(scanned);
    }

    private static List<Fact> refuseWithoutLogin() throws CommandFailedException {
        throw ErrorReport.usage(
                        "this snapshot has authentication enabled, so comparing its keys requires a login",
                        "pass --user root")
                .asException();
    }

    private List<Fact> restore() throws Exception {
        measurements.startRecoveryTimer();
        long before = System.nanoTime();
        runner.restore("drill-1", snapshot.restoreInput(), restored(), OptionalLong.empty());
        return List.of(new Fact("rate", ReportNumbers.rate(scanned().size(), System.nanoTime() - before)));
    }

    @Override
    public String boot() throws IOException, InterruptedException {
        TemporaryEtcd etcd = runner.boot(restored());
        running = Optional.of(etcd);
        String version = etcd.connection().maintenance().status().version();
        measurements.identify("etcd", version);
        return version;
    }

    @Override
    public EtcdConnection connection() {
        return etcd().connection();
    }

    @Override
    public long revision() {
        return scanned().bootRevision();
    }

    @Override
    public void onFirstWrite() {
        measurements.stopRecoveryTimer();
    }

    private List<Fact> verifyKeys() throws IOException, CheckFailedException {
        try (SnapshotFile file = SnapshotFile.open(snapshot.file())) {
            var expected = file.list(new byte[0]).stream()
                    .map(row -> digest(file, row))
                    .iterator();
            long equal = DrillKeyComparison.verify(expected, connection().kv(), revision());
            measurements.recordEqualKeys(equal);
            return List.of(new Fact("keys compared", ReportNumbers.count(equal)));
        }
    }

    /** Reads one value at a time, as the comparison needs it. */
    private static KeyDigest digest(SnapshotFile file, Row row) {
        try {
            ByteString key = UnsafeByteOperations.unsafeWrap(row.keyBytes());
            byte[] value = file.value(row).toArray(ValueLayout.JAVA_BYTE);
            return KeyDigest.of(key, value, row.createRevision(), row.revision().main(), row.version(), row.lease());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<Fact> checkHashKv() throws Exception {
        try (SnapshotFile file = SnapshotFile.open(snapshot.file())) {
            HashKv hash = file.hashKv(SnapshotFile.CURRENT);
            measurements.identify("HashKV", hash.hash() + " at revision " + ReportNumbers.count(hash.revision()));
            return RestoredEtcdChecks.verifyHashKv(connection(), hash);
        }
    }

    private Optional<Chosen> ofControlPlane() {
        return snapshot.chosen()
                .filter(chosen -> chosen.manifest().controlPlane().isPresent());
    }

    /** Returns why a control plane's backup is drilled without an API server. */
    public Optional<String> whyNoApiServer() {
        return ofControlPlane().map(found -> {
            ControlPlane plane = found.manifest().controlPlane().orElseThrow();
            if (!found.backup().hasFiles()) {
                return "the backup lacks the node's files";
            }
            if (Stream.of(Distribution.K3S, Distribution.RKE2)
                            .anyMatch(one -> one.toString().equals(plane.distribution()))
                    && !plane.encryptionKeys().equals(Optional.of(List.of()))) {
                return "only " + plane.distribution() + " can unpack its encryption keys";
            }
            return options.apiServer()
                            .or(() -> new NodePrograms(options.node()).find(StaticPod.API_SERVER))
                            .isEmpty()
                    ? "this machine has no kube-apiserver"
                    : null;
        });
    }

    private List<Fact> startApiServer() throws Exception {
        Path program = options.apiServer().isPresent()
                ? options.apiServer().get()
                : new NodePrograms(options.node())
                        .copy(StaticPod.API_SERVER, dir)
                        .orElseThrow(() -> new IOException("the node's API server has stopped; try again"));
        return new ApiServerTrial(
                        program,
                        snapshot.files(),
                        ofControlPlane().orElseThrow().manifest().controlPlane().orElseThrow(),
                        options.node(),
                        dir)
                .run(etcd(), tls);
    }

    /** Returns the time from the start of the restore to the first write. */
    public Optional<Duration> recoveryTime() {
        return measurements.recovery();
    }

    private List<Fact> restoreAgain() throws Exception {
        etcd().close();
        running = Optional.empty();
        List<Fact> facts = runner.restoreAgain("drill-1", snapshot.restoreInput(), restored());
        DrillFiles.delete(restored());
        return facts;
    }

    private List<Fact> refuseDamage() throws Exception {
        Path foreign = snapshots.ofAnotherCluster(runner);
        Expectations manifest = DrillSnapshots.expectations(scanned());
        Expectations cluster = DrillSnapshots.clusterOnly(scanned());
        try (var kit = new FileDamageCases(snapshot.file(), dir, manifest, cluster, foreign, foreign)) {
            return DamageChecks.runAll(kit.all(), runner, refusals);
        }
    }

    @Override
    public List<DamageResult> refusals() {
        return refusals;
    }

    @Override
    public List<Fact> headlines() {
        var facts =
                new ArrayList<>(options.isBrief() ? measurements.briefHeadlines() : measurements.headlines(refusals));
        whyNoApiServer().ifPresent(why -> facts.add(new Fact("API server (" + why + ")", "not checked")));
        return facts;
    }

    @Override
    public List<Fact> identity() {
        return measurements.identity();
    }

    @Override
    public List<String> warnings() {
        return snapshot.warnings();
    }

    private SnapshotReport scanned() {
        return report.orElseThrow();
    }

    private TemporaryEtcd etcd() {
        return running.orElseThrow();
    }

    private Path restored() {
        return dir.resolve("restored");
    }

    @Override
    public void close() {
        running.ifPresent(TemporaryEtcd::close);
        DrillFiles.delete(dir);
    }
}
