package dev.rekindle.controller.restore.rollback;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.state.ArchiveReports;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.MemberPodState;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides from the status and the target whether a restore can be undone. {@link UndoStep} also checks the volumes. */
public final class UndoPolicy {
    private UndoPolicy() {}

    /** Returns why an undo is not possible, or empty if nothing known prevents it. */
    public static Optional<String> findObstacle(RestoreContext context) {
        return ofRestore(context).or(() -> ofMembers(context)).or(() -> ofOwner(context));
    }

    private static Optional<String> ofRestore(RestoreContext context) {
        List<ArchiveReport> archives = context.status().archives();
        Reason reason = context.draft().reason();
        if (context.draft().phase() == RestorePhase.ROLLING_BACK) {
            return Optional.of("the old data is being moved back");
        }
        if (context.draft().phase() == RestorePhase.ROLLED_BACK) {
            return Optional.of("the old data was moved back");
        }
        if (!context.isInPlace()) {
            return Optional.of("only a restore with existingData: Archive into an existing etcd can be undone");
        }
        if (ArchiveReports.has(archives, ArchiveReports.DELETED)
                || ArchiveReports.has(archives, ArchiveReports.DELETING)) {
            return Optional.of("the archives are deleted, or being deleted");
        }
        if (reason == Reason.TARGET_CHANGED || reason == Reason.POD_SLIPPED_THROUGH) {
            return Optional.of("the restore failed with " + reason
                    + ", so a rollback cannot rely on the pods; see status.message");
        }
        return Optional.empty();
    }

    private static Optional<String> ofMembers(RestoreContext context) {
        List<String> withoutArchive = context.podStates().stream()
                .filter(podState -> hasLostOldPlace(context, podState)
                        && context.report(podState).archive() == null)
                .map(podState -> podState.role().pod())
                .toList();
        if (!withoutArchive.isEmpty()) {
            return Optional.of("there is no old data of " + String.join(", ", withoutArchive)
                    + ", so the old cluster cannot come back whole; restore another backup instead");
        }
        if (context.hasEnded() && context.status().members().stream().allMatch(member -> member.archive() == null)) {
            return Optional.of("no old data is archived, so there is nothing to move back");
        }
        return Optional.empty();
    }

    /** Returns whether the restore has replaced what the member's data directory held. */
    private static boolean hasLostOldPlace(RestoreContext context, MemberPodState podState) {
        return !podState.isRolledBack(context.token())
                && (podState.isDone()
                        || context.member(podState.role().pod())
                                .filter(member -> MemberData.NEW.equals(member.data())
                                        || MemberData.is(member, MemberState.PROVED))
                                .isPresent());
    }

    private static Optional<String> ofOwner(RestoreContext context) {
        Set<String> restored =
                context.roles().stream().map(PodRole::pod).collect(Collectors.toCollection(TreeSet::new));
        Set<String> wanted = new TreeSet<>(context.target().podNames());
        // A member without a role would keep serving the restored data next to the old cluster.
        if (!wanted.equals(restored) && (context.hasEnded() || !restored.containsAll(wanted))) {
            return Optional.of(context.target().reference().text() + " has the members " + wanted
                    + ", but the old data is of " + restored + "; restore a backup instead");
        }
        if (needsManualPods(context) && wasVerified(context)) {
            return Optional.of(
                    "etcd-operator creates only the first pod until there is a quorum, so the old cluster would"
                            + " not start on its own; restore a backup instead");
        }
        return Optional.empty();
    }

    private static boolean needsManualPods(RestoreContext context) {
        return context.target().layout() == OwnerLayout.OPERATOR_BARE_PODS
                && context.roles().size() > 1;
    }

    private static boolean wasVerified(RestoreContext context) {
        return Optional.ofNullable(context.status().aftermath())
                .map(AftermathReport::revision)
                .isPresent();
    }

    /** Describes what an undo would do. */
    static String describeEffect(RestoreContext context) {
        if (context.attempts() == 0) {
            return "no pod was touched yet, so an undo only cancels the restore";
        }
        boolean oldAnswered = Optional.ofNullable(context.status().aftermath())
                .map(AftermathReport::replacedRevision)
                .isPresent();
        return "an undo stops all members and starts them on their old data. What was written since the restore then exists"
                + " only in rolled-back-" + context.token() + ", next to the archive"
                + ". The revision goes back: restart every client that watches"
                + (oldAnswered ? "" : ". The old etcd did not respond before the restore, so it may not start")
                + (context.needsPodCreator() ? ". It starts only while kubectl rekindle wait follows the restore" : "")
                + (needsManualPods(context)
                        ? ". You then have to create the other pods, with the command in status.message"
                        : "");
    }
}
