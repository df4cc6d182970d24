package dev.rekindle.backup.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.file.FileStoreOptions;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.ForwardingStore;
import dev.rekindle.repository.UnansweredUpload;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.Segment;
import dev.rekindle.repository.log.SegmentReader;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A recorder with short intervals, its host, and a store in a directory that can fail. */
final class RecordedEtcd implements ContinuousBackup.Listener, AutoCloseable {
    private static final AtomicInteger NAMES = new AtomicInteger();

    final List<String> events = new CopyOnWriteArrayList<>();
    final AtomicInteger bases = new AtomicInteger();
    final AtomicInteger listings = new AtomicInteger();
    final AtomicInteger refused = new AtomicInteger();
    volatile Optional<LogStatus> statusAtStop = Optional.empty();
    volatile boolean storeDown;
    volatile boolean losesAnswers;
    volatile CompletableFuture<Boolean> storeAnswers = CompletableFuture.completedFuture(true);
    volatile OptionalLong free = OptionalLong.empty();
    volatile Duration clockOffset = Duration.ZERO;
    volatile ConnectionOptions connection = ConnectionOptions.DEFAULTS;
    ObjectEncoding encoding = ObjectEncoding.PLAIN;
    List<PrivateKeys> keys = List.of();
    RecorderOptions options = RecorderOptions.DEFAULTS
            .withMarkInterval(Duration.ofMillis(100))
            .withSealInterval(Duration.ofMillis(200))
            .withRetryInterval(Duration.ofMillis(50))
            .withCallTimeout(Duration.ofSeconds(20))
            .withClock(() -> Instant.now().plus(clockOffset));

    private final Path directory;
    private final FileStore files;
    private final List<Endpoint> endpoints;
    private final AtomicReference<Optional<ContinuousBackup>> running = new AtomicReference<>(Optional.empty());

    RecordedEtcd(Path directory, String... urls) throws IOException {
        this.directory = directory;
        files = FileStore.open(
                Files.createDirectories(directory.resolve("store")),
                new FileStoreOptions(FileStoreOptions.Publication.LINK_ELSE_RENAME, 1000),
                InstantSource.system());
        endpoints = Stream.of(urls)
                .map(url -> Endpoint.parse(url, Endpoint.Scheme.HTTP))
                .toList();
    }

    synchronized void launch() {
        running.set(Optional.of(ContinuousBackup.start(
                new ContinuousBackup.Config(
                        new ChangeLog(new FailingStore(), ObjectPrefix.ROOT),
                        encoding,
                        Optional.empty(),
                        () -> new ContinuousBackup.Access(endpoints, connection, () -> {}),
                        Duration.ofHours(1),
                        1000,
                        options),
                this)));
    }

    void start() {
        launch();
        awaitStored();
    }

    Path path(ObjectKey key) throws IOException {
        return files.path(key);
    }

    ChangeLog log() {
        return new ChangeLog(files, ObjectPrefix.ROOT, Optional.empty(), keys);
    }

    LogStatus status() {
        return running.get().orElseThrow().status();
    }

    void await(String what, Predicate<LogStatus> condition) {
        Await.until(what, Duration.ofMinutes(2), () -> condition.test(status()), () -> status() + " " + events);
    }

    /** Waits until all that etcd has committed can be restored. */
    void awaitStored() {
        Instant now = options.clock().instant();
        await(
                "stored changes",
                status -> status.recording()
                        && status.safeUntil().filter(now::isBefore).isPresent());
    }

    void awaitProblem(String text) {
        await(text, status -> !status.recording() && status.problem().orElse("").contains(text));
    }

    void awaitGap(String cause) {
        await("a gap", status -> !status.window().gaps().isEmpty() && status.recording());
        awaitStored();
        assertThat(status().window().gaps().getFirst().cause()).contains(cause);
    }

    List<Segment> segments() throws IOException {
        var all = new ArrayList<Segment>();
        try (SegmentReader reader = log().read(log().list())) {
            while (reader.hasNext()) {
                all.add(reader.next());
            }
        }
        return all;
    }

    /** Builds the end of the log, and compares it with etcd's own hash. */
    void assertRestores(EtcdProcess etcd) throws IOException {
        awaitStored();
        ReplayResult result = build();
        assertThat(result.revision()).isEqualTo(etcd.api().revision());
        // Hashes are comparable only at the same compaction.
        long compaction = result.report().hashKv().orElseThrow().compactRevision();
        if (compaction > Math.max(0, etcd.hashKv(0).compactRevision())) {
            etcd.api().compact(compaction);
        }
        assertThat(result.report().hashKv().orElseThrow().hash())
                .isEqualTo(etcd.hashKv(0).hash());
    }

    ReplayResult build() throws IOException {
        ChangeLog log = log();
        var repository = new Repository(log.store(), log.directory(), log.verifier(), log.keys());
        // The timeline is named, because some tests take etcd back to an earlier revision.
        RestoreWindow.Range last =
                repository.index(log.directory()).window().last().orElseThrow();
        var end = new RestorePoint.AtRevision(last.lastRevision(), Optional.of(last.timeline()));
        return SnapshotBuilder.build(
                log,
                repository.resolve(new Selector.At(end), Set.of()).replay().orElseThrow(),
                directory,
                directory.resolve("built" + NAMES.incrementAndGet()));
    }

    @Override
    public synchronized void baseNeeded(String why) {
        bases.incrementAndGet();
        try {
            new BackupPipeline(files, BackupListener.SILENT, options.clock())
                    .run(new BackupRequest(
                            endpoints,
                            connection,
                            BackupKeys.named(
                                    ObjectPrefix.ROOT,
                                    "etcd" + NAMES.incrementAndGet(),
                                    options.clock().instant()),
                            BackupOptions.DEFAULTS,
                            Manifest.Subject.NONE,
                            new Manifest.Tool("rekindle", "test")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        running.get().ifPresent(ContinuousBackup::backupCompleted);
    }

    @Override
    public void event(String message) {
        events.add(message);
    }

    void stop() {
        running.getAndSet(Optional.empty()).ifPresent(backup -> {
            backup.close();
            statusAtStop = Optional.of(backup.status());
        });
    }

    @Override
    public void close() {
        stop();
        files.close();
    }

    private final class FailingStore extends ForwardingStore {
        FailingStore() {
            super(files);
        }

        @Override
        public OptionalLong freeBytes(ObjectPrefix prefix) {
            return free;
        }

        @Override
        public ObjectPage list(ObjectPrefix prefix) throws ObjectStoreException {
            listings.incrementAndGet();
            return super.list(prefix);
        }

        @Override
        public Upload create(ObjectKey key, Metadata metadata, long size) throws ObjectStoreException {
            storeAnswers.join();
            if (storeDown) {
                throw new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "the store is down");
            }
            Upload upload = super.create(key, metadata, size);
            return !losesAnswers
                    ? upload
                    : new UnansweredUpload(upload, () -> {
                        refused.incrementAndGet();
                        return new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "timed out");
                    });
        }
    }
}
