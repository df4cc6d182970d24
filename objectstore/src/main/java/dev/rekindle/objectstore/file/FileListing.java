package dev.rekindle.objectstore.file;

import dev.rekindle.objectstore.KeySyntax;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists one page of a directory tree in byte order of keys, like a bucket. Skips symbolic links and reserved names. */
final class FileListing {
    /** mkfs creates it in the root of ext file systems; only root can read it. */
    private static final String LOST_AND_FOUND = "lost+found/";

    /** Describes a file; empty if it was deleted or is not a regular file. */
    interface Describe {
        Optional<StoredObject> describe(ObjectKey key, Path file) throws IOException;
    }

    private final Path root;
    private final String after;
    private final int pageSize;
    private final Describe describe;
    private final List<StoredObject> found = new ArrayList<>();
    private final List<String> unnameable = new ArrayList<>();

    FileListing(Path root, String after, int pageSize, Describe describe) {
        this.root = root;
        this.after = after;
        this.pageSize = pageSize;
        this.describe = describe;
    }

    ObjectPage page(ObjectPrefix prefix) throws IOException {
        Path directory = root.resolve(prefix.value());
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            walk(directory, prefix.value());
        }
        if (found.size() <= pageSize) {
            return new ObjectPage(found, unnameable, Optional.empty());
        }
        List<StoredObject> page = found.subList(0, pageSize);
        return new ObjectPage(
                page, unnameable, Optional.of(new PageToken(page.getLast().key().value())));
    }

    /** Collects one extra object to detect whether another page follows. */
    private void walk(Path directory, String prefix) throws IOException {
        for (String name : children(directory)) {
            if (found.size() > pageSize) {
                return;
            }
            String key = prefix + name;
            if (key.equals(LOST_AND_FOUND)) {
                continue;
            }
            Path file = directory.resolve(name);
            if (!name.endsWith("/")) {
                add(key, file);
            } else if (after.startsWith(key) || KeySyntax.compareUtf8(key, after) > 0) {
                walk(file, key);
            }
        }
    }

    private void add(String value, Path file) throws IOException {
        if (KeySyntax.compareUtf8(value, after) <= 0) {
            return;
        }
        Optional<ObjectKey> key = KeySyntax.parseListed(value, unnameable);
        if (key.isPresent()) {
            describe.describe(key.get(), file).ifPresent(found::add);
        }
    }

    /** Returns names in key order. Directories include their slash, because {@code a.db} sorts before {@code a/x}. */
    private static List<String> children(Path directory) throws IOException {
        var names = new ArrayList<String>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                if (name.startsWith(FileNames.RESERVED) || Files.isSymbolicLink(file)) {
                    continue;
                }
                names.add(Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) ? name + "/" : name);
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        }
        names.sort(KeySyntax::compareUtf8);
        return names;
    }
}
