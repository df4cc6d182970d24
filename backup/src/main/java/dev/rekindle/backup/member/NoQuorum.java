package dev.rekindle.backup.member;

import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.EtcdMember;
import dev.rekindle.backup.etcd.MemberList;
import dev.rekindle.backup.member.StatusResponses.EndpointResult;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the error for lost quorum, which lists the surviving members by revision. */
final class NoQuorum {
    private NoQuorum() {}

    /** Adds the survivors to a failure caused by lost quorum. Returns other failures unchanged. */
    static EtcdException explain(EtcdException failure, StatusResponses answers, MemberList list) {
        List<EndpointResult.Status> survivors = answers.statuses().stream()
                .sorted(Comparator.comparingLong((EndpointResult.Status answer) ->
                                answer.status().revision())
                        .reversed())
                .toList();
        // A learner rejects the call before it checks for a leader.
        boolean onlyLearners = failure.kind() == EtcdException.Kind.LEARNER
                && survivors.stream().allMatch(answer -> answer.status().leader() == 0);
        if (!(mayHaveCaused(failure) || onlyLearners) || survivors.isEmpty()) {
            return failure;
        }
        String revisions = survivors.stream()
                .map(answer -> name(answer, list) + " is at revision "
                        + answer.status().revision())
                .collect(Collectors.joining(", "));
        return EtcdException.withoutQuorum(
                failure, revisions, survivors.getFirst().connection().endpoint());
    }

    /** Returns whether lost quorum may have caused the failure. */
    static boolean mayHaveCaused(EtcdException failure) {
        return failure.kind() == EtcdException.Kind.NO_LEADER || failure.kind() == EtcdException.Kind.TIMEOUT;
    }

    private static String name(EndpointResult.Status answer, MemberList list) {
        return "member "
                + list.members().stream()
                        .filter(member -> member.id() == answer.status().memberId())
                        .findFirst()
                        .map(EtcdMember::label)
                        .orElse(Long.toHexString(answer.status().memberId()));
    }
}
