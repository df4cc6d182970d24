package dev.rekindle.salvage;

import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.localize.wal.WalMetadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestContent;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.snapshot.Member;
import dev.rekindle.snapshot.MemberRole;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A salvaged snapshot with the manifest that has its label. */
public record SalvagedFile(Path file, Path manifest, ReplayResult result) {
    /** Returns where the manifest of a file is stored. */
    public static Path manifestOf(Path file) {
        return file.resolveSibling(BackupKeys.beside(keyOf(file)).manifest().name());
    }

    private static ObjectKey keyOf(Path file) {
        return new ObjectKey(String.valueOf(file.getFileName()));
    }

    /**
     * Builds both in a scratch directory on the same volume, and moves them. The manifest comes first, so that the snapshot is never
     * there without its label.
     */
    public static SalvagedFile write(Salvage salvage, Path file, Path scratch, Manifest.Tool tool)
            throws IOException, CommandFailedException {
        Path staged = scratch.resolve(keyOf(file).value());
        ReplayResult result = salvage.write(staged);
        StoredObject object;
        try (FileStore store = FileStore.open(scratch.toAbsolutePath())) {
            object = store.head(keyOf(file)).orElseThrow();
        }
        try (FileChannel out = LocalFiles.open(
                manifestOf(staged), LocalFiles.PRIVATE, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(out).write(ManifestJson.write(manifest(salvage, result.report(), object, tool)));
            out.force(true);
        }
        Path directory = file.toAbsolutePath().resolveSibling("");
        Files.move(manifestOf(staged), manifestOf(file));
        LocalFiles.syncDirectory(directory);
        Files.move(staged, file);
        LocalFiles.syncDirectory(directory);
        return new SalvagedFile(file, manifestOf(file), result);
    }

    private static Manifest manifest(Salvage salvage, SnapshotReport report, StoredObject object, Manifest.Tool tool)
            throws IOException, CommandFailedException {
        Outcome outcome = salvage.require();
        Survivors survivors = salvage.survivors();
        // The data is as old as the last write, and must not look newer than a later backup.
        Instant time = Instant.EPOCH;
        for (MemberDirectory member : survivors.members()) {
            time = Collections.max(List.of(time, member.lastWrite()));
        }
        long id = survivors
                .members()
                .getFirst()
                .wal()
                .metadata()
                .map(WalMetadata::memberId)
                .orElse(0L);
        var source = new Manifest.Source(
                survivors
                        .origin()
                        .clusterId()
                        .map(Long::toHexString)
                        .or(report::clusterId)
                        .orElse("0"),
                Long.toHexString(id),
                report.members().stream()
                        .filter(member -> member.id() == id)
                        .map(Member::name)
                        .findFirst()
                        .orElse(""),
                "",
                report.clusterVersion().orElse(""),
                outcome.revision(),
                "not-compared",
                report.members().stream()
                        .map(member -> new Manifest.SeenMember(
                                Long.toHexString(member.id()),
                                member.name(),
                                member.role() == MemberRole.LEARNER,
                                Optional.empty(),
                                Optional.empty(),
                                OptionalLong.empty(),
                                "unknown",
                                Optional.empty()))
                        .toList());
        List<String> notes = Stream.concat(
                        outcome.doubts().stream().map(Outcome.Doubt::text),
                        outcome.stop().map(Object::toString).stream())
                .toList();
        return new Manifest(
                        Manifest.FORMAT,
                        Manifest.StoredBytes.of(object, report.sha256()),
                        ManifestContent.content(report, report.hashKv()),
                        source,
                        Manifest.Subject.NONE,
                        new Manifest.Times(time, time, 0),
                        tool)
                .withSalvage(new Salvaged(outcome.label(), outcome.exactRevision(), outcome.isComplete(), notes));
    }
}
