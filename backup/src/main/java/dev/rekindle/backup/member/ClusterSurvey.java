package dev.rekindle.backup.member;

import dev.rekindle.backup.member.MemberView.Observation;
import dev.rekindle.backup.member.StatusResponses.EndpointResult;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdAlarm;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberList;
import dev.rekindle.etcd.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Connects to the members of a cluster and collects their status. Two endpoints with the same member ID count once. Not
 * thread-safe.
 */
public final class ClusterSurvey implements AutoCloseable {
    /** Followers are often briefly behind. One counts as lagging only after this time. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

    /** How long a follower may take to reach the revision of a snapshot. */
    private static final Duration SNAPSHOT_CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final List<Endpoint> named;
    private final ConnectionOptions options;
    private final MemberDiscovery discovery;
    private final Map<Endpoint, EtcdConnection> connections = new HashMap<>();
    private final Map<Long, EtcdConnection> byMember = new HashMap<>();

    /** Prepares a survey; nothing is sent until {@link #inspect()}. */
    public ClusterSurvey(List<Endpoint> named, ConnectionOptions options, MemberDiscovery discovery) {
        if (named.isEmpty()) {
            throw new IllegalArgumentException("no endpoint was specified");
        }
        this.named = List.copyOf(new LinkedHashSet<>(named));
        this.options = options;
        this.discovery = discovery;
    }

    /**
     * Queries every member. Fails with {@link EtcdException} if no specified endpoint responds, they belong to
     * different clusters, or there is no quorum. A single unreachable member is part of the result.
     */
    public ClusterView inspect() throws EtcdException {
        StatusResponses answers = queryStatuses(named);
        answers.requireOneCluster();
        MemberList list = members(answers);
        long revision;
        try {
            revision = answers.firstSuccess(connection -> connection.kv().linearizableRevision());
        } catch (EtcdException e) {
            throw NoQuorum.explain(e, answers, list);
        }
        List<EtcdAlarm> alarms =
                answers.firstSuccess(connection -> connection.maintenance().alarms());
        List<MemberView> views =
                new ArrayList<>(list.members().stream().map(answers::view).toList());
        if (discovery == MemberDiscovery.ADVERTISED) {
            discover(views);
        }
        views.replaceAll(view -> caughtUp(view, revision));
        return new ClusterView(list.clusterId(), revision, views, alarms);
    }

    /**
     * Queries the single specified endpoint without quorum. The member can still stream a snapshot, but its data may be
     * stale and it cannot list alarms.
     */
    public ClusterView inspectSurvivor() throws EtcdException {
        StatusResponses answers = queryStatuses(named);
        MemberList list;
        try {
            list = members(answers);
        } catch (EtcdException e) {
            throw options.login().isPresent() && NoQuorum.mayHaveCaused(e) ? EtcdException.loginWithoutQuorum(e) : e;
        }
        return new ClusterView(
                list.clusterId(), 0, list.members().stream().map(answers::view).toList(), List.of());
    }

    /** Returns the connection to a member that has responded. */
    public Optional<EtcdConnection> connection(long memberId) {
        return Optional.ofNullable(byMember.get(memberId));
    }

    /** Waits briefly until a member has reached the revision of a snapshot. Returns false on an interrupt too. */
    static boolean awaitRevision(EtcdConnection member, long revision) throws EtcdException {
        long deadline = System.nanoTime() + SNAPSHOT_CATCH_UP_TIMEOUT.toNanos();
        try {
            while (member.maintenance().status().revision() < revision) {
                if (System.nanoTime() > deadline) {
                    return false;
                }
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        connections.values().forEach(EtcdConnection::close);
        connections.clear();
        byMember.clear();
    }

    /**
     * Lists the members. A self-advertising grpc-proxy lists only itself, without an ID; the status responses are used
     * then.
     */
    private static MemberList members(StatusResponses answers) throws EtcdException {
        MemberList list =
                answers.firstSuccess(connection -> connection.maintenance().members());
        return list.members().stream().anyMatch(member -> member.id() != 0) ? list : answers.members();
    }

    private StatusResponses queryStatuses(List<Endpoint> endpoints) throws EtcdException {
        for (Endpoint endpoint : endpoints) {
            if (!connections.containsKey(endpoint)) {
                connections.put(endpoint, EtcdConnection.open(endpoint, options));
            }
        }
        var answers = new StatusResponses(InParallel.map(endpoints, this::queryStatus));
        answers.statuses()
                .forEach(answer -> byMember.putIfAbsent(answer.status().memberId(), answer.connection()));
        return answers;
    }

    private EndpointResult queryStatus(Endpoint endpoint) {
        EtcdConnection connection = connections.get(endpoint);
        if (connection == null) {
            throw new IllegalStateException(endpoint + " was not connected");
        }
        try {
            return new EndpointResult.Status(
                    connection, connection.maintenance().status());
        } catch (EtcdException e) {
            return new EndpointResult.Failure(e);
        }
    }

    private void discover(List<MemberView> views) throws EtcdException {
        List<Endpoint> unknown = views.stream()
                .filter(view -> view.observation() instanceof Observation.Unreachable)
                .flatMap(view -> StatusResponses.endpoints(view.member()).stream())
                .filter(endpoint -> !named.contains(endpoint))
                .distinct()
                .toList();
        StatusResponses answers = queryStatuses(unknown);
        views.replaceAll(view -> {
            if (view.observation() instanceof Observation.Seen) {
                return view;
            }
            MemberView asked = answers.view(view.member());
            return switch (asked.observation()) {
                case Observation.Seen seen -> view.with(seen);
                case Observation.Unreachable unreachable ->
                    answers.failureOf(view.member()).isPresent() ? view.with(unreachable) : view;
            };
        });
    }

    private MemberView caughtUp(MemberView view, long revision) {
        MemberView newest = view;
        long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        while (newest.observation() instanceof Observation.Seen(MemberStatus status)
                && status.leader() != 0
                && status.revision() < revision
                && System.nanoTime() < deadline) {
            try {
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
                EtcdConnection connection = byMember.get(view.member().id());
                if (connection == null) {
                    return newest;
                }
                newest = newest.with(
                        new Observation.Seen(connection.maintenance().status()));
            } catch (EtcdException e) {
                return newest.with(new Observation.Unreachable(String.valueOf(e.getMessage())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return newest;
            }
        }
        return newest;
    }

    /** Builds the error for lost quorum, which lists the surviving members by revision. */
    static final class NoQuorum {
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
}
