package dev.rekindle.drill;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Caller;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.Place;
import dev.rekindle.source.Source;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The drill's directory in the user's store. Its name is unique, and restores never treat its contents as backups. The
 * drill writes and deletes only inside it.
 */
final class DrillDirectory implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;

    private final StoreUrl url;
    private final Caller caller;
    private final ObjectPrefix prefix;
    private final TrackingStore store;

    private DrillDirectory(StoreUrl url, Caller caller, ObjectPrefix prefix, TrackingStore store) {
        this.url = url;
        this.caller = caller;
        this.prefix = prefix;
        this.store = store;
    }

    /** Opens the store without writing to it. */
    static DrillDirectory open(StoreUrl url, Instant now, Caller caller) throws CommandFailedException, IOException {
        String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        return new DrillDirectory(
                url, caller, BackupKeys.drill(now, id), new TrackingStore(Stores.openDirectory(url, caller)));
    }

    /** Returns the store. Objects written through it are deleted on cleanup. */
    TrackingStore store() {
        return store;
    }

    ObjectPrefix prefix() {
        return prefix;
    }

    String location() {
        return store.location() + prefix;
    }

    /** Checks that the store supports backups and allows the deletions needed for cleanup. */
    StoreProbe probe() throws CommandFailedException, IOException {
        if (url.locks()) {
            throw ErrorReport.usage(
                            url + ": the lock parameter would prevent the drill from deleting its objects",
                            "remove the lock parameter from the URL")
                    .asException();
        }
        // List first, so that connection and credential errors are not reported as an unsuitable store.
        store.list(prefix);
        StoreProbe probe = store.probe(prefix);
        for (StoreProbe.Finding finding : probe.findings()) {
            boolean cannotDelete =
                    finding.check() == StoreProbe.Check.DELETE && finding.verdict() != StoreProbe.Verdict.GOOD;
            if (cannotDelete || finding.verdict() == StoreProbe.Verdict.BAD) {
                throw new ErrorReport(
                                ExitCode.TARGET,
                                "StoreUnfit",
                                store.location() + " is not suitable for a drill: " + finding.detail(),
                                "",
                                "",
                                "run rekindle probe for details; the store must allow deleting objects")
                        .asException();
            }
        }
        return probe;
    }

    /** Opens a backup or a directory by its key, as {@code restore} does. The caller closes it. */
    Source source(String key) {
        return new Source(Place.of(url.resolve(key), KeyFiles.NONE), caller);
    }

    /** Finds the backup with a key, or the newest one in a directory. */
    RestoreInput find(String key) throws CommandFailedException, IOException {
        try (Source source = source(key)) {
            return RestoreInput.of(source.select(Selector.LATEST, Set.of()));
        }
    }

    /** Uploads bytes to an unused key. */
    StoredObject put(ObjectKey key, byte[] bytes) throws IOException {
        try (Upload upload = store.create(key, Metadata.NONE, bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes));
            return upload.complete();
        }
    }

    /** Uploads a file to an unused key. */
    StoredObject put(ObjectKey key, Path file) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (ReadableByteChannel bytes = Channels.newChannel(Files.newInputStream(file));
                Upload upload = store.create(key, Metadata.NONE, Files.size(file))) {
            while (bytes.read(buffer) >= 0) {
                upload.write(buffer.flip());
                buffer.clear();
            }
            return upload.complete();
        }
    }

    /**
     * Deletes the drill's objects and checks that the directory is empty. Sends no request if nothing was written.
     *
     * @throws CommandFailedException if a deletion fails or the directory contains other objects
     * @throws IOException if the store cannot be listed
     */
    List<Fact> clear() throws CommandFailedException, IOException {
        if (store.writtenCount() > 0 || !store.outstanding().isEmpty()) {
            remove();
            requireEmpty();
        }
        removeDirectories();
        return List.of(
                new Fact("put and removed", ReportNumbers.count(store.writtenCount())),
                new Fact("left below " + prefix, "nothing"));
    }

    private void remove() throws CommandFailedException, IOException {
        try {
            store.remove(prefix);
        } catch (ObjectStoreException e) {
            if (e.kind() == ObjectStoreException.Kind.INTERRUPTED) {
                throw e;
            }
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            "DrillLeftSomething",
                            describeLeftovers() + ": " + e.getMessage(),
                            "",
                            "",
                            "delete them manually; they are never treated as backups")
                    .asException();
        }
    }

    private void requireEmpty() throws CommandFailedException, IOException {
        List<StoredObject> found = store.list(prefix).objects();
        if (!found.isEmpty()) {
            throw new ErrorReport(
                            ExitCode.ENVIRONMENT,
                            "DrillFoundSomething",
                            "the directory " + location() + " contains objects that the drill did not write, such as "
                                    + found.getFirst().key() + "; they were not changed",
                            "",
                            "",
                            "find out who wrote them")
                    .asException();
        }
    }

    private String describeLeftovers() {
        List<ObjectKey> keys = store.outstanding();
        return keys.size() + " objects of the drill could not be removed from " + store.location() + ": "
                + String.join(", ", keys.stream().map(ObjectKey::value).toList());
    }

    /** Deletes the empty directories that a file store leaves behind. */
    private void removeDirectories() throws IOException {
        if (url.scheme() != StoreUrl.Scheme.FILE) {
            return;
        }
        Path root = Path.of(url.resolve(prefix.value()).path());
        if (Files.notExists(root)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(root)) {
            List<Path> directories = tree.filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .sorted(Comparator.reverseOrder())
                    .toList();
            for (Path directory : directories) {
                Files.delete(directory);
            }
        } catch (DirectoryNotEmptyException _) {
            // It contains someone else's file, or a partial upload that the next drill or backup deletes.
            return;
        }
    }

    /** Deletes and reports any remaining objects, even if the thread is interrupted, and closes the store. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        int count = store.outstanding().size();
        try {
            if (count > 0) {
                clear();
                caller.note("removed " + count + " objects that the drill had written to " + location());
            } else {
                removeDirectories();
            }
        } catch (CommandFailedException e) {
            caller.note(e.error().toText().strip());
        } catch (IOException e) {
            caller.note("error: " + describeLeftovers() + ": " + e.getMessage());
        } finally {
            store.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
