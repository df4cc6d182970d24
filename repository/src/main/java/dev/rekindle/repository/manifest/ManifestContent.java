package dev.rekindle.repository.manifest;

import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.snapshot.Alarm;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.Member;
import dev.rekindle.snapshot.MemberRole;
import dev.rekindle.snapshot.SnapshotReport;
import java.util.Locale;
import java.util.Optional;

/** Converts scan results into manifest fields. */
public final class ManifestContent {
    private ManifestContent() {}

    /**
     * Builds the snapshot section.
     *
     * @param hashKv the hash at the snapshot's own compact revision, if known
     */
    public static Manifest.Content content(SnapshotReport report, Optional<HashKv> hashKv) {
        return new Manifest.Content(
                report.revision(),
                report.bootRevision(),
                report.compactRevision(),
                report.scheduledCompactRevision(),
                hashKv.map(ManifestContent::hash),
                Manifest.hex32(report.statusHash()),
                report.totalKeys(),
                report.liveKeys(),
                report.pageSize(),
                report.storageVersion(),
                report.clusterVersion(),
                report.clusterId(),
                report.members().stream().map(ManifestContent::member).toList(),
                report.alarms().stream().map(ManifestContent::alarm).toList(),
                report.authEnabled(),
                report.leases(),
                report.consistentIndex(),
                report.term());
    }

    /** Returns the manifest for a copy, with the new key, version and store checksum. */
    public static Manifest forCopy(Manifest manifest, StoredObject copy, Optional<ControlPlane.StoredFiles> files) {
        return manifest.withObject(
                        Manifest.StoredBytes.of(copy, manifest.object().sha256()), manifest.encoding())
                .withControlPlane(manifest.controlPlane().map(plane -> plane.withFiles(files)));
    }

    /** Formats an enum for the manifest: {@code OTHERS_DIFFER} becomes {@code others-differ}. */
    public static String kebabCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Converts a HashKV. */
    public static Manifest.Hash hash(HashKv hash) {
        return new Manifest.Hash(Manifest.hex32(hash.hash()), hash.revision(), hash.compactRevision());
    }

    private static Manifest.StoredMember member(Member member) {
        return new Manifest.StoredMember(
                Long.toHexString(member.id()), member.name(), member.peerUrls(), member.role() == MemberRole.LEARNER);
    }

    private static String alarm(Alarm alarm) {
        return Long.toHexString(alarm.memberId()) + ":" + alarm.type();
    }
}
