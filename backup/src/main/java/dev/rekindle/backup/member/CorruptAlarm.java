package dev.rekindle.backup.member;

import dev.rekindle.backup.member.CrossMemberResult.MemberVerdict;
import dev.rekindle.backup.member.CrossMemberResult.Verdict;
import dev.rekindle.etcd.EtcdAlarm;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.EtcdMember.Role;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Handles a CORRUPT alarm for member ID 0, which means that etcd cannot identify the damaged member. etcd raises it
 * since 3.4.23 and 3.5.7; 3.6 does so only if no majority agrees ({@code corrupt.go}). {@link MemberChoice} handles
 * alarms that name a member.
 *
 * <p>A snapshot is accepted if a majority of voters has the same data, which is also the rule of etcd 3.6. One matching
 * member is not enough: two of five may share the same corruption.
 */
public final class CorruptAlarm {
    private static final String RAISED = "etcd has raised the alarm CORRUPT and cannot identify the damaged member; ";

    private CorruptAlarm() {}

    /**
     * Returns why the alarm prevents a backup, if that is clear before the snapshot.
     *
     * @param compares whether the members will be compared
     */
    public static Optional<String> rejectionReason(ClusterView cluster, boolean compares) {
        if (!isRaised(cluster)) {
            return Optional.empty();
        }
        if (voters(cluster) == 1) {
            return Optional.of(RAISED
                    + "this etcd has only one member, so its data cannot be confirmed; restore an earlier backup, or, if you know that the"
                    + " data is correct, clear the alarm with 'etcdctl alarm disarm' and back up again");
        }
        return compares
                ? Optional.empty()
                : Optional.of(RAISED + "a backup needs members that agree, so do not skip their comparison");
    }

    /** Returns why the alarm prevents publishing, given the result of the comparison. */
    public static Optional<String> rejectionReason(ClusterView cluster, EtcdMember source, CrossMemberResult result) {
        // The source counts as agreeing with its snapshot.
        long agreeing = 1
                + result.members().stream()
                        .filter(member -> member.verdict() == Verdict.EQUAL
                                && member.member().id() != source.id())
                        .count();
        if (!isRaised(cluster) || 2 * agreeing > voters(cluster)) {
            return Optional.empty();
        }
        String others = result.members().stream()
                .filter(member -> member.verdict() != Verdict.EQUAL)
                .map(CorruptAlarm::text)
                .collect(Collectors.joining(", "));
        return Optional.of(RAISED + "a backup needs more than half of the members to agree, and " + agreeing + " of "
                + voters(cluster) + " do (not " + others + "); bring the others back, or replace the damaged member");
    }

    static boolean isRaised(ClusterView cluster) {
        return cluster.alarms().contains(new EtcdAlarm(0, EtcdAlarm.Type.CORRUPT));
    }

    private static long voters(ClusterView cluster) {
        return cluster.members().stream()
                .filter(view -> view.member().role() == Role.VOTER)
                .count();
    }

    private static String text(MemberVerdict member) {
        return member.member().label() + ": " + member.reason();
    }
}
