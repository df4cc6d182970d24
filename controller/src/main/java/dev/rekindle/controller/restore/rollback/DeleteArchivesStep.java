package dev.rekindle.controller.restore.rollback;

import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.restore.rollback.ArchivePods.Outcome;
import dev.rekindle.controller.restore.rollback.RollbackProgress.OldClusterCheck;
import dev.rekindle.controller.restore.state.ArchiveReports;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.steps.BackupBeforeStep;
import dev.rekindle.controller.status.ProblemException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Answers {@code spec.deleteArchives}. It deletes only while etcd serves data that a restore has verified or a rollback
 * has brought back. Each request is answered once, so it never deletes what a later undo sets aside.
 */
public final class DeleteArchivesStep {
    private final ArchivePods pods;
    private final BackupBeforeStep backup;
    private final OldClusterCheck cluster;
    private final Clock clock;

    public DeleteArchivesStep(ArchivePods pods, BackupBeforeStep backup, MemberConnector etcd, Clock clock) {
        this.pods = pods;
        this.backup = backup;
        this.cluster = new OldClusterCheck(etcd);
        this.clock = clock;
    }

    /** Returns whether the user asked for the deletion and has no answer yet. */
    public static boolean isPending(EtcdRestore restore, RestoreStatusDraft draft) {
        return Boolean.TRUE.equals(restore.getSpec().deleteArchives())
                && draft.status().archiveDeletionTime() == null;
    }

    /** Returns whether the deletion continues. The decision is written to the status before any pod is created. */
    public boolean run(RestoreContext context, OtherRestores others) throws ProblemException {
        if (isPending(context.restore(), context.draft())) {
            answer(context, others);
        } else if (ArchiveReports.has(context.status().archives(), ArchiveReports.DELETING)) {
            update(
                    context.draft(),
                    archive -> archive.state().equals(ArchiveReports.DELETING) ? delete(context, archive) : archive);
            if (!ArchiveReports.has(context.status().archives(), ArchiveReports.DELETING)) {
                pods.remove(context.restore());
            }
            if (context.status().archives().stream()
                    .allMatch(archive -> archive.state().equals(ArchiveReports.DELETED))) {
                backup.deleteWithArchives(context);
            }
        }
        return ArchiveReports.has(context.status().archives(), ArchiveReports.DELETING);
    }

    /** Forgets the answer to a request that the user has taken back. */
    public static void resetIfWithdrawn(EtcdRestore restore, RestoreStatusDraft draft) {
        if (!Boolean.TRUE.equals(restore.getSpec().deleteArchives())) {
            draft.status().archiveDeletionTime(null);
            update(draft, archive -> ArchiveReports.with(archive, ArchiveReports.KEPT, null));
        }
    }

    private void answer(RestoreContext context, OtherRestores others) throws ProblemException {
        EtcdRestoreStatus last = others.later().map(EtcdRestore::getStatus).orElseGet(context.draft()::build);
        Optional<String> obstacle = others.describeRunning().or(() -> findObstacle(last, others));
        if (obstacle.isPresent()) {
            refuse(context.draft(), obstacle.get());
            return;
        }
        switch (cluster.check(context, context.target().pods(), context.size(), Optional.empty())) {
            case OldClusterCheck.QuorumState.NotYet _ ->
                refuse(
                        context.draft(),
                        "etcd has no quorum or cannot be queried, so an archive may be the only good copy");
            case OldClusterCheck.QuorumState.Serving(String id, List<String> silent) -> {
                boolean isRestored = Optional.ofNullable(last.aftermath())
                        .map(AftermathReport::clusterId)
                        .equals(Optional.of(id));
                if (isRestored == (last.phase() == RestorePhase.COMPLETED)) {
                    accept(context.draft(), silent);
                } else {
                    refuse(
                            context.draft(),
                            "etcd runs as cluster " + id
                                    + ", which is not the one that the last restore left in service,"
                                    + " so an archive may be the only good copy");
                }
            }
        }
    }

    /** Checks the last restore that changed the data, which may be a later one. */
    private static Optional<String> findObstacle(EtcdRestoreStatus last, OtherRestores others) {
        boolean isWhole = last.phase() == RestorePhase.COMPLETED
                || (last.phase() == RestorePhase.ROLLED_BACK
                        && last.members().stream().allMatch(member -> MemberData.is(member, MemberState.ROLLED_BACK)));
        return isWhole
                ? Optional.empty()
                : Optional.of(others.later()
                                .map(other -> "the later EtcdRestore "
                                        + other.getMetadata().getName())
                                .orElse("this restore")
                        + " was neither completed nor rolled back on every member, so an archive may be the only good copy;"
                        + " undo it, or complete another restore");
    }

    private void accept(RestoreStatusDraft draft, List<String> silent) {
        recordAnswer(draft);
        update(
                draft,
                archive -> silent.contains(archive.pod())
                        ? ArchiveReports.with(archive, ArchiveReports.FAILED, "not deleted: this member does not serve")
                        : ArchiveReports.with(archive, ArchiveReports.DELETING, null));
    }

    /** Fails the archives that are not deleted yet. */
    public void refuse(RestoreStatusDraft draft, String cause) {
        recordAnswer(draft);
        update(draft, archive -> ArchiveReports.with(archive, ArchiveReports.FAILED, "not deleted: " + cause));
    }

    private void recordAnswer(RestoreStatusDraft draft) {
        draft.status().archiveDeletionTime(clock.instant().truncatedTo(ChronoUnit.SECONDS));
    }

    private ArchiveReport delete(RestoreContext context, ArchiveReport archive) {
        return switch (pods.delete(context, archive)) {
            case Outcome.Done _ -> ArchiveReports.with(archive, ArchiveReports.DELETED, null);
            case Outcome.Running() -> archive;
            case Outcome.Refused(String cause) -> ArchiveReports.with(archive, ArchiveReports.FAILED, cause);
            case Outcome.Unavailable(String cause) -> ArchiveReports.with(archive, ArchiveReports.FAILED, cause);
        };
    }

    /** Changes the archives that are not deleted. */
    private static void update(RestoreStatusDraft draft, UnaryOperator<ArchiveReport> change) {
        draft.status()
                .archives(draft.status().archives().stream()
                        .map(archive ->
                                archive.state().equals(ArchiveReports.DELETED) ? archive : change.apply(archive))
                        .toList());
    }
}
