package dev.rekindle.controller.restore.steps;

import com.google.protobuf.ByteString;
import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.etcd.InitialClusterFlag;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.state.ClusterGuard;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.PodDeleter;
import dev.rekindle.controller.restore.state.PodDeleter.GracePeriod;
import dev.rekindle.controller.restore.state.PodWatches;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft.AftermathReports;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.state.RestoredMemberBuilder;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberList;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.snapshot.RowChecksums;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Finishes a restore whose members are verified: creates the guard, deletes the injection, waits for the cluster to
 * reach its full size and for Ready pods, and unlocks the target. From here on, a lost volume cannot bring the old data back.
 */
public final class CompleteStep implements RestoreStep {
    private final ClusterHealthCheck health;
    private final ClusterGuard guard;
    private final RestoreInjections injections;
    private final PodWatches watches;
    private final PodDeleter deleter;
    private final PodRollout rollout;
    private final RestoreCleanup cleanup;
    private final PodReadiness readiness;

    public CompleteStep(
            MemberConnector etcd,
            PodReadiness readiness,
            ClusterGuard guard,
            RestoreInjections injections,
            PodWatches watches,
            PodDeleter deleter,
            PodRollout rollout,
            RestoreCleanup cleanup) {
        this.health = new ClusterHealthCheck(etcd);
        this.guard = guard;
        this.injections = injections;
        this.watches = watches;
        this.deleter = deleter;
        this.rollout = rollout;
        this.cleanup = cleanup;
        this.readiness = readiness;
    }

    /**
     * Returns {@code Done} when the cluster is complete, its pods match their owner's spec, and only the guard is left.
     */
    @Override
    public StepResult run(RestoreContext context) throws ProblemException, InterruptedException {
        boolean guarded = guard.createIfWanted(context);
        return switch (checkHealth(context)) {
            case ClusterHealthCheck.ClusterHealth.Diverged(String message) ->
                new StepResult.Failed(Reason.PROOF_FAILED, message + "; do not use it");
            case ClusterHealthCheck.ClusterHealth.Incomplete(String message) -> scaleOut(context, message);
            case ClusterHealthCheck.ClusterHealth.Healthy(String initialCluster) -> {
                if (guarded) {
                    guard.ensure(context.target(), Optional.of(initialCluster));
                }
                yield finish(context, guarded);
            }
        };
    }

    /**
     * Skips the hashes while it waits for pods. They are compared before the first pod is deleted and after the last one is
     * Ready.
     */
    private ClusterHealthCheck.ClusterHealth checkHealth(RestoreContext context) throws ProblemException {
        ClusterHealthCheck.ClusterHealth found = health.members(context);
        boolean inRollout = !(PodRollout.outdated(context).isEmpty()
                        && PodReadiness.unready(context).isEmpty())
                && injections.find(context.restore()).isEmpty();
        return found instanceof ClusterHealthCheck.ClusterHealth.Healthy whole && !inRollout
                ? health.hashes(context, whole)
                : found;
    }

    /**
     * Keeps injecting the joiners, but no longer the restored members, while the owner scales out.
     *
     * @param message what the cluster still lacks
     */
    private StepResult scaleOut(RestoreContext context, String message) throws ProblemException {
        if (!context.joiners().isEmpty()) {
            injections.ensure(context.restore(), RestoreInjections.forJoiners(context));
        }
        injections.deleteFirst(context.restore());
        // A joiner that starts with its old data would wait for the old cluster forever.
        watches.ensure(context, context.joiners(), List.of());
        deleter.deleteAll(context.uninjectedPods(context.joiners()), GracePeriod.ONE_SECOND);
        updateJoiners(context, member -> latest(context, member));
        return context.podStates().stream()
                .filter(podState -> !podState.getsSnapshot())
                .flatMap(podState -> podState.permanentFailure().stream()
                        .<StepResult>map(end -> new StepResult.Failed(
                                end.reason(), podState.role().pod() + ": " + end.message())))
                .findFirst()
                .orElseGet(() -> new StepResult.Wait(
                        Reason.WAITING_FOR_PODS,
                        "the restored members are verified; waiting for the cluster to reach its full size: "
                                + message));
    }

    private StepResult finish(RestoreContext context, boolean guarded) throws InterruptedException {
        cleanup.removeInjection(context.restore());
        List<Pod> outdated = PodRollout.outdated(context);
        if (!outdated.isEmpty()) {
            return new StepResult.Wait(
                    Reason.RUNNING, "the restored members are verified; " + rollout.recreateNext(context, outdated));
        }
        List<Pod> unready = PodReadiness.unready(context);
        if (!unready.isEmpty() && !context.draft().isStepOlderThan(PodReadiness.timeout(unready.getFirst()))) {
            context.draft().startStep();
            return new StepResult.Wait(
                    Reason.RUNNING, "the restored members are verified; " + readiness.describe(unready));
        }
        cleanup.unlock(context.restore(), context.target().reference());
        updateJoiners(context, member -> joined(latest(context, member)));
        context.status().aftermath(AftermathReports.completed(context.status().aftermath(), guarded));
        String message = "restored " + context.target().reference().text() + " at revision "
                + context.snapshot().revision()
                + (context.revisionBump() > 0 ? " raised by " + context.revisionBump() : "")
                + BackupBeforeStep.describe(context.draft())
                        .map(kept -> "; " + kept)
                        .orElse("");
        if (unready.isEmpty()) {
            context.draft()
                    .finish(
                            RestorePhase.COMPLETED,
                            Reason.COMPLETED,
                            message + "; see status.aftermath for the next steps");
        } else {
            context.draft()
                    .finish(
                            RestorePhase.FAILED,
                            Reason.BOOT_FAILED,
                            message + ". The data is verified and was not rolled back, but clients may not reach it; "
                                    + readiness.describe(unready)
                                    + ". Fix what the probe reports, or undo the restore");
        }
        return new StepResult.Done();
    }

    private static void updateJoiners(RestoreContext context, UnaryOperator<RestoredMember> update) {
        context.status()
                .members(context.status().members().stream()
                        .map(member -> member.role() == Role.JOINER ? update.apply(member) : member)
                        .toList());
    }

    /** The last joiner may have reported its archive since the status was written. */
    private static RestoredMember latest(RestoreContext context, RestoredMember member) {
        return context.podStates().stream()
                .filter(podState -> podState.role().pod().equals(member.pod()))
                .findFirst()
                .map(podState -> podState.report(Optional.of(member)))
                .orElse(member);
    }

    private static RestoredMember joined(RestoredMember member) {
        return RestoredMemberBuilder.builder(member)
                .state(MemberState.PROVED.toString())
                .progress(null)
                .build();
    }

    /**
     * Checks that the cluster has its full size: all desired members vote, serve and have the same hash. It queries etcd
     * and never trusts the owner's status.
     */
    static final class ClusterHealthCheck {
        /** Read only to test that reads work, as in etcd's own health check. The key need not exist. */
        private static final ByteString HEALTH_KEY = ByteString.copyFromUtf8("health");

        private final MemberConnector etcd;

        sealed interface ClusterHealth {
            /** All members serve. */
            record Healthy(String initialCluster) implements ClusterHealth {}

            /** Some members do not serve yet. */
            record Incomplete(String message) implements ClusterHealth {}

            /** The members' hashes differ. */
            record Diverged(String message) implements ClusterHealth {}
        }

        ClusterHealthCheck(MemberConnector etcd) {
            this.etcd = etcd;
        }

        /** Checks the number of voters and makes a quorum read on every pod. Does not compare data. */
        ClusterHealth members(RestoreContext context) throws ProblemException {
            List<Pod> pods = pods(context);
            int wanted = context.size();
            if (pods.size() < wanted) {
                return new ClusterHealth.Incomplete(pods.size() + " of " + wanted + " pods run");
            }
            try {
                MemberList members = call(
                        context, pods.getFirst(), etcd -> etcd.maintenance().members());
                long voters = members.members().stream()
                        .filter(member -> member.role() == EtcdMember.Role.VOTER
                                && !member.name().isEmpty())
                        .count();
                if (voters != wanted || members.members().size() != wanted) {
                    return new ClusterHealth.Incomplete(voters + " of " + wanted + " members vote");
                }
                for (Pod pod : pods) {
                    if (!call(context, pod, etcd -> serves(etcd, members.clusterId()))) {
                        return new ClusterHealth.Incomplete(
                                pod.getMetadata().getName() + " does not serve in this cluster yet");
                    }
                }
                return new ClusterHealth.Healthy(InitialClusterFlag.of(members).text());
            } catch (EtcdException e) {
                return new ClusterHealth.Incomplete(String.valueOf(e.getMessage()));
            }
        }

        /**
         * Compares the data of all members, each of which reads its whole database.
         *
         * @param healthy the result of {@link #members}
         */
        ClusterHealth hashes(RestoreContext context, ClusterHealth.Healthy healthy) throws ProblemException {
            try {
                var contents = new MemberContents(EtcdState.revisionOf(context.snapshot()) + context.revisionBump());
                for (Pod pod : pods(context)) {
                    if (!call(
                            context,
                            pod,
                            etcd -> contents.allowsHashKvCall(etcd.maintenance().status()))) {
                        return compareRows(context, healthy);
                    }
                }
                return compareHashes(context, healthy);
            } catch (EtcdException e) {
                return new ClusterHealth.Incomplete(String.valueOf(e.getMessage()));
            }
        }

        /** Members whose checksums do not fit into memory are not compared. */
        private ClusterHealth compareRows(RestoreContext context, ClusterHealth.Healthy healthy)
                throws EtcdException, ProblemException {
            List<Pod> pods = pods(context);
            Optional<RowChecksums> first =
                    pods.size() > 1 ? call(context, pods.getFirst(), MemberContents::rows) : Optional.empty();
            if (first.isEmpty()) {
                return healthy;
            }
            for (Pod pod : pods.subList(1, pods.size())) {
                OptionalLong difference = call(context, pod, MemberContents::rows)
                        .map(rows -> first.get().compare(rows).firstDifference())
                        .orElse(OptionalLong.empty());
                if (difference.isPresent()) {
                    return new ClusterHealth.Diverged("the members differ at revision " + difference.getAsLong() + ": "
                            + pods.getFirst().getMetadata().getName() + ", "
                            + pod.getMetadata().getName());
                }
            }
            return healthy;
        }

        private ClusterHealth compareHashes(RestoreContext context, ClusterHealth.Healthy healthy)
                throws EtcdException, ProblemException {
            List<Pod> pods = pods(context);
            long revision = call(
                            context, pods.getFirst(), etcd -> etcd.maintenance().status())
                    .revision();
            var hashes = new ArrayList<Hash>();
            for (Pod pod : pods) {
                hashes.add(call(context, pod, etcd -> MemberContents.callHashKv(etcd, revision)));
            }
            Hash first = hashes.getFirst();
            if (hashes.stream().anyMatch(hash -> !hash.isComparableTo(first))) {
                return new ClusterHealth.Incomplete("a compaction interrupted the hash comparison; retrying");
            }
            if (hashes.stream().anyMatch(hash -> hash.value() != first.value())) {
                return new ClusterHealth.Diverged("the members differ at revision " + revision + ": "
                        + hashes.stream().map(Hash::hex).collect(Collectors.joining(", ")));
            }
            return healthy;
        }

        /**
         * Returns whether a member belongs to this cluster and serves quorum reads. A permission error counts as served.
         */
        private static boolean serves(EtcdConnection etcd, long clusterId) throws EtcdException {
            MemberStatus status = etcd.maintenance().status();
            if (status.clusterId() != clusterId || status.leader() == 0) {
                return false;
            }
            try {
                etcd.kv().range(RangeQuery.key(HEALTH_KEY).countOnly());
                return true;
            } catch (EtcdException e) {
                if (e.kind() == EtcdException.Kind.DENIED) {
                    return true;
                }
                throw e;
            }
        }

        private static List<Pod> pods(RestoreContext context) {
            return context.target().podNames().stream()
                    .flatMap(name -> context.pod(name).stream())
                    .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                    .toList();
        }

        private <T> T call(RestoreContext context, Pod pod, MemberConnector.MemberCall<T> request)
                throws EtcdException, ProblemException {
            return etcd.call(context.restore(), context.target(), pod, request);
        }
    }
}
