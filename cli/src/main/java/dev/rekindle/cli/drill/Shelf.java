package dev.rekindle.cli.drill;

import dev.rekindle.backup.BackupKeys;
import dev.rekindle.cli.console.Console;
import dev.rekindle.cli.failure.CommandFailedException;
import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.cli.snapshot.RestoreSource;
import dev.rekindle.cli.store.Backups;
import dev.rekindle.cli.store.Place;
import dev.rekindle.cli.store.TicketSource;
import dev.rekindle.localize.failure.ExitCode;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.url.StoreUrl;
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
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The drill's directory in the user's store. Its name is unique, and restores never treat its contents as backups. The
 * drill writes and deletes only inside it.
 */
final class Shelf implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;

    private final StoreUrl place;
    private final Console console;
    private final ObjectPrefix own;
    private final Ledger store;

    private Shelf(StoreUrl place, Console console, ObjectPrefix own, Ledger store) {
        this.place = place;
        this.console = console;
        this.own = own;
        this.store = store;
    }

    /** Opens the store without writing to it. */
    static Shelf open(StoreUrl place, Instant now, Console console) throws CommandFailedException, IOException {
        String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        return new Shelf(place, console, BackupKeys.drill(now, id), new Ledger(Place.directory(place, console)));
    }

    /** Returns the store. Objects written through it are deleted on cleanup. */
    Ledger store() {
        return store;
    }

    ObjectPrefix own() {
        return own;
    }

    String location() {
        return store.location() + own;
    }

    /** Checks that the store supports backups and allows the deletions needed for cleanup. */
    StoreProbe probe() throws CommandFailedException, IOException {
        if (place.locks()) {
            throw Complaint.usage(
                            place + ": the lock parameter would prevent the drill from deleting its objects",
                            "remove the lock parameter from the URL")
                    .asException();
        }
        // List first, so that connection and credential errors are not reported as an unsuitable store.
        store.list(own);
        StoreProbe probe = store.probe(own);
        for (StoreProbe.Finding finding : probe.findings()) {
            boolean leaves = finding.check() == StoreProbe.Check.DELETE && finding.verdict() != StoreProbe.Verdict.GOOD;
            if (leaves || finding.verdict() == StoreProbe.Verdict.BAD) {
                throw new Complaint(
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

    /** Finds the newest backup, as {@code restore --latest} does. The caller closes it. */
    Backups.Found newest() throws CommandFailedException, IOException {
        return Backups.find(place.below(own.value()), Optional.empty(), console);
    }

    /** Finds a backup by key, as {@code restore --from} does. */
    Restorable named(ObjectKey key) throws CommandFailedException, IOException {
        return restorable(Backups.find(place.below(key.value()), Optional.empty(), console));
    }

    /** Creates the restore input for a backup and closes {@code found}. */
    Restorable restorable(Backups.Found found) throws CommandFailedException, IOException {
        try (found) {
            return new Restorable(
                    TicketSource.of(found, place, Optional.empty(), console),
                    RestoreSource.expectations(found.manifest()));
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
        if (store.put() > 0 || !store.outstanding().isEmpty()) {
            remove();
            requireEmpty();
        }
        removeDirectories();
        return List.of(
                new Fact("put and removed", Figures.count(store.put())), new Fact("left below " + own, "nothing"));
    }

    private void remove() throws CommandFailedException, IOException {
        try {
            store.remove(own);
        } catch (ObjectStoreException e) {
            if (e.kind() == ObjectStoreException.Kind.INTERRUPTED) {
                throw e;
            }
            throw new Complaint(
                            ExitCode.ENVIRONMENT,
                            "DrillLeftSomething",
                            left() + ": " + e.getMessage(),
                            "",
                            "",
                            "delete them manually; they are never treated as backups")
                    .asException();
        }
    }

    private void requireEmpty() throws CommandFailedException, IOException {
        List<StoredObject> found = store.list(own).objects();
        if (!found.isEmpty()) {
            throw new Complaint(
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

    private String left() {
        List<ObjectKey> keys = store.outstanding();
        return keys.size() + " objects of the drill could not be removed from " + store.location() + ": "
                + String.join(", ", keys.stream().map(ObjectKey::value).toList());
    }

    /** Deletes the empty directories that a file store leaves behind. */
    private void removeDirectories() throws IOException {
        if (place.scheme() != StoreUrl.Scheme.FILE) {
            return;
        }
        Path root = Path.of(place.below(own.value()).path());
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
                console.note("removed " + count + " objects that the drill had written to " + location());
            } else {
                removeDirectories();
            }
        } catch (CommandFailedException e) {
            console.note(e.complaint().toText().strip());
        } catch (IOException e) {
            console.note("error: " + left() + ": " + e.getMessage());
        } finally {
            store.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
