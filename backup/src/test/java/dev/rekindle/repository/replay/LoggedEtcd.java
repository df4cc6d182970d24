package dev.rekindle.repository.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.bbolt.Cursor;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.file.FileStoreOptions;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.Revision;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.BboltCli;
import dev.rekindle.testing.Bytes;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.TxnOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A real etcd with backups, and a log of its own rows whose segments and checkpoints a test decides. */
final class LoggedEtcd implements AutoCloseable {
    final EtcdProcess etcd;
    final EtcdApi api;
    final FileStore store;
    final ChangeLog log;
    ObjectEncoding encoding;

    /** For the next segment. */
    final List<HashKv> checkpoints = new ArrayList<>();

    final List<SegmentHeader.LeaseTime> leases = new ArrayList<>();
    Duration clockOffset = Duration.ZERO;

    private final Path directory;
    private SegmentId id = SegmentId.first(Instant.now(), Optional.empty());
    private Optional<String> previous = Optional.empty();
    private TimeMark mark;
    private int files;

    /** Starts a log at etcd's current revision. The caller stops etcd. */
    LoggedEtcd(EtcdProcess etcd, Path directory) throws IOException {
        this.etcd = etcd;
        this.api = etcd.api();
        this.directory = directory;
        store = FileStore.open(
                Files.createDirectories(directory.resolve("store")), FileStoreOptions.DEFAULTS, InstantSource.system());
        PrivateKeys key = PrivateKeys.generate();
        encoding = new ObjectEncoding(
                Compression.GZIP,
                Optional.of(new Recipients(
                        List.of(key.publicKey(), PrivateKeys.generate().publicKey()))));
        log = new ChangeLog(store, ObjectPrefix.ROOT, Optional.empty(), List.of(key));
        mark = now();
    }

    List<Endpoint> endpoints() {
        return List.of(Endpoint.ofUrl(etcd.clientUrl()).orElseThrow());
    }

    /** Takes a full backup and returns its revision. */
    long backUp() throws IOException {
        return new BackupPipeline(store, _ -> {}, InstantSource.system())
                .run(new BackupRequest(
                        endpoints(),
                        ConnectionOptions.DEFAULTS,
                        BackupKeys.ofObject(new ObjectKey("base-" + files++ + ".db" + encoding.suffix())),
                        BackupOptions.DEFAULTS.withEncoding(encoding),
                        Manifest.Subject.NONE,
                        new Manifest.Tool("rekindle", "test")))
                .report()
                .bootRevision();
    }

    long checkpoint() {
        long revision = api.revision();
        KvHash hash = etcd.hashKv(0);
        checkpoints.add(new HashKv(hash.hash(), revision, hash.compactRevision()));
        return revision;
    }

    Path newPath() {
        return directory.resolve("file-" + files++);
    }

    Path snapshot() {
        Path file = newPath();
        etcd.etcdctl().snapshotSave(file);
        return file;
    }

    List<LoggedRevision> revisionsAfter(long after) throws IOException {
        var changes = new TreeMap<Long, List<Change>>();
        try (SnapshotFile file = SnapshotFile.open(snapshot())) {
            Cursor cursor = BaseSnapshot.of(file).rows().cursor();
            for (boolean more = cursor.seek(new Revision(after + 1, 0).encode()); more; more = cursor.next()) {
                StoredRow row = StoredRow.at(cursor);
                changes.computeIfAbsent(row.revision(), _ -> new ArrayList<>())
                        .add(new Change(
                                row.isDeletion(),
                                ByteString.copyFrom(row.value().asByteBuffer())));
            }
        }
        return changes.entrySet().stream()
                .map(each -> new LoggedRevision(each.getKey(), each.getValue()))
                .toList();
    }

    Path seal() throws IOException {
        return seal(UnaryOperator.identity());
    }

    /** Stores the new revisions after an edit, and returns the segment's file. */
    Path seal(UnaryOperator<List<Change>> edit) throws IOException {
        TimeMark end = now();
        SegmentFile file = SegmentFile.seal(
                new SegmentHeader(
                        id,
                        previous,
                        Optional.empty(),
                        Long.toHexString(api.maintenance().status().clusterId()),
                        1,
                        mark.revision(),
                        end.revision(),
                        List.of(mark, end),
                        checkpoints,
                        leases,
                        List.of()),
                revisionsAfter(mark.revision()).stream()
                        .map(each -> new LoggedRevision(each.number(), edit.apply(each.changes())))
                        .toList(),
                encoding,
                Optional.empty());
        log.append(file);
        Path path = store.path(log.find(id).orElseThrow().object().key());
        id = id.next();
        previous = Optional.of(file.stored().sha256());
        mark = end;
        checkpoints.clear();
        leases.clear();
        return path;
    }

    private TimeMark now() {
        Instant time = Instant.now().plus(clockOffset);
        return new TimeMark(time, time, api.revision(), 0, 0);
    }

    ReplayPlan plan(long revision) throws IOException {
        return new Repository(log.store(), log.directory(), log.verifier(), log.keys())
                .resolve(new Selector.At(new RestorePoint.AtRevision(revision, Optional.empty())), Set.of())
                .replay()
                .orElseThrow();
    }

    Path built() {
        return directory.resolve("out/built.db");
    }

    ReplayResult build(long revision) throws IOException {
        return build(plan(revision));
    }

    /** Writes {@link #built}, and checks that no other file stays. */
    ReplayResult build(ReplayPlan plan) throws IOException {
        Path out = Files.createDirectories(directory.resolve("out"));
        Files.deleteIfExists(built());
        try {
            ReplayResult result = SnapshotBuilder.build(log, plan, out, built());
            assertThat(out.toFile().list()).containsExactly("built.db");
            return result;
        } catch (IOException e) {
            assertThat(out).isEmptyDirectory();
            throw e;
        }
    }

    /** Restores a snapshot with etcd's own tool, and checks that it has these keys, also after each is written once more. */
    void boot(Path file, long revision, List<EtcdKeyValue> expected, Consumer<EtcdProcess> more, String... flags) {
        BboltCli.check(file);
        Path data = newPath();
        try (ClusterPlan plan = ClusterPlan.loopback(1)) {
            MemberPlan member = plan.members().getFirst();
            Etcdutl.of(etcd.version()).snapshotRestore(file, data, plan, member).orFail();
            try (EtcdProcess restored = EtcdProcess.of(etcd.version())
                    .plan(member)
                    .dataDir(data)
                    .flags(flags)
                    .start()) {
                assertThat(restored.api().revision()).isEqualTo(revision);
                assertThat(restored.api().list("")).isEqualTo(expected);
                more.accept(restored);
                List<EtcdKeyValue> written = writeAgain(restored.api(), expected);
                assertThat(restored.api().list("")).isEqualTo(written);
            }
        }
    }

    /** Writes every key, and returns what etcd must have then. */
    static List<EtcdKeyValue> writeAgain(EtcdApi api, List<EtcdKeyValue> keys) {
        var written = new ArrayList<EtcdKeyValue>();
        Bytes value = Bytes.of("again");
        for (int i = 0; i < keys.size(); i += EtcdApi.MAX_TXN_OPERATIONS) {
            List<EtcdKeyValue> some = keys.subList(i, Math.min(keys.size(), i + EtcdApi.MAX_TXN_OPERATIONS));
            long revision = api.txn(some.stream()
                    .<TxnOperation>map(old -> new TxnOperation.Put(old.key(), value, old.lease()))
                    .toList());
            some.forEach(old -> written.add(new EtcdKeyValue(
                    old.key(), old.createRevision(), revision, old.version() + 1, value, old.lease())));
        }
        return written;
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
