package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.api.restore.RevisionBump.Mode;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.target.DataVolume;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.snapshot.Sizes;
import dev.rekindle.snapshot.VersionRules;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the snapshot fits the target. Does no I/O.
 *
 * @param etcd the version that will start; empty if unknown
 */
record SnapshotChecks(
        EtcdRestoreSpec spec,
        ChosenSnapshot chosen,
        ObservedTarget target,
        Optional<EtcdMinor> etcd,
        PreflightFindings findings) {
    /**
     * Required space as a multiple of the snapshot size: the database, growth and one defragmentation. The margin is
     * for the write-ahead log.
     */
    private static final double SPACE_FACTOR = 2.2;

    private static final long MARGIN = 32L << 20;
    /** An upper bound for the few pages that the restore and etcd's startup add to the database. */
    private static final long RESTORE_OVERHEAD = 1L << 20;

    private static final long GIBIBYTE = 1L << 30;

    void run() {
        checkOrigin();
        checkVersion();
        checkSpace();
        quotaWarning(chosen.snapshot().size(), target.etcd().quota()).ifPresent(findings::warn);
        revisionWarning(spec.revisionBump(), chosen).ifPresent(findings::warn);
    }

    /** Compares namespace and name, because the cluster ID changes with every restore. */
    private void checkOrigin() {
        Optional<SnapshotOrigin> origin = chosen.origin();
        String here = target.reference().namespace() + "/" + target.reference().name();
        String of = origin.filter(
                        from -> from.namespace().isPresent() && from.cluster().isPresent())
                .map(from -> from.namespace().get() + "/" + from.cluster().get())
                .orElse("");
        if (of.equals(here)) {
            origin.flatMap(SnapshotOrigin::clusterUid)
                    .filter(uid -> target.uid().filter(now -> !now.equals(uid)).isPresent())
                    .ifPresent(uid -> findings.warn("the snapshot is from an earlier "
                            + target.reference().text() + " with the UID " + uid));
            return;
        }
        String found = of.isEmpty() ? "an unknown etcd" : "etcd " + of;
        if (spec.foreignCluster() == ForeignCluster.ALLOW) {
            findings.warn("the snapshot's origin is not " + here + " but " + found);
            return;
        }
        findings.add(
                chosen.object().key(),
                Reason.FOREIGN_CLUSTER,
                (of.isEmpty()
                                ? "the origin of the snapshot is not recorded"
                                : "the snapshot is from etcd " + of + ", but the target is " + here)
                        + "; use another backup, or set foreignCluster: Allow",
                "etcd " + here,
                found);
    }

    private void checkVersion() {
        SnapshotReport snapshot = chosen.snapshot();
        var versions = VersionRules.of(
                Optional.ofNullable(snapshot.storageVersion()), Optional.ofNullable(snapshot.clusterVersion()));
        Optional<EtcdMinor> needed = versions.newest();
        if (needed.isEmpty()) {
            return;
        }
        if (etcd.isEmpty()) {
            findings.warn("cannot determine the etcd version from the image "
                    + target.image().orElse("(not known yet)") + "; it must be " + needed.get() + " or newer");
            return;
        }
        switch (versions.in(etcd.get())) {
            case FITS -> {}
            case GOES_BACK ->
                findings.warn("the snapshot is from etcd " + needed.get() + ", and the target runs " + etcd.get()
                        + "; this downgrade works, but etcd does not officially support it");
            case REFUSED ->
                findings.add(
                        target.reference().text(),
                        Reason.VERSION_TOO_NEW,
                        "the target's etcd is older than the snapshot and cannot start from it; use etcd "
                                + needed.get() + " or newer",
                        "etcd " + needed.get() + " or newer",
                        "etcd " + etcd.get() + " (" + target.image().orElse("") + ")");
        }
    }

    private void checkSpace() {
        long needed = (long) Math.ceil(chosen.snapshot().size() * SPACE_FACTOR) + MARGIN;
        Set<String> restored = target.roles().stream()
                .filter(role -> role.role() != Role.JOINER)
                .map(PodRole::pod)
                .collect(Collectors.toSet());
        for (DataVolume volume : target.volumes()) {
            if (restored.contains(volume.pod())
                    && volume.capacity().isPresent()
                    && volume.capacity().getAsLong() < needed) {
                String where = "PersistentVolumeClaim/" + volume.claim().orElse(volume.pod());
                findings.add(
                        where,
                        Reason.NO_SPACE,
                        where + " is too small for a snapshot of "
                                + Sizes.of(chosen.snapshot().size()) + " plus room to grow; request at least "
                                + StatusText.quantity(needed),
                        StatusText.quantity(needed),
                        Sizes.available(volume.capacity().getAsLong()));
            }
        }
    }

    /**
     * Warns if the snapshot fills the target's quota. etcd checks the database size, including free pages, before it
     * writes a key or lease (server/storage/quota.go), and verifying a restore needs such a write.
     */
    static Optional<String> quotaWarning(long size, OptionalLong quota) {
        return quota.isEmpty() || size + RESTORE_OVERHEAD < quota.getAsLong()
                ? Optional.empty()
                : Optional.of("the snapshot has " + Sizes.of(size) + ", and the quota of this etcd is "
                        + Sizes.of(quota.getAsLong())
                        + ": the restored etcd will raise the alarm NOSPACE and reject its first write, so the restore"
                        + " will fail verification; set --quota-backend-bytes to at least " + suggestedQuota(size)
                        + " (" + suggestedQuota(size) / GIBIBYTE
                        + " GiB) first, or restore a backup that was taken after a defragmentation");
    }

    /** Adds 25% for growth and rounds up to whole GiB. */
    private static long suggestedQuota(long size) {
        return Math.ceilDiv(size + size / 4, GIBIBYTE) * GIBIBYTE;
    }

    /**
     * Warns if a fixed bump is too small, so that clients would see the revision decrease. This happens when the amount
     * of an earlier restore is reused.
     */
    static Optional<String> revisionWarning(RevisionBump wanted, ChosenSnapshot chosen) {
        long startRevision = EtcdState.revisionOf(chosen.snapshot()) + chosen.bump();
        return wanted.mode() != Mode.FIXED
                        || chosen.snapshot().revision() == 0
                        || startRevision > chosen.lastSeenRevision().orElse(0)
                ? Optional.empty()
                : Optional.of("with a bump of " + chosen.bump() + ", the revision starts at " + startRevision
                        + ", but clients may have seen "
                        + chosen.lastSeenRevision().getAsLong()
                        + "; set revisionBump.mode: Auto, or restart every client that watches");
    }
}
