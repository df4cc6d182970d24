package dev.rekindle.cli.keep;

import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.cli.store.BackupJob;
import dev.rekindle.cli.store.BackupOptionsMixin;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.timetable.Timetable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the flags of {@code keep} ask for. An agent's schedule replaces the timetable, the retention and the window. */
record KeepTask(
        BackupJob job,
        BackupOptionsMixin backupOptions,
        Timetable timetable,
        FreeSpaceCheck freeSpace,
        RetentionPolicy retention,
        Optional<MetricsFile> metrics,
        Optional<AgentFiles> agent,
        boolean continuous,
        Optional<Duration> window,
        List<Path> verifyKeys) {
    /** Returns empty unless the backups are signed. It reads the keys anew, as each backup does. */
    Optional<ManifestVerifier> verifier() throws IOException {
        Optional<ManifestSigner> signer = backupOptions.signer();
        return signer.isEmpty()
                ? Optional.empty()
                : Optional.of(ManifestVerifier.of(
                        verifyKeys, List.of(signer.get().publicKeyPem()), ManifestVerifier.Demand.REQUIRED));
    }

    /** Returns a value that changes with the content of any key file. */
    List<String> keyDigests() throws IOException {
        var digests = new ArrayList<String>();
        for (Path file : Stream.concat(backupOptions.keyFiles().stream(), verifyKeys.stream())
                .toList()) {
            digests.add(Files.isRegularFile(file) ? Sha256.hexOf(Files.readAllBytes(file)) : "");
        }
        return digests;
    }

    KeepSource source() {
        return new KeepSource(job.endpoints(), job.connection());
    }

    StoreUrl url() {
        return job.url();
    }

    boolean isControlPlane() {
        return job.node().isPresent();
    }
}
