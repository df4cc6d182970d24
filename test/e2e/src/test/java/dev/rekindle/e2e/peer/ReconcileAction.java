package dev.rekindle.e2e.peer;

import dev.rekindle.testing.EtcdMember;
import dev.rekindle.testing.EtcdStatus;
import java.util.List;
import java.util.Optional;

/** The single action that a reconcile takes on a bootstrapped cluster. */
sealed interface ReconcileAction {
    /** etcd has more members than pods. */
    record RunOneMore() implements ReconcileAction {}

    /** There are more pods than members. */
    record RunOneLess() implements ReconcileAction {}

    /** A learner has caught up. */
    record Promote(long id) implements ReconcileAction {}

    /** Scale-out, which changes etcd's membership first. */
    record AddLearner(int ordinal) implements ReconcileAction {}

    /** Scale-in, which changes etcd's membership first. */
    record Remove(long id) implements ReconcileAction {}

    record Wait(String what) implements ReconcileAction {}

    /** Nothing needs to change. */
    record Settled() implements ReconcileAction {}

    /** As upstream: a learner has caught up at nine tenths of the leader's revision. */
    double CAUGHT_UP = 0.9;

    /** Returns the next action towards {@code size} members, given the running ordinals. */
    static ReconcileAction next(int size, List<Integer> ordinals, OperatorView view) {
        int members = view.members().size();
        if (ordinals.size() != members) {
            return ordinals.size() < members ? new RunOneMore() : new RunOneLess();
        }
        Optional<EtcdStatus> leader = view.leader();
        if (leader.isEmpty()) {
            return new Wait("a leader");
        }
        if (view.members().stream().anyMatch(member -> member.role() == EtcdMember.Role.LEARNER)) {
            return view.learner()
                    .filter(learner ->
                            learner.revision() >= CAUGHT_UP * leader.get().revision())
                    .<ReconcileAction>map(learner -> new Promote(learner.memberId()))
                    .orElseGet(() -> new Wait("a learner to catch up"));
        }
        if (ordinals.size() < size) {
            return new AddLearner(ordinals.size());
        }
        if (ordinals.size() > size) {
            return Optional.ofNullable(view.answers().get(ordinals.getLast()))
                    .<ReconcileAction>map(last -> new Remove(last.memberId()))
                    .orElseGet(() -> new Wait("the last member to answer"));
        }
        return new Settled();
    }
}
