package dev.rekindle.backup.member;

import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.EtcdMember;
import dev.rekindle.backup.etcd.MemberStatus;
import dev.rekindle.backup.member.MemberHash.Reply;
import dev.rekindle.backup.member.MemberView.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Requests every member's HashKV at one revision. Each member reads its whole database. */
public final class HashSurvey {
    /** How long a follower may take to reach the snapshot's revision. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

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
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        while (true) {
            try {
                return new Reply.Hashed(status, connection.get().maintenance().hashKv(revision, timeout));
            } catch (EtcdException e) {
                boolean behind = e.kind() == EtcdException.Kind.FUTURE_REVISION && System.nanoTime() < deadline;
                if (!behind || !pause()) {
                    return new Reply.Silent(String.valueOf(e.getMessage()));
                }
            }
        }
    }

    private static boolean pause() {
        try {
            TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
