package dev.rekindle.backup.member;

import dev.rekindle.backup.member.MemberView.Observation;
import dev.rekindle.backup.member.MemberView.Origin;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberList;
import dev.rekindle.etcd.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The status responses of several endpoints, in request order. */
record StatusResponses(Map<Endpoint, EndpointResult> byEndpoint) {

    /** The result for one endpoint. */
    sealed interface EndpointResult {
        record Status(EtcdConnection connection, MemberStatus status) implements EndpointResult {}

        record Failure(EtcdException cause) implements EndpointResult {}
    }

    /** A call that gives the same result on every member. */
    @FunctionalInterface
    interface ClusterCall<A> {
        A ask(EtcdConnection connection) throws EtcdException;
    }

    /** Returns the successful responses. */
    List<EndpointResult.Status> statuses() {
        return byEndpoint.values().stream()
                .filter(EndpointResult.Status.class::isInstance)
                .map(EndpointResult.Status.class::cast)
                .toList();
    }

    /** Builds a member list from the status responses alone. */
    MemberList members() {
        List<EtcdMember> members = statuses().stream()
                .map(answer -> new EtcdMember(
                        answer.status().memberId(),
                        "",
                        List.of(),
                        List.of(answer.connection().endpoint().toString()),
                        answer.status().role()))
                .distinct()
                .toList();
        return new MemberList(statuses().getFirst().status().clusterId(), members);
    }

    /** Fails when the endpoints belong to more than one cluster. */
    void requireOneCluster() throws EtcdException {
        List<EndpointResult.Status> statuses = statuses();
        for (EndpointResult.Status answer : statuses) {
            long expected = statuses.getFirst().status().clusterId();
            if (answer.status().clusterId() != expected) {
                throw EtcdException.foreignCluster(
                        answer.connection().endpoint(), answer.status().clusterId(), expected);
            }
        }
    }

    /**
     * Returns the first successful result. Otherwise throws the first failure with the others suppressed. Errors of
     * reachable members come first, because they are more informative.
     */
    <A> A firstSuccess(ClusterCall<A> question) throws EtcdException {
        var failures = new ArrayList<EtcdException>();
        for (EndpointResult.Status answer : statuses()) {
            try {
                return question.ask(answer.connection());
            } catch (EtcdException e) {
                failures.add(e);
            }
        }
        for (EndpointResult answer : byEndpoint.values()) {
            if (answer instanceof EndpointResult.Failure(EtcdException cause)) {
                failures.add(cause);
            }
        }
        EtcdException first = failures.getFirst();
        failures.stream().skip(1).forEach(first::addSuppressed);
        throw first;
    }

    /**
     * Returns the member's status or failure. Its origin is {@code ADVERTISED} if it responded on none of these
     * endpoints.
     */
    MemberView view(EtcdMember member) {
        for (EndpointResult.Status answer : statuses()) {
            if (answer.status().memberId() == member.id()) {
                return new MemberView(member, Origin.NAMED, new Observation.Seen(answer.status()));
            }
        }
        String unknown = member.name().isEmpty()
                ? "it has not started yet"
                : "none of the specified endpoints belongs to this member";
        return new MemberView(
                member,
                Origin.ADVERTISED,
                new Observation.Unreachable(failureOf(member).orElse(unknown)));
    }

    /** Returns the error from one of the member's client URLs, if any. */
    Optional<String> failureOf(EtcdMember member) {
        List<Endpoint> urls = endpoints(member);
        return byEndpoint.entrySet().stream()
                .filter(entry -> urls.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(EndpointResult.Failure.class::isInstance)
                .map(answer ->
                        String.valueOf(((EndpointResult.Failure) answer).cause().getMessage()))
                .findFirst();
    }

    /** Returns a member's client URLs, without Unix sockets and other unsupported schemes. */
    static List<Endpoint> endpoints(EtcdMember member) {
        return member.clientUrls().stream()
                .map(Endpoint::ofUrl)
                .flatMap(Optional::stream)
                .toList();
    }
}
