package dev.rekindle.testing;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The members of a cluster, as {@code --initial-cluster} and {@code etcdutl snapshot restore} need them before any
 * starts.
 *
 * @param members at least one
 * @param token etcd's {@code --initial-cluster-token}
 */
public record ClusterPlan(List<MemberPlan> members, String token) implements AutoCloseable {
    public ClusterPlan {
        members = List.copyOf(members);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("a cluster has at least one member");
        }
    }

    /** Plans the members {@code m1}, {@code m2}, ... on 127.0.0.1, without TLS. */
    public static ClusterPlan loopback(int members) {
        List<MemberPlan> plans = IntStream.rangeClosed(1, members)
                .mapToObj(i -> MemberPlan.loopback("m" + i))
                .toList();
        return new ClusterPlan(plans, "rekindle-test");
    }

    /** Enables TLS for clients and peers. */
    public ClusterPlan withTls() {
        return new ClusterPlan(members.stream().map(MemberPlan::withTls).toList(), token);
    }

    public ClusterPlan withToken(String other) {
        return new ClusterPlan(members, other);
    }

    /** Returns the value of {@code --initial-cluster}. */
    public String initialCluster() {
        return members.stream().map(MemberPlan::initialCluster).collect(Collectors.joining(","));
    }

    /** Client URLs of all members, comma-separated: the value of etcdctl's {@code --endpoints}. */
    public String endpoints() {
        return members.stream().map(MemberPlan::clientUrl).collect(Collectors.joining(","));
    }

    /** Releases the ports of all members. */
    @Override
    public void close() {
        members.forEach(MemberPlan::close);
    }
}
