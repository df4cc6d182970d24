package dev.rekindle.released;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.file.FileStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** A copy of a release's store that tests may change. */
record ReleasedStore(Path directory) {
    private static final String MANIFEST = ".manifest.json";

    /**
     * Copies the store. Copying a file changes its object version, so the manifests are updated to the new versions.
     */
    static ReleasedStore copy(Release release, Path to) throws IOException, ObjectStoreException {
        return copy(release, "store", to);
    }

    static ReleasedStore copy(Release release, String name, Path to) throws IOException, ObjectStoreException {
        ReleasedStore store = copyUnchanged(release.file(name), to);
        for (Path file : release.filesOf(name)) {
            if (file.toString().endsWith(MANIFEST)) {
                String manifest = Release.text(file);
                JsonNode object = Release.parse(manifest).path("object");
                String version = store.version(object.path("key").asText());
                store.write(
                        release.file(name).relativize(file),
                        manifest.replace(object.path("version").asText(), version)
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
        return store;
    }

    /** Copies a recorded directory byte for byte, so that its signatures stay valid. */
    static ReleasedStore copyUnchanged(Path recorded, Path to) throws IOException {
        var store = new ReleasedStore(to);
        try (Stream<Path> files = Files.walk(recorded)) {
            for (Path file : files.toList()) {
                if (Files.isDirectory(file)) {
                    Files.createDirectories(to.resolve(recorded.relativize(file)));
                } else {
                    store.write(recorded.relativize(file), Files.readAllBytes(file));
                }
            }
        }
        return store;
    }

    /** Backdates the file, because retention skips recent objects. */
    private void write(Path name, byte[] bytes) throws IOException {
        Path copy = Files.write(directory.resolve(name), bytes);
        Files.setLastModifiedTime(copy, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
    }

    /** Returns the store's URL for the CLI. */
    String url() {
        return directory.toUri().toString();
    }

    /** Returns the plain backup, which all snapshot commands can read. */
    Path plainSnapshot() throws IOException {
        return find("plain*.db");
    }

    /** Returns a file whose key matches a glob. */
    Path find(String glob) throws IOException {
        PathMatcher matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> matcher.matches(directory.relativize(file)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(directory + " has no " + glob));
        }
    }

    /** Returns an object's version as the current build reports it. */
    String version(String key) throws ObjectStoreException {
        try (var store = FileStore.open(directory)) {
            return store.head(new ObjectKey(key)).orElseThrow().version().value();
        }
    }
}
