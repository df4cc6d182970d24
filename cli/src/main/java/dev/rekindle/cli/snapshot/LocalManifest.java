package dev.rekindle.cli.snapshot;

import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.ManifestJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The manifest to check a snapshot against: the one specified, or else the one next to the file. */
record LocalManifest(Path path, Manifest manifest) {
    /** Suffixes that are removed from a backup's name to get its manifest's name. */
    private static final List<String> SUFFIXES = List.of(".gz", ".db");

    private static final String MANIFEST = ".manifest.json";

    /** Reads the manifest, if any. Tries the names that {@code snapshot save} and {@code backup} use. */
    static Optional<LocalManifest> of(Path snapshot, @Nullable Path named) throws IOException {
        if (named != null) {
            return Optional.of(read(named));
        }
        for (Path beside : beside(snapshot)) {
            if (Files.isRegularFile(beside)) {
                return Optional.of(read(beside));
            }
        }
        return Optional.empty();
    }

    /** Reads the specified manifest, if any. */
    static Optional<LocalManifest> named(@Nullable Path named) throws IOException {
        return named == null ? Optional.empty() : Optional.of(read(named));
    }

    private static LocalManifest read(Path path) throws IOException {
        return new LocalManifest(path, ManifestJson.read(path));
    }

    private static List<Path> beside(Path snapshot) {
        String name = String.valueOf(snapshot.getFileName());
        var beside = new ArrayList<>(List.of(snapshot.resolveSibling(name + MANIFEST)));
        for (String suffix : SUFFIXES) {
            if (name.endsWith(suffix)) {
                name = name.substring(0, name.length() - suffix.length());
                beside.add(snapshot.resolveSibling(name + MANIFEST));
            }
        }
        return beside;
    }
}
