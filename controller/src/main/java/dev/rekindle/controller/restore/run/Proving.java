package dev.rekindle.controller.restore.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.restore.run.InjectedPod.LocalizeEnd;
import dev.rekindle.controller.restore.run.MemberNews.MemberState;
import dev.rekindle.controller.restore.run.MemberProof.ExpectedData;
import dev.rekindle.controller.restore.run.MemberProof.ProofResult;
import dev.rekindle.controller.restore.run.MemberProof.ProofResult.Hash;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.status.ProblemException;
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
final class Proving implements RestoreStep {
    private final MemberEtcd etcd;

    Proving(MemberEtcd etcd) {
        this.etcd = etcd;
    }

    @Override
    public StepResult run(Run context) throws ProblemException {
        var proofs = new ArrayList<ProofResult.Proved>();
        var members = new ArrayList<RestoredMember>();
        for (MemberNews news : context.news()) {
            if (!news.isRestored()) {
                members.add(context.report(news));
                continue;
            }
            ProofResult result = prove(context, news.pod().orElseThrow(), proofs);
            switch (result) {
                case ProofResult.Broken(Reason reason, String message) -> {
                    return new StepResult.Failed(reason, news.role().pod() + ": " + message);
                }
                case ProofResult.NotYet(Reason reason, String message) -> {
                    return new StepResult.Wait(reason, news.role().pod() + ": " + message);
                }
                case ProofResult.Proved proved -> {
                    proofs.add(proved);
                    members.add(proved(context.report(news), proved));
                }
            }
        }
        return agreed(context, proofs, members);
    }

    private static StepResult agreed(Run context, List<ProofResult.Proved> proofs, List<RestoredMember> members) {
        ProofResult.Proved first = proofs.getFirst();
        for (ProofResult.Proved other : proofs) {
            Hash hash = other.hash();
            if (other.clusterId() != first.clusterId()
                    || (hash.comparesTo(first.hash())
                            && hash.value() != first.hash().value())) {
                return new StepResult.Failed(
                        Reason.PROOF_FAILED,
                        "members " + Long.toHexString(first.memberId()) + " and " + Long.toHexString(other.memberId())
                                + " differ (cluster " + Long.toHexString(first.clusterId()) + " and "
                                + Long.toHexString(other.clusterId()) + ", HashKV at revision " + hash.revision() + " "
                                + first.hash().hex() + " and " + hash.hex() + "); do not use them");
            }
            if (!hash.comparesTo(first.hash())) {
                return new StepResult.Wait(Reason.RUNNING, "the members were hashed at different revisions; retrying");
            }
        }
        context.status().members(members);
        restoredPods(context).findFirst().ifPresent(pod -> context.status().snapshot(contents(context, pod)));
        context.news().stream()
                .flatMapToLong(news -> news.end().map(LocalizeEnd::elapsedMillis).orElse(OptionalLong.empty()).stream())
                .max()
                .ifPresent(slowest -> context.status()
                        .timings(RestoreTimingsBuilder.builder()
                                .localizeMilliseconds(slowest)
                                .build()));
        context.status().aftermath(Aftermath.restored(context.status().aftermath(), first));
        String message = "the restored members are verified; waiting for the cluster to reach its full size";
        context.draft().say(RestorePhase.PROVING, Reason.RUNNING, message);
        return new StepResult.Done();
    }

    /** Returns the snapshot as recorded with the backup, or else as the init container found it. */
    private static SnapshotReport contents(Run context, Pod pod) {
        return RestoredBytes.of(pod)
                .map(bytes -> bytes.complete(context.snapshot()))
                .orElse(context.snapshot());
    }

    /** All members are restored from the same bytes, so the result of one init container is valid for all. */
    private static ExpectedData expected(Run context, Pod pod) {
        return restoredPods(context)
                .flatMap(restored -> ExpectedData.of(restored).stream())
                .findFirst()
                .orElseGet(() -> ExpectedData.recorded(contents(context, pod), context.bump()));
    }

    private ProofResult prove(Run context, Pod pod, List<ProofResult.Proved> before) throws ProblemException {
        if (pod.getStatus() == null || pod.getStatus().getPodIP() == null) {
            return new ProofResult.NotYet(Reason.WAITING_FOR_PODS, "has no address yet");
        }
        var proof = new MemberProof(expected(context, pod), context.restoredClusterId());
        try {
            return etcd.ask(
                    context.restore(),
                    context.target(),
                    pod,
                    member -> before.isEmpty()
                            ? proof.verify(member)
                            : proof.verify(member, before.getFirst().hash().revision()));
        } catch (EtcdException e) {
            return new ProofResult.NotYet(Reason.RUNNING, String.valueOf(e.getMessage()));
        }
    }

    private static RestoredMember proved(RestoredMember member, ProofResult.Proved proof) {
        return RestoredMemberBuilder.builder(member)
                .state(MemberState.PROVED.toString())
                .memberId(Long.toHexString(proof.memberId()))
                .hashKv(proof.hash().hex())
                .build();
    }

    private static Stream<Pod> restoredPods(Run context) {
        return context.news().stream().filter(MemberNews::isRestored).flatMap(news -> news.pod().stream());
    }

    /**
     * What the init container computed from the restored bytes. It substitutes for a missing manifest. A tenant's pod
     * writes it, so it can only make the verification fail.
     *
     * @param compactRevision used for the hash; -1 if never compacted, null without a hash
     * @param hashKv eight hex digits; null if the rows did not fit into memory
     * @param liveKeys null if the rows did not fit into memory
     */
    record RestoredBytes(
            long revision,
            @Nullable Long compactRevision,
            @Nullable String hashKv,
            @Nullable Long totalKeys,
            @Nullable Long liveKeys) {

        /** Reads the init container's last result. Empty if it had nothing to do or reported nothing. */
        static Optional<RestoredBytes> of(Pod pod) {
            return InjectedPod.lastEnd(pod)
                    .map(ContainerStateTerminated::getMessage)
                    .map(LocalizeEnd::line)
                    .filter(line -> line.path("revision").isIntegralNumber())
                    .map(line -> new RestoredBytes(
                            line.path("revision").asLong(),
                            number(line, "compactRevision"),
                            line.path("hashKv").isTextual()
                                    ? line.path("hashKv").asText()
                                    : null,
                            number(line, "totalKeys"),
                            number(line, "liveKeys")));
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

        private static @Nullable Long number(JsonNode line, String name) {
            return line.path(name).isIntegralNumber() ? line.path(name).asLong() : null;
        }
    }
}
