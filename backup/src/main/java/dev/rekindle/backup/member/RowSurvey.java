package dev.rekindle.backup.member;

import dev.rekindle.backup.member.CrossMemberResult.MemberVerdict;
import dev.rekindle.backup.member.CrossMemberResult.Method;
import dev.rekindle.backup.member.CrossMemberResult.Verdict;
import dev.rekindle.backup.member.MemberView.Observation;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.snapshot.RowChecksums;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Compares a snapshot row by row with the snapshots of other members, one member at a time and followers first. It stops
 * at the first member that confirms the snapshot. After a difference or a CORRUPT alarm it reads all, to find a majority.
 */
public final class RowSurvey {
    private static final String TOO_MANY_ROWS =
            "the checksums of the rows do not fit into an eighth of Rekindle's heap; give it more memory";

    private final ClusterSurvey connections;
    private final StreamLimits limits;
    private final MemberScan.Progress progress;

    /** Creates a survey. {@code limits} and {@code progress} apply to each member's stream. */
    public RowSurvey(ClusterSurvey connections, StreamLimits limits, MemberScan.Progress progress) {
        this.connections = connections;
        this.limits = limits;
        this.progress = progress;
    }

    /**
     * Returns a verdict for each member, including those that were not read.
     *
     * @param snapshot the rows of the source's snapshot; empty if they did not fit into memory
     * @param revision the snapshot's revision
     */
    public CrossMemberResult compare(
            ClusterView cluster, long sourceId, Optional<RowChecksums> snapshot, long revision) {
        Map<Long, MemberVerdict> others = new HashMap<>();
        for (MemberView view : followersFirst(cluster)) {
            if (view.member().id() == sourceId) {
                continue;
            }
            boolean confirmed =
                    has(others, Verdict.EQUAL) && !has(others, Verdict.DIFFERS) && !CorruptAlarm.isRaised(cluster);
            MemberVerdict verdict = switch (view.observation()) {
                case Observation.Unreachable(String reason) -> unknown(view, reason);
                case Observation.Seen(MemberStatus status)
                when status.role() == EtcdMember.Role.LEARNER -> unknown(view, "a learner serves no snapshot");
                case Observation.Seen _ when confirmed -> unknown(view, "not read, since another member agrees");
                case Observation.Seen _ ->
                    snapshot.map(rows -> compare(view, rows, revision)).orElseGet(() -> unknown(view, TOO_MANY_ROWS));
            };
            others.put(view.member().id(), verdict);
        }
        List<MemberVerdict> verdicts = cluster.members().stream()
                .map(view -> others.getOrDefault(view.member().id(), source(view, others)))
                .toList();
        return CrossMemberResult.byMajority(Method.ROWS, sourceId, verdicts);
    }

    /** The source agrees with its own snapshot, which says something only beside another member. */
    private static MemberVerdict source(MemberView view, Map<Long, MemberVerdict> others) {
        return has(others, Verdict.EQUAL) || has(others, Verdict.DIFFERS)
                ? verdict(view, Verdict.EQUAL, OptionalLong.empty(), "")
                : unknown(view, "no other member was compared with its snapshot");
    }

    private MemberVerdict compare(MemberView view, RowChecksums snapshot, long revision) {
        Optional<EtcdConnection> connection =
                connections.connection(view.member().id());
        if (connection.isEmpty()) {
            return unknown(view, "no connection to it");
        }
        try {
            if (!ClusterSurvey.awaitRevision(connection.get(), revision)) {
                return unknown(view, "it has not reached revision " + revision);
            }
            return new MemberScan(connection.get(), limits, progress)
                    .rows()
                    .map(rows -> judge(view, snapshot.compare(rows)))
                    .orElseGet(() -> unknown(view, TOO_MANY_ROWS));
        } catch (EtcdException e) {
            return unknown(view, String.valueOf(e.getMessage()));
        }
    }

    private static MemberVerdict judge(MemberView view, RowChecksums.Comparison rows) {
        var compared = OptionalLong.of(rows.equal() + rows.differing());
        if (rows.firstDifference().isPresent()) {
            return verdict(
                    view,
                    Verdict.DIFFERS,
                    compared,
                    rows.differing() + " of " + compared.getAsLong() + " rows differ, the first at revision "
                            + rows.firstDifference().getAsLong());
        }
        return rows.equal() > 0
                ? verdict(view, Verdict.EQUAL, compared, "")
                : unknown(view, "it has none of the snapshot's rows any more");
    }

    private static List<MemberView> followersFirst(ClusterView cluster) {
        return cluster.members().stream()
                .sorted(Comparator.comparing(
                        view -> view.status().filter(MemberStatus::isLeader).isPresent()))
                .toList();
    }

    private static boolean has(Map<Long, MemberVerdict> members, Verdict wanted) {
        return members.values().stream().anyMatch(member -> member.verdict() == wanted);
    }

    private static MemberVerdict unknown(MemberView view, String reason) {
        return verdict(view, Verdict.UNKNOWN, OptionalLong.empty(), reason);
    }

    private static MemberVerdict verdict(MemberView view, Verdict verdict, OptionalLong rows, String reason) {
        return new MemberVerdict(
                view.member(), verdict, view.status().map(MemberStatus::version), Optional.empty(), rows, reason);
    }
}
