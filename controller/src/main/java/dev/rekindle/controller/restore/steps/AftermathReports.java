package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.AftermathReport.Restart;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Builds {@code status.aftermath} as the facts become known: data loss when the snapshot is chosen, the rest once the
 * restored cluster serves.
 */
public final class AftermathReports {
    private AftermathReports() {}

    /** Returns what follows from the choice of a snapshot. */
    public static AftermathReport chosen(ChosenSnapshot chosen) {
        SnapshotReport snapshot = chosen.snapshot();
        return AftermathReportBuilder.builder()
                .lastSeenRevision(boxed(chosen.lastSeenRevision()))
                .replacedRevision(chosen.replaced().map(EtcdState::revision).orElse(null))
                .lostRevisions(boxed(chosen.lostRevisions()))
                .lostSince(chosen.takenAt()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS))
                        .orElse(null))
                .revisionBump(chosen.bump())
                .authEnabled(snapshot.authEnabled())
                .alarms(snapshot.alarms())
                .build();
    }

    private static @Nullable Long boxed(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : null;
    }

    /** Adds the cluster ID that an init container reported. */
    static @Nullable AftermathReport withClusterId(@Nullable AftermathReport before, String clusterId) {
        return before == null || before.clusterId() != null
                ? before
                : AftermathReportBuilder.builder(before).clusterId(clusterId).build();
    }

    /** Adds what a verified member reported. */
    static AftermathReport withVerifiedMember(@Nullable AftermathReport before, MemberVerification.Passed verified) {
        var report = before == null ? AftermathReportBuilder.builder() : AftermathReportBuilder.builder(before);
        return report.clusterId(Long.toHexString(verified.clusterId()))
                .revision(verified.revision())
                .build();
    }

    /** Adds the state of the guard and the clients to restart. */
    static @Nullable AftermathReport completed(@Nullable AftermathReport before, boolean guarded) {
        if (before == null) {
            return null;
        }
        var restart = new ArrayList<Restart>();
        boolean bumped = Optional.ofNullable(before.revisionBump()).orElse(0L) > 0;
        restart.add(new Restart(
                "clients that watch this etcd",
                bumped
                        ? "they may have cached writes that the restore discarded; their watches fail with 'compacted' and"
                                + " they relist; restart any that do not"
                        : "the revision was not bumped, so they would wait for events that never arrive, or miss"
                                + " new ones"));
        restart.add(new Restart(
                "kube-apiserver, kube-controller-manager and kube-scheduler, if this etcd backs a Kubernetes cluster",
                "their caches hold stale objects and revisions"));
        return AftermathReportBuilder.builder(before)
                .guarded(guarded)
                .restart(restart)
                .build();
    }
}
