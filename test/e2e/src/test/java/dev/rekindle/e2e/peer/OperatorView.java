package dev.rekindle.e2e.peer;

import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The operator's view of a cluster.
 *
 * @param members the list from the first member that responds
 * @param answers each member's status, by ordinal
 * @param silent the first failure
 */
record OperatorView(
        List<EtcdMember> members, Map<Integer, EtcdStatus> answers, Optional<MemberUnreachableException> silent) {
    OperatorView {
        members = List.copyOf(members);
        answers = Map.copyOf(answers);
    }

    /** Queries as many pods as there are members, from the first. Surplus pods are ignored. */
    static OperatorView of(Membership etcd, List<Integer> ordinals) {
        List<EtcdMember> members = believed(etcd, ordinals);
        var answers = new TreeMap<Integer, EtcdStatus>();
        Optional<MemberUnreachableException> silent = Optional.empty();
        for (int ordinal : ordinals.subList(0, Math.min(ordinals.size(), members.size()))) {
            try {
                answers.put(ordinal, etcd.status(ordinal));
            } catch (MemberUnreachableException e) {
                silent = silent.or(() -> Optional.of(e));
            }
        }
        return new OperatorView(members, answers, silent);
    }

    Optional<EtcdStatus> leader() {
        return answers.values().stream()
                .filter(status -> status.leader() == status.memberId())
                .findFirst();
    }

    Optional<EtcdStatus> learner() {
        return answers.values().stream()
                .filter(status -> status.role() == EtcdMember.Role.LEARNER)
                .findFirst();
    }

    boolean hasQuorum() {
        return answers.size() > members.size() / 2;
    }

    private static List<EtcdMember> believed(Membership etcd, List<Integer> ordinals) {
        for (int ordinal : ordinals.subList(0, ordinals.size() - 1)) {
            try {
                return etcd.members(ordinal);
            } catch (MemberUnreachableException e) {
                // Try the next member.
            }
        }
        return etcd.members(ordinals.getLast());
    }
}
