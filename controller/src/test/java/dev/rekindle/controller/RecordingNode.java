package dev.rekindle.controller;

import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.backup.recorder.ContinuousBackup;
import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Records an etcd into a node's directory, in place of {@code keep}. */
final class RecordingNode implements ContinuousBackup.Listener, AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final AgentFiles files;
    private final EtcdProcess etcd;
    private final ChangeLog log;
    private final ContinuousBackup backup;
    private volatile boolean isWatching;

    RecordingNode(AgentFiles files, EtcdProcess etcd) throws IOException {
        this.files = files;
        this.etcd = etcd;
        this.log = new ChangeLog(FileStore.open(files.directory()), ObjectPrefix.ROOT);
        var access = new ContinuousBackup.Access(
                List.of(Endpoint.parse(etcd.clientUrl(), Endpoint.Scheme.HTTP)), ConnectionOptions.DEFAULTS, () -> {});
        this.backup = ContinuousBackup.start(
                new ContinuousBackup.Config(
                        log,
                        ObjectEncoding.PLAIN,
                        Optional.empty(),
                        () -> access,
                        Duration.ofHours(3),
                        0,
                        RecorderOptions.DEFAULTS),
                this);
    }

    /** Writes a value, and waits until it is in the log. */
    long write(String value) {
        Await.until("the watch", SOON, () -> isWatching);
        long revision = etcd.api().put("key", value);
        Instant written = Instant.now();
        Await.until(
                "the segment",
                SOON,
                () -> backup.status().safeUntil().filter(written::isBefore).isPresent());
        return revision;
    }

    void report() throws IOException {
        backup.backupCompleted();
        Await.until("the base", SOON, () -> backup.status().recording());
        files.write(KeepReport.NONE.withContinuous(Optional.of(backup.status())));
    }

    /** Waits until the bucket has every segment, and returns their bytes as text. */
    List<String> awaitCopies(S3Bucket bucket) throws IOException {
        S3Requests s3 = bucket.server().requests();
        List<String> keys = log.list().stream()
                .map(segment ->
                        "production/control_plane/m1/" + segment.object().key())
                .toList();
        Await.pollSlowly("the copies", SOON, () -> s3.keys(bucket.name()).containsAll(keys));
        return keys.stream()
                .map(key -> new String(s3.get(bucket.name(), key), StandardCharsets.ISO_8859_1))
                .toList();
    }

    @Override
    public void baseNeeded(String why) {
        isWatching = true;
    }

    @Override
    public void event(String message) {}

    @Override
    public void close() {
        backup.close();
        log.store().close();
    }
}
