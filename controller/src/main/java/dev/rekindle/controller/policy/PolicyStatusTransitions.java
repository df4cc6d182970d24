package dev.rekindle.controller.policy;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus;
import dev.rekindle.api.policy.EtcdBackupPolicyStatus.Trouble;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Computes a policy's status from its previous status and the result of a pass. */
@RecordBuilder.Include(EtcdBackupPolicyStatus.class)
@RecordBuilder.Options(enableWither = false)
record PolicyStatusTransitions(EtcdBackupPolicy policy, Instant now) {
    private static final int MAX_TROUBLE_LENGTH = 1000;

    /** Returns the status after a failed pass, with the previous counts. */
    EtcdBackupPolicyStatus failed(ProblemException problem) {
        return status(problem.reason(), problem.userMessage()).build();
    }

    /**
     * Returns the status after a complete pass.
     *
     * @param obstacle a problem that affects all etcds of the policy
     * @param staticPods the pods of the cluster's own etcd, which are mentioned if nothing else was found
     */
    EtcdBackupPolicyStatus reconciled(
            Map<EtcdCandidate, ProtectionState> etcds,
            List<Trouble> unprotected,
            Optional<ProblemException> obstacle,
            List<String> staticPods) {
        int backedUp = count(etcds, ProtectionState.BackedUp.class);
        int awaited = count(etcds, ProtectionState.Awaited.class);
        int optedOut = count(etcds, ProtectionState.OptedOut.class);
        List<Trouble> troubles = troubles(etcds);
        Reason reason = obstacle.map(ProblemException::reason)
                .orElseGet(() -> reason(etcds, troubles.size(), awaited, unprotected.size()));
        String counts = "%d found: %d backed up, %d awaited, %d opted out, %d in trouble"
                .formatted(etcds.size(), backedUp, awaited, optedOut, troubles.size());
        String message = obstacle.map(problem -> problem.userMessage() + "; " + counts)
                        .orElseGet(() -> etcds.isEmpty() ? nothingFoundMessage(staticPods) : counts)
                + (unprotected.isEmpty()
                        ? ""
                        : "; " + unprotected.size() + " detected but not protected: see status.unprotected");
        return status(reason, message)
                .found(etcds.size())
                .backedUp(backedUp)
                .awaited(awaited)
                .optedOut(optedOut)
                .troubled(troubles.size())
                .troubles(limited(troubles))
                .unprotected(limited(unprotected))
                .notRestorable(limited(notRestorable(etcds.keySet())))
                .build();
    }

    private static List<Trouble> notRestorable(Set<EtcdCandidate> etcds) {
        return etcds.stream()
                .flatMap(etcd -> etcd.restoreObstacles().stream()
                        .map(why -> new Trouble(etcd.id(), StatusText.truncate(why, MAX_TROUBLE_LENGTH))))
                .sorted(Comparator.comparing(Trouble::etcd))
                .toList();
    }

    private EtcdBackupPolicyStatusBuilder status(Reason reason, String message) {
        return Optional.ofNullable(policy.getStatus())
                .map(EtcdBackupPolicyStatusBuilder::builder)
                .orElseGet(EtcdBackupPolicyStatusBuilder::builder)
                .observedGeneration(policy.getMetadata().getGeneration())
                .conditions(conditions(reason, message))
                .message(StatusText.truncate(message));
    }

    private static List<Trouble> limited(List<Trouble> troubles) {
        return troubles.stream().limit(EtcdBackupPolicyStatus.MOST_TROUBLES).toList();
    }

    private static int count(Map<EtcdCandidate, ProtectionState> etcds, Class<? extends ProtectionState> wanted) {
        return Math.toIntExact(
                etcds.values().stream().filter(wanted::isInstance).count());
    }

    /** Sorts by name, so that an unchanged status compares equal. */
    private static List<Trouble> troubles(Map<EtcdCandidate, ProtectionState> etcds) {
        return etcds.entrySet().stream()
                .filter(one -> one.getValue() instanceof ProtectionState.Troubled)
                .map(one -> new Trouble(
                        one.getKey().id(),
                        StatusText.truncate(((ProtectionState.Troubled) one.getValue()).message(), MAX_TROUBLE_LENGTH)))
                .sorted(Comparator.comparing(Trouble::etcd))
                .toList();
    }

    private static String nothingFoundMessage(List<String> staticPods) {
        return "no etcd found yet, so this policy backs up nothing"
                + (staticPods.isEmpty()
                        ? "; policies do not back up the cluster's own datastore: for the etcd of k3s, config/control-plane-k3s does; MicroK8s uses dqlite, not etcd"
                        : "; the cluster's own etcd runs in static pods (" + String.join(", ", staticPods)
                                + "), which policies do not back up; kubectl rekindle status shows whether its nodes do");
    }

    private static Reason reason(
            Map<EtcdCandidate, ProtectionState> etcds, int troubled, int awaited, int unprotected) {
        if (etcds.isEmpty()) {
            return unprotected == 0 ? Reason.NOTHING_FOUND : Reason.ETCDS_IN_TROUBLE;
        }
        if (troubled > 0) {
            return Reason.ETCDS_IN_TROUBLE;
        }
        return awaited > 0 ? Reason.FIRST_BACKUPS_UNDER_WAY : Reason.PROTECTED;
    }

    /** Reports trouble as Stalled, so that tools stop waiting and show it. A later pass may clear it. */
    private List<Condition> conditions(Reason reason, String message) {
        var conditions = new Conditions(
                Optional.ofNullable(policy.getStatus())
                        .map(EtcdBackupPolicyStatus::conditions)
                        .orElse(List.of()),
                policy.getMetadata().getGeneration(),
                now);
        if (reason == Reason.ETCDS_IN_TROUBLE) {
            return conditions.stalled(reason, message);
        }
        return reason.meaning() == Reason.Meaning.SUCCESS
                ? conditions.ready(reason, message)
                : conditions.progressing(reason, message);
    }

    /** Whether one etcd is backed up. */
    sealed interface ProtectionState {
        /**
         * It has a verified backup, and its latest run did not fail. Backups of a previous etcd of this name do not count.
         */
        record BackedUp() implements ProtectionState {}

        /** Its first backup is pending or running. */
        record Awaited() implements ProtectionState {}

        /** The user has disabled its backups. */
        record OptedOut() implements ProtectionState {}

        /** It should be backed up but is not. The message gives the cause and the next step. */
        record Troubled(String message) implements ProtectionState {}

        /** Derives the state from the etcd's schedule. */
        static ProtectionState of(EtcdBackupSchedule schedule, EtcdCandidate etcd) {
            if (schedule.getSpec().suspend()) {
                return new OptedOut();
            }
            Optional<EtcdBackupScheduleStatus> status = Optional.ofNullable(schedule.getStatus());
            Optional<Condition> trouble = status.flatMap(now -> Conditions.active(now.conditions()))
                    .filter(condition -> !condition.type().equals(Condition.READY));
            if (trouble.isPresent()) {
                return new Troubled(
                        "EtcdBackupSchedule " + schedule.getMetadata().getName() + ": "
                                + trouble.get().message() + remedy(status.get(), trouble.get()));
            }
            return status.map(EtcdBackupScheduleStatus::lastSuccess)
                            .filter(run -> !run.scheduledTime().isBefore(etcd.created()))
                            .isPresent()
                    ? new BackedUp()
                    : new Awaited();
        }

        /** Returns the remedy for the reason of the failed run, or else for the reason of the schedule. */
        private static String remedy(EtcdBackupScheduleStatus status, Condition trouble) {
            String reason = trouble.reason().equals(Reason.LAST_RUN_FAILED.toString())
                    ? Optional.ofNullable(status.lastFailure())
                            .map(ScheduledRun::reason)
                            .orElse("")
                    : trouble.reason();
            return Reason.of(reason).map(known -> ". " + known.remedy()).orElse("");
        }
    }
}
