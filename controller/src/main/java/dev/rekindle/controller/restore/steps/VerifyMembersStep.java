package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.InjectedPod.InitContainerResult;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.MemberPodState;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft.AftermathReports;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.state.RestoreTimingsBuilder;
import dev.rekindle.controller.restore.state.RestoredMemberBuilder;
import dev.rekindle.controller.restore.steps.MemberVerifier.ExpectedData;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdException;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies each restored member, checks that all agree, and records their IDs and hashes. The phase {@code Proving}
 * starts after this step has succeeded.
 */
public final class VerifyMembersStep implements RestoreStep {
    private final MemberConnector etcd;

    public VerifyMembersStep(MemberConnector etcd) {
        this.etcd = etcd;
    }

    @Override
    public StepResult run(RestoreContext context) throws ProblemException {
        var results = new ArrayList<MemberVerification.Passed>();
        var members = new ArrayList<RestoredMember>();
        for (MemberPodState podState : context.podStates()) {
            if (!podState.getsSnapshot()) {
                members.add(context.report(podState));
                continue;
            }
            MemberVerification result = verify(context, podState.pod().orElseThrow(), results);
            switch (result) {
                case MemberVerification.Failed(Reason reason, String message) -> {
                    return new StepResult.Failed(reason, podState.role().pod() + ": " + message);
                }
                case MemberVerification.NotYet(Reason reason, String message) -> {
                    return new StepResult.Wait(reason, podState.role().pod() + ": " + message);
                }
                case MemberVerification.Passed verified -> {
                    results.add(verified);
                    members.add(verified(context.report(podState), verified));
                }
            }
        }
        return compareAndRecord(context, results, members);
    }

    private static StepResult compareAndRecord(
            RestoreContext context, List<MemberVerification.Passed> results, List<RestoredMember> members) {
        MemberVerification.Passed first = results.getFirst();
        for (MemberVerification.Passed other : results) {
            Optional<StepResult> mismatch = compare(first, other);
            if (mismatch.isPresent()) {
                return mismatch.get();
            }
        }
        context.status().members(members);
        restoredPods(context).findFirst().ifPresent(pod -> context.status().snapshot(contents(context, pod)));
        context.podStates().stream()
                .flatMapToLong(podState ->
                        podState.result().map(InitContainerResult::elapsedMillis).orElse(OptionalLong.empty()).stream())
                .max()
                .ifPresent(slowest -> context.status()
                        .timings(RestoreTimingsBuilder.builder()
                                .localizeMilliseconds(slowest)
                                .build()));
        context.status()
                .aftermath(AftermathReports.withVerifiedMember(
                        context.status().aftermath(), first.clusterId(), first.revision()));
        String message = "the restored members are verified; waiting for the cluster to reach its full size";
        context.draft().transition(RestorePhase.PROVING, Reason.RUNNING, message);
        return new StepResult.Done();
    }

    private static Optional<StepResult> compare(MemberVerification.Passed first, MemberVerification.Passed other) {
        String differ = "members " + Long.toHexString(first.memberId()) + " and " + Long.toHexString(other.memberId())
                + " differ (";
        if (other.clusterId() != first.clusterId()) {
            return Optional.of(new StepResult.Failed(
                    Reason.PROOF_FAILED,
                    differ + "cluster " + Long.toHexString(first.clusterId()) + " and "
                            + Long.toHexString(other.clusterId()) + "); do not use them"));
        }
        if (first.hash().isEmpty() || other.hash().isEmpty()) {
            return Optional.empty();
        }
        Hash ours = first.hash().get();
        Hash theirs = other.hash().get();
        if (!theirs.isComparableTo(ours)) {
            return Optional.of(
                    new StepResult.Wait(Reason.RUNNING, "the members were hashed at different revisions; retrying"));
        }
        return theirs.value() == ours.value()
                ? Optional.empty()
                : Optional.of(new StepResult.Failed(
                        Reason.PROOF_FAILED,
                        differ + "HashKV at revision " + ours.revision() + " " + ours.hex() + " and " + theirs.hex()
                                + "); do not use them"));
    }

    /** Returns the snapshot as recorded with the backup, or else as the init container found it. */
    private static SnapshotReport contents(RestoreContext context, Pod pod) {
        return RestoredHash.of(pod)
                .map(bytes -> bytes.complete(context.snapshot()))
                .orElse(context.snapshot());
    }

    /** All members are restored from the same bytes, so the result of one init container is valid for all. */
    private static ExpectedData expected(RestoreContext context, Pod pod) {
        return restoredPods(context)
                .flatMap(restored -> ExpectedData.of(restored).stream())
                .findFirst()
                .orElseGet(() -> ExpectedData.recorded(contents(context, pod), context.revisionBump()));
    }

    private MemberVerification verify(RestoreContext context, Pod pod, List<MemberVerification.Passed> before)
            throws ProblemException {
        if (pod.getStatus() == null || pod.getStatus().getPodIP() == null) {
            return new MemberVerification.NotYet(Reason.WAITING_FOR_PODS, "has no address yet");
        }
        var verification = new MemberVerifier(expected(context, pod), context.restoredClusterId());
        try {
            return etcd.call(
                    context.restore(),
                    context.target(),
                    pod,
                    member -> before.isEmpty()
                            ? verification.verify(member)
                            : verification.verify(
                                    member, before.getFirst().hash().map(Hash::revision)));
        } catch (EtcdException e) {
            return new MemberVerification.NotYet(Reason.RUNNING, String.valueOf(e.getMessage()));
        }
    }

    private static RestoredMember verified(RestoredMember member, MemberVerification.Passed verification) {
        return RestoredMemberBuilder.builder(member)
                .state(MemberState.PROVED.toString())
                .memberId(Long.toHexString(verification.memberId()))
                .hashKv(verification.hash().map(Hash::hex).orElse(null))
                .build();
    }

    private static Stream<Pod> restoredPods(RestoreContext context) {
        return context.podStates().stream()
                .filter(MemberPodState::getsSnapshot)
                .flatMap(podState -> podState.pod().stream());
    }

    /**
     * What the init container computed from the restored bytes. It substitutes for a missing manifest. A tenant's pod
     * writes it, so it can only make the verification fail.
     *
     * @param compactRevision used for the hash; -1 if never compacted, null without a hash
     * @param hashKv eight hex digits; null if the rows did not fit into memory
     * @param liveKeys null if the rows did not fit into memory
     */
    record RestoredHash(
            long revision,
            @Nullable Long compactRevision,
            @Nullable String hashKv,
            @Nullable Long totalKeys,
            @Nullable Long liveKeys) {

        /** Reads the init container's last result. Empty if it had nothing to do or reported nothing. */
        static Optional<RestoredHash> of(Pod pod) {
            return InjectedPod.lastTermination(pod)
                    .map(ContainerStateTerminated::getMessage)
                    .map(OutputLine::last)
                    .filter(line -> line.number(NumberField.REVISION).isPresent())
                    .map(line -> new RestoredHash(
                            line.number(NumberField.REVISION).orElse(0L),
                            line.number(NumberField.COMPACT_REVISION).orElse(null),
                            line.text(TextField.HASH_KV).isEmpty() ? null : line.text(TextField.HASH_KV),
                            line.number(NumberField.TOTAL_KEYS).orElse(null),
                            line.number(NumberField.LIVE_KEYS).orElse(null)));
        }

        /** Fills in the report of a snapshot without a manifest. Returns any other report unchanged. */
        SnapshotReport complete(SnapshotReport known) {
            if (known.totalKeys() > 0) {
                return known;
            }
            return new SnapshotReport(
                    known.size(),
                    known.sha256(),
                    revision,
                    compactRevision == null || compactRevision < 0 ? null : compactRevision,
                    hashKv,
                    null,
                    totalKeys == null ? 0 : totalKeys,
                    liveKeys,
                    null,
                    known.storageVersion(),
                    known.clusterVersion(),
                    known.authEnabled(),
                    known.alarms());
        }
    }
}
