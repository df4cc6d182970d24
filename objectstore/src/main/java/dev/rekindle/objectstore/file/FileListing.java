package dev.rekindle.objectstore.file;

import dev.rekindle.objectstore.KeySyntax;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPage;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.PageToken;
import dev.rekindle.objectstore.StoredObject;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Lists one page of a directory tree in byte order of keys, like a bucket. Skips reserved names and follows no link. */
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
    private final List<String> links = new ArrayList<>();

    FileListing(Path root, String after, int pageSize, Describe describe) {
        this.root = root;
        this.after = after;
        this.pageSize = pageSize;
        this.describe = describe;
    }

    ObjectPage page(ObjectPrefix prefix) throws IOException {
        Path directory = root.resolve(prefix.value());
        if (Files.isSymbolicLink(directory)) {
            links.add(prefix.value());
        } else {
            walk(directory, prefix.value());
        }
        if (found.size() <= pageSize) {
            return new ObjectPage(found, unnameable, links, Optional.empty());
        }
        List<StoredObject> page = found.subList(0, pageSize);
        return new ObjectPage(
                page,
                unnameable,
                links,
                Optional.of(new PageToken(page.getLast().key().value())));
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
            if (Files.isSymbolicLink(file)) {
                links.add(key);
            } else if (!name.endsWith("/")) {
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
                if (name.startsWith(FileNames.RESERVED)) {
                    continue;
                }
                names.add(Files.isDirectory(file) ? name + "/" : name);
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (DirectoryIteratorException e) {
            throw FileErrors.explain("list", directory, Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw FileErrors.explain("list", directory, e);
        }
        names.sort(KeySyntax::compareUtf8);
        return names;
    }
}
