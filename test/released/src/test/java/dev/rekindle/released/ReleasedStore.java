package dev.rekindle.released;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.file.FileStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;

/** A copy of a release's store that tests may change. */
record ReleasedStore(Path directory) {
    private static final String MANIFEST = ".manifest.json";

    /**
     * Copies the store. Copying a file changes its object version, so the manifests are updated to the new versions.
     */
    static ReleasedStore copy(Release release, Path to) throws IOException, ObjectStoreException {
        var store = new ReleasedStore(Files.createDirectories(to));
        for (Path file : release.filesOf("store")) {
            store.write(file, Files.readAllBytes(file));
        }
        for (Path file : release.filesOf("store")) {
            if (file.toString().endsWith(MANIFEST)) {
                String manifest = Release.text(file);
                JsonNode object = Release.parse(manifest).path("object");
                String version = store.version(object.path("key").asText());
                store.write(
                        file,
                        manifest.replace(object.path("version").asText(), version)
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
        return store;
    }

    /** Backdates the file, because retention skips recent objects. */
    private void write(Path original, byte[] bytes) throws IOException {
        Path copy = Files.write(directory.resolve(original.getFileName()), bytes);
        Files.setLastModifiedTime(copy, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
    }

    /** Returns the store's URL for the CLI. */
    String url() {
        return directory.toUri().toString();
    }

    /** Returns the plain backup, which all snapshot commands can read. */
    Path plainSnapshot() throws IOException {
        try (var files = Files.newDirectoryStream(directory, "plain*.db")) {
            return files.iterator().next();
        }
    }

    /** Returns an object's version as the current build reports it. */
    String version(String key) throws ObjectStoreException {
        try (var store = FileStore.open(directory)) {
            return store.head(new ObjectKey(key)).orElseThrow().version().value();
        }
    }
}
