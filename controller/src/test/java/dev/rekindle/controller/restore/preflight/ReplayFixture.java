package dev.rekindle.controller.restore.preflight;

import com.google.protobuf.ByteString;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.RestoreModule;
import dev.rekindle.controller.restore.replay.ReplayJobs;
import dev.rekindle.controller.restore.replay.ReplayProcess;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import io.etcd.jetcd.api.KeyValue;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The restore reconciler with its real preflight, and a log after a real snapshot. The test runs the Jobs. */
final class ReplayFixture implements AutoCloseable {
    static final PreparedSnapshot SNAPSHOT = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6);
    static final long BASE_REVISION = 2;
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final PreflightFixture fixture;
    private final Path scratch;
    private Optional<StoredSegment> last = Optional.empty();
    private Runnable stop = () -> {};

    ReplayFixture(PreflightFixture fixture, Path scratch) {
        this.fixture = fixture;
        this.scratch = scratch;
    }

    void startController() {
        KubernetesClient client = fixture.controller();
        var module = new RestoreModule(
                client,
                Optional.empty(),
                fixture::runPreflight,
                new ReplayJobs(client, fixture.installation(), fixture.destinations(), Clock.systemUTC()),
                fixture.sources()::ticket,
                fixture.members(),
                Clock.systemUTC());
        var operator = new Operator(overrider -> overrider
                .withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .checkingCRDAndValidateLocalModel(false));
        operator.register(module.reconciler(), overrider -> {
            RestoreModule.configure(overrider);
            overrider.settingNamespace(fixture.namespace());
        });
        operator.start();
        stop = () -> {
            operator.stop();
            module.close();
        };
    }

    /** Stores a base, and the keys k3, k4 and k5 at these revisions, 10, 20 and 30 seconds after it. */
    StoredObjectReport record() throws Exception {
        StoredObjectReport base = fixture.storeSnapshot("etcd", "base", SNAPSHOT, UnaryOperator.identity());
        for (int i = 1; i <= 3; i++) {
            append(PreflightFixture.BACKUP_TIME.plusSeconds(10L * i));
        }
        return base;
    }

    /** Stores a newer base whose damage only a reader of its bytes finds. */
    StoredObjectReport damagedBase() {
        Instant time = PreflightFixture.BACKUP_TIME.plusSeconds(3);
        return fixture.storeSnapshot(
                "etcd",
                "damaged",
                SNAPSHOT,
                one -> new Manifest(
                        one.format(),
                        new Manifest.StoredBytes(
                                one.object().key(),
                                one.object().version(),
                                one.object().size(),
                                "0".repeat(64),
                                one.object().checksum()),
                        one.encoding(),
                        one.snapshot(),
                        one.source(),
                        one.backup(),
                        new Manifest.Times(time, time, 0),
                        one.tool()));
    }

    /** Stores a segment with one more key. */
    void append(Instant time) throws Exception {
        Optional<SegmentHeader> before = last.map(StoredSegment::header);
        Instant start = before.map(SegmentHeader::end).orElse(PreflightFixture.BACKUP_TIME);
        long revision = before.map(SegmentHeader::lastRevision).orElse(BASE_REVISION) + 1;
        var header = new SegmentHeader(
                before.map(one -> one.id().next()).orElse(SegmentId.first(start, Optional.empty())),
                last.map(StoredSegment::sha256),
                Optional.empty(),
                PreflightFixture.CLUSTER_ID,
                revision,
                revision - 1,
                revision,
                List.of(new TimeMark(start, start, revision - 1, 0, 0), new TimeMark(time, time, revision, 1, 0)),
                List.of(),
                List.of(),
                List.of());
        KeyValue row = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("k" + revision))
                .setCreateRevision(revision)
                .setModRevision(revision)
                .setVersion(1)
                .build();
        try (OpenDestination open = open()) {
            SegmentFile file = SegmentFile.seal(
                    header,
                    List.of(new LoggedRevision(revision, List.of(new Change(false, row.toByteString())))),
                    open.encoding(),
                    open.signer());
            log(open).append(file);
            last = Optional.of(file.stored());
        }
    }

    OpenDestination open() throws ProblemException {
        return fixture.destinations().open(fixture.namespace(), fixture.namespace());
    }

    ChangeLog log(OpenDestination open) {
        return new ChangeLog(open.store(), new ObjectPrefix(fixture.namespace() + "/etcd/"));
    }

    List<ObjectKey> builtKeys() throws Exception {
        try (OpenDestination open = open()) {
            return Listing.all(open.store(), ObjectPrefix.ROOT).stream()
                    .map(StoredObject::key)
                    .filter(key -> key.value().contains("/restores/"))
                    .toList();
        }
    }

    List<Job> jobs() {
        return fixture.admin()
                .batch()
                .v1()
                .jobs()
                .inNamespace(fixture.namespace())
                .list()
                .getItems();
    }

    Job awaitJob(EtcdRestore restore) {
        await(restore, _ -> !jobs().isEmpty());
        return jobs().getFirst();
    }

    void run(Job job) throws ProblemException {
        var environment = new HashMap<String, String>();
        job.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getEnv()
                .forEach(one -> environment.put(one.getName(), one.getValue()));
        environment.put(ReplayProcess.SCRATCH, scratch.toString());
        new ReplayProcess(fixture.controller(), fixture.installation(), environment).run("test");
    }

    EtcdRestore await(EtcdRestore restore, Predicate<EtcdRestoreStatus> condition) {
        Supplier<EtcdRestore> live = fixture.admin().resource(restore)::get;
        Await.pollSlowly(
                "the restore to proceed",
                TIMEOUT,
                () -> Optional.ofNullable(live.get().getStatus())
                        .filter(condition)
                        .isPresent(),
                () -> "; last seen: " + live.get().getStatus());
        return live.get();
    }

    /** Stops the controller. */
    @Override
    public void close() {
        stop.run();
        stop = () -> {};
    }
}
