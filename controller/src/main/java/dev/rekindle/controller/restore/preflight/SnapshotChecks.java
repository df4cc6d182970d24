package dev.rekindle.controller.restore.preflight;

import static dev.rekindle.controller.restore.preflight.Findings.at;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.ForeignCluster;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.SnapshotOrigin;
import dev.rekindle.controller.restore.target.DataVolume;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.snapshot.EtcdMinor;
import dev.rekindle.snapshot.VersionRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the snapshot fits the target. Does no I/O. */
final class SnapshotChecks {
    /**
     * Required space as a multiple of the snapshot size: the database, growth and one defragmentation. The margin is
     * for the write-ahead log.
     */
    private static final double SPACE = 2.2;

    private static final long MARGIN = 32L << 20;

    private final EtcdRestoreSpec spec;
    private final ChosenSnapshot chosen;
    private final TargetFacts target;
    private final Optional<EtcdMinor> etcd;
    private final Findings findings;

    private SnapshotChecks(
            EtcdRestoreSpec spec,
            ChosenSnapshot chosen,
            TargetFacts target,
            Optional<EtcdMinor> etcd,
            Findings findings) {
        this.spec = spec;
        this.chosen = chosen;
        this.target = target;
        this.etcd = etcd;
        this.findings = findings;
    }

    /**
     * Runs the checks.
     *
     * @param etcd the version that will start; empty if unknown
     */
    static void look(
            EtcdRestoreSpec spec,
            ChosenSnapshot chosen,
            TargetFacts target,
            Optional<EtcdMinor> etcd,
            Findings findings) {
        var checks = new SnapshotChecks(spec, chosen, target, etcd, findings);
        checks.foreign();
        checks.version();
        checks.space();
        findings.warn(Stream.of(
                        QuotaWarning.of(chosen.snapshot().size(), target.etcd().quota()),
                        RevisionWarning.of(spec.revisionBump(), chosen))
                .flatMap(Optional::stream)
                .toList());
    }

    /** Compares namespace and name, because the cluster ID changes with every restore. */
    private void foreign() {
        Optional<SnapshotOrigin> origin = chosen.origin();
        String here = target.reference().namespace() + "/" + target.reference().name();
        String of = origin.filter(
                        from -> from.namespace().isPresent() && from.cluster().isPresent())
                .map(from -> from.namespace().get() + "/" + from.cluster().get())
                .orElse("");
        if (of.equals(here)) {
            origin.flatMap(SnapshotOrigin::clusterUid)
                    .filter(uid -> target.uid().filter(now -> !now.equals(uid)).isPresent())
                    .ifPresent(uid -> findings.warn(List.of("the snapshot is from an earlier "
                            + target.reference().text() + " with the UID " + uid)));
            return;
        }
        String found = of.isEmpty() ? "an unknown etcd" : "etcd " + of;
        if (spec.foreignCluster() == ForeignCluster.ALLOW) {
            findings.warn(List.of("the snapshot's origin is not " + here + " but " + found));
            return;
        }
        findings.add(at(
                chosen.object().key(),
                Reason.FOREIGN_CLUSTER,
                (of.isEmpty()
                                ? "the origin of the snapshot is not recorded"
                                : "the snapshot is from etcd " + of + ", but the target is " + here)
                        + "; use another backup, or set foreignCluster: Allow",
                "etcd " + here,
                found));
    }

    private void version() {
        SnapshotReport snapshot = chosen.snapshot();
        var versions = VersionRules.of(
                Optional.ofNullable(snapshot.storageVersion()), Optional.ofNullable(snapshot.clusterVersion()));
        Optional<EtcdMinor> needed = versions.newest();
        if (needed.isEmpty()) {
            return;
        }
        if (etcd.isEmpty()) {
            findings.warn(List.of("cannot determine the etcd version from the image "
                    + target.image().orElse("(not known yet)") + "; it must be " + needed.get() + " or newer"));
            return;
        }
        switch (versions.in(etcd.get())) {
            case FITS -> {}
            case GOES_BACK ->
                findings.warn(List.of("the snapshot is from etcd " + needed.get() + ", and the target runs "
                        + etcd.get() + "; this downgrade works, but etcd does not officially support it"));
            case REFUSED ->
                findings.add(at(
                        target.reference().text(),
                        Reason.VERSION_TOO_NEW,
                        "the target's etcd is older than the snapshot and cannot start from it; use etcd "
                                + needed.get() + " or newer",
                        "etcd " + needed.get() + " or newer",
                        "etcd " + etcd.get() + " (" + target.image().orElse("") + ")"));
        }
    }

    private void space() {
        long needed = (long) Math.ceil(chosen.snapshot().size() * SPACE) + MARGIN;
        Set<String> restored = target.roles().stream()
                .filter(role -> role.role() != Role.JOINER)
                .map(PodRole::pod)
                .collect(Collectors.toSet());
        for (DataVolume volume : target.volumes()) {
            if (restored.contains(volume.pod())
                    && volume.capacity().isPresent()
                    && volume.capacity().getAsLong() < needed) {
                String where = "PersistentVolumeClaim/" + volume.claim().orElse(volume.pod());
                findings.add(at(
                        where,
                        Reason.NO_SPACE,
                        where + " is too small for a snapshot of "
                                + chosen.snapshot().size() + " bytes plus room to grow; enlarge it to at least "
                                + needed
                                + " bytes",
                        needed + " bytes",
                        volume.capacity().getAsLong() + " bytes"));
            }
        }
    }
}
