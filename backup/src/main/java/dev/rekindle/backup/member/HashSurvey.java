package dev.rekindle.backup.member;

import dev.rekindle.backup.member.MemberHash.Reply;
import dev.rekindle.backup.member.MemberView.Observation;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Requests every member's HashKV at one revision. A member applies no write while it hashes, so this is for small databases. */
public final class HashSurvey {
    private final ClusterSurvey connections;
    private final Duration timeout;

    /** Creates a survey. {@code timeout} applies to each member. */
    public HashSurvey(ClusterSurvey connections, Duration timeout) {
        this.connections = connections;
        this.timeout = timeout;
    }

    /** Returns a result for each member, including learners and unreachable ones. */
    public List<MemberHash> queryHashes(ClusterView cluster, long revision) {
        return InParallel.map(cluster.members(), view -> queryHash(view, revision)).values().stream()
                .toList();
    }

    private MemberHash queryHash(MemberView view, long revision) {
        Reply reply = switch (view.observation()) {
            case Observation.Unreachable(String reason) -> new Reply.Silent(reason);
            case Observation.Seen(MemberStatus status) ->
                status.role() == EtcdMember.Role.LEARNER
                        ? new Reply.Silent("a learner does not hash")
                        : hash(view.member(), status, revision);
        };
        return new MemberHash(view.member(), reply);
    }

    private Reply hash(EtcdMember member, MemberStatus status, long revision) {
        Optional<EtcdConnection> connection = connections.connection(member.id());
        if (connection.isEmpty()) {
            return new Reply.Silent("no connection to it");
        }
        try {
            return ClusterSurvey.awaitRevision(connection.get(), revision)
                    ? new Reply.Hashed(status, connection.get().maintenance().hashKv(revision, timeout))
                    : new Reply.Silent("it has not reached revision " + revision);
        } catch (EtcdException e) {
            return new Reply.Silent(String.valueOf(e.getMessage()));
        }
    }
}
