package dev.rekindle.cli.snapshot;

import dev.rekindle.localize.failure.Reason;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The manifest to check a snapshot against: the one specified, or else the one next to the file.
 *
 * @param found whether it was found next to the file, so the user may not know of it
 */
record LocalManifest(Path path, Manifest manifest, boolean found) {
    /** The reasons with which a valid snapshot is refused because of its manifest. */
    private static final Set<String> MISMATCHES = Stream.of(
                    Reason.SIZE_MISMATCH,
                    Reason.DIGEST_MISMATCH,
                    Reason.REVISION_MISMATCH,
                    Reason.HASH_KV_MISMATCH,
                    Reason.FOREIGN_CLUSTER)
            .map(Reason::toString)
            .collect(Collectors.toSet());

    /** Suffixes that are removed from a backup's name to get its manifest's name. */
    private static final List<String> SUFFIXES = List.of(".gz", ".db");

    private static final String MANIFEST = ".manifest.json";

    /** Reads the manifest, if any. Tries the names that {@code snapshot save} and {@code backup} use. */
    static Optional<LocalManifest> of(Path snapshot, @Nullable Path named) throws IOException, CommandFailedException {
        if (named != null) {
            return named(named);
        }
        for (Path beside : beside(snapshot)) {
            // A link whose target cannot be reached is a manifest that cannot be read, not a missing one.
            if (Files.isRegularFile(beside) || Files.isSymbolicLink(beside)) {
                try {
                    return Optional.of(new LocalManifest(beside, ManifestJson.read(beside), true));
                } catch (IOException e) {
                    ErrorReport error = e instanceof ManifestException
                            ? ErrorReports.of(e)
                            : ErrorReports.ofFile(beside.toString(), e);
                    throw error.during("the manifest next to the snapshot")
                            .withNext(error.next() + (error.next().isEmpty() ? "" : ", or ") + "move " + beside
                                    + " away to go on without it")
                            .asException();
                }
            }
        }
        return Optional.empty();
    }

    /** Reads the specified manifest, if any. */
    static Optional<LocalManifest> named(@Nullable Path named) throws IOException {
        return named == null
                ? Optional.empty()
                : Optional.of(new LocalManifest(named, ManifestJson.read(named), false));
    }

    /** Returns the label in the manifest next to a snapshot, if that can be read and describes it. */
    static Optional<Salvaged> salvageOf(Path snapshot, SnapshotReport report) {
        try {
            return of(snapshot, null)
                    .map(LocalManifest::manifest)
                    .filter(manifest -> manifest.plain().sha256().equals(report.sha256()))
                    .flatMap(Manifest::salvage);
        } catch (IOException | CommandFailedException _) {
            return Optional.empty(); // the caller needs no manifest, so a broken one must not stop it
        }
    }

    /** Names this manifest in a mismatch, if the user did not specify it. Returns other failures unchanged. */
    CommandFailedException explain(CommandFailedException failure) {
        return found && MISMATCHES.contains(failure.error().reason())
                ? failure.error()
                        .withNext(
                                "it was compared with " + path
                                        + ", which was found next to it; if that is the manifest of an"
                                        + " earlier snapshot with this name, move it away; otherwise use another copy of the snapshot")
                        .asException()
                : failure;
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
