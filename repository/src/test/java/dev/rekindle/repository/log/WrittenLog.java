package dev.rekindle.repository.log;

import com.google.protobuf.ByteString;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.file.FileStoreOptions;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;

/** A log in a directory, with made-up times: a segment spans a minute and has a revision every ten seconds. */
final class WrittenLog {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final FileStore store;
    final ChangeLog log;

    WrittenLog(Path directory) throws IOException {
        store = FileStore.open(
                Files.createDirectories(directory),
                new FileStoreOptions(FileStoreOptions.Publication.LINK_ELSE_RENAME, 8),
                InstantSource.system());
        log = new ChangeLog(store, ObjectPrefix.ROOT);
    }

    static Instant at(long second) {
        return START.plusSeconds(second);
    }

    /** Writes a timeline that starts at this second and revision, and returns its files. */
    List<Path> timeline(long second, long revision, int minutes) throws IOException {
        var files = new ArrayList<Path>();
        SegmentId id = SegmentId.first(at(second), Optional.empty());
        Optional<String> previous = Optional.empty();
        for (int minute = 0; minute < minutes; minute++, id = id.next()) {
            long after = revision + 6L * minute;
            Instant start = at(second + 60L * minute);
            List<TimeMark> marks = LongStream.rangeClosed(0, 6)
                    .mapToObj(i -> new TimeMark(start.plusSeconds(10 * i), start.plusSeconds(10 * i), after + i, 1, 0))
                    .toList();
            SegmentFile file = SegmentFile.seal(
                    new SegmentHeader(
                            id,
                            previous,
                            Optional.of("etcd was restored"),
                            "cafe",
                            1,
                            after,
                            after + 6,
                            marks,
                            List.of(),
                            List.of(),
                            List.of("fingerprint")),
                    LongStream.rangeClosed(after + 1, after + 6)
                            .mapToObj(WrittenLog::revision)
                            .toList(),
                    ObjectEncoding.PLAIN,
                    Optional.empty());
            log.append(file);
            previous = Optional.of(file.stored().sha256());
            files.add(Files.setLastModifiedTime(
                    store.path(log.find(id).orElseThrow().object().key()), FileTime.from(start.plusSeconds(60))));
        }
        return files;
    }

    static LoggedRevision revision(long number) {
        return new LoggedRevision(
                number,
                List.of(
                        new Change(false, ByteString.copyFromUtf8("secret " + number)),
                        new Change(true, ByteString.copyFromUtf8("key"))));
    }

    /** Stores a manifest and an object of the size that it names. */
    ObjectKey backup(long second, long revision) throws IOException {
        BackupKeys keys = BackupKeys.named(ObjectPrefix.ROOT, "etcd", at(second));
        Files.setLastModifiedTime(Files.writeString(store.path(keys.object()), "x"), FileTime.from(at(second)));
        Files.setLastModifiedTime(
                Files.write(store.path(keys.manifest()), manifest(keys, at(second), revision)),
                FileTime.from(at(second)));
        return keys.object();
    }

    /** Returns the manifest of a backup of one byte. */
    static byte[] manifest(BackupKeys keys, Instant time, long revision) {
        var none = OptionalLong.empty();
        return ManifestJson.write(new Manifest(
                Manifest.FORMAT,
                new Manifest.StoredBytes(keys.object().value(), "1", 1, "0".repeat(64), Optional.empty()),
                new Manifest.Content(
                        revision,
                        revision,
                        none,
                        none,
                        Optional.empty(),
                        "0",
                        0,
                        none,
                        4096,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        false,
                        0),
                new Manifest.Source("cafe", "1", "m", "e", "3.6.0", 1, "agreed", List.of()),
                Manifest.Subject.NONE,
                new Manifest.Times(time, time, 0),
                new Manifest.Tool("rekindle", "test")));
    }

    LogIndex index() throws IOException {
        return LogIndex.read(log);
    }

    Repository repository() {
        return new Repository(store, ObjectPrefix.ROOT, Optional.empty(), List.of());
    }

    Chosen resolve(RestorePoint point) throws IOException {
        return repository().resolve(new Selector.At(point), Set.of());
    }

    Chosen resolve(long second) throws IOException {
        return resolve(new RestorePoint.AtTime(at(second)));
    }
}
