package dev.rekindle.backup.member;

import dev.rekindle.backup.member.MemberView.Observation;
import dev.rekindle.etcd.EtcdAlarm;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects the source member of a snapshot. etcd itself also serves snapshots from learners, leaderless members and
 * lagging members, so they are rejected here.
 *
 * @param chosen a specified, up-to-date voter with a leader; followers are preferred, to reduce the leader's load
 */
public record MemberChoice(Optional<Candidate> chosen, List<Rejection> rejected) {

    /** An eligible member. */
    public record Candidate(EtcdMember member, MemberStatus status) {}

    /** An ineligible member, with a reason for users. */
    public record Rejection(EtcdMember member, String reason) {}

    public MemberChoice {
        rejected = List.copyOf(rejected);
    }

    /**
     * Selects a member.
     *
     * @param suspects members that failed an earlier attempt, by id, with the reason
     */
    public static MemberChoice of(ClusterView cluster, Map<Long, String> suspects) {
        var candidates = new ArrayList<Candidate>();
        var rejected = new ArrayList<Rejection>();
        for (MemberView view : cluster.members()) {
            switch (view.observation()) {
                case Observation.Unreachable(String reason) -> rejected.add(new Rejection(view.member(), reason));
                case Observation.Seen(MemberStatus status) -> {
                    Optional<String> rejectionReason = rejectionReason(cluster, suspects, view, status);
                    rejectionReason.ifPresentOrElse(
                            reason -> rejected.add(new Rejection(view.member(), reason)),
                            () -> candidates.add(new Candidate(view.member(), status)));
                }
            }
        }
        Optional<Candidate> best = candidates.stream().min(preference());
        return new MemberChoice(best, rejected);
    }

    /**
     * Selects the responding member of a cluster without quorum, without eligibility checks.
     *
     * @param suspects as for {@link #of}
     */
    public static MemberChoice survivor(ClusterView cluster, Map<Long, String> suspects) {
        for (MemberView view : cluster.members()) {
            if (view.observation() instanceof Observation.Seen(MemberStatus status)
                    && !suspects.containsKey(view.member().id())) {
                return new MemberChoice(Optional.of(new Candidate(view.member(), status)), List.of());
            }
        }
        return new MemberChoice(Optional.empty(), List.of());
    }

    /** Lists the rejected members and their reasons in one line. */
    public String explanation() {
        return rejected.stream()
                .map(rejection -> rejection.member().label() + ": " + rejection.reason())
                .reduce((a, b) -> a + "; " + b)
                .orElse("no member is known");
    }

    private static Optional<String> rejectionReason(
            ClusterView cluster, Map<Long, String> suspects, MemberView view, MemberStatus status) {
        long id = view.member().id();
        if (suspects.containsKey(id)) {
            return Optional.of(suspects.get(id));
        }
        if (view.member().role() == EtcdMember.Role.LEARNER || status.role() == EtcdMember.Role.LEARNER) {
            return Optional.of("it is a learner");
        }
        if (status.leader() == 0) {
            return Optional.of("it has no leader");
        }
        if (cluster.alarms().contains(new EtcdAlarm(id, EtcdAlarm.Type.CORRUPT))) {
            return Optional.of("it has the alarm CORRUPT");
        }
        if (status.revision() < cluster.linearizableRevision()) {
            return Optional.of(
                    "it lags: revision " + status.revision() + ", the cluster has " + cluster.linearizableRevision());
        }
        if (view.origin() == MemberView.Origin.ADVERTISED) {
            return Optional.of("no endpoint was specified for it");
        }
        return Optional.empty();
    }

    /** Prefers followers, then the highest applied index. The ID breaks ties. */
    private static Comparator<Candidate> preference() {
        return Comparator.comparing((Candidate candidate) -> candidate.status().isLeader())
                .thenComparing(Comparator.comparingLong(
                                (Candidate candidate) -> candidate.status().appliedIndex())
                        .reversed())
                .thenComparing(candidate -> candidate.member().id(), Long::compareUnsigned);
    }
}
