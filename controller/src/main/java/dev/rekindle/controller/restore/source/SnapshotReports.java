package dev.rekindle.controller.restore.source;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.source.ForeignSnapshotReader.ForeignSnapshot;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.snapshot.SnapshotReport.Authentication;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Converts snapshot metadata to the records of the status. */
final class SnapshotReports {
    /** The placeholder for an unknown digest. */
    static final String UNKNOWN = "unknown";

    private SnapshotReports() {}

    static SnapshotReport of(Manifest manifest) {
        Manifest.Content content = manifest.snapshot();
        return new SnapshotReport(
                manifest.plain().size(),
                manifest.plain().sha256(),
                content.revision(),
                boxed(compactRevision(content)),
                content.hashKv().map(Manifest.Hash::hash).orElse(null),
                content.statusHash(),
                content.totalKeys(),
                boxed(content.liveKeys()),
                content.leases(),
                content.storageVersion().orElse(null),
                content.clusterVersion().orElse(null),
                content.authEnabled(),
                alarms(content.alarms()));
    }

    /** Describes an object without a manifest from the pages that were read, without counts or hashes. */
    static SnapshotReport of(StoredObject object, Optional<String> sha256, Optional<ForeignSnapshot> read) {
        long size = read.map(ForeignSnapshot::size).orElse(object.size());
        return new SnapshotReport(
                size,
                // The user's digest is that of the stored object, which may be compressed.
                sha256.filter(_ -> size == object.size()).orElse(UNKNOWN),
                read.map(ForeignSnapshot::revision).orElse(0L),
                read.map(ForeignSnapshot::compactRevision)
                        .map(SnapshotReports::boxed)
                        .orElse(null),
                null,
                null,
                0,
                null,
                null,
                read.flatMap(ForeignSnapshot::storageVersion).orElse(null),
                read.flatMap(ForeignSnapshot::clusterVersion).orElse(null),
                read.map(found -> found.authentication() == Authentication.ENABLED)
                        .orElse(null),
                read.map(ForeignSnapshot::alarms).orElseGet(List::of));
    }

    static SnapshotOrigin origin(Manifest manifest) {
        return new SnapshotOrigin(
                manifest.backup().namespace(),
                manifest.backup().cluster(),
                manifest.source().clusterId(),
                manifest.backup().clusterUid());
    }

    /** Prefers the compact revision of the key hash, because hashes are comparable only if it is equal. */
    private static OptionalLong compactRevision(Manifest.Content content) {
        return content.hashKv()
                .filter(hash -> hash.compactRevision() >= 0)
                .map(hash -> OptionalLong.of(hash.compactRevision()))
                .orElse(content.hashKv().isPresent() ? OptionalLong.empty() : content.compactRevision());
    }

    private static @Nullable Long boxed(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : null;
    }

    /** Strips the member ID from entries such as {@code 8e9e05c52164694d:NOSPACE}. */
    private static List<String> alarms(List<String> alarms) {
        return alarms.stream()
                .map(alarm -> alarm.substring(alarm.indexOf(':') + 1))
                .distinct()
                .toList();
    }
}
