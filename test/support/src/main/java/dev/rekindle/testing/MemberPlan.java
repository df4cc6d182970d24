package dev.rekindle.testing;

import java.util.List;

/**
 * The name and addresses of a member. They are known before it starts, so that a data directory can be restored for it.
 *
 * @param name etcd's {@code --name}
 * @param scheme {@code http} or {@code https}, of both URLs
 * @param clientPort held until the plan is closed
 * @param peerPort held until the plan is closed
 * @param morePeerUrls advertised beside {@link #peerUrl()}; nobody need listen there
 */
public record MemberPlan(
        String name, String scheme, LoopbackPort clientPort, LoopbackPort peerPort, List<String> morePeerUrls)
        implements AutoCloseable {
    public MemberPlan {
        morePeerUrls = List.copyOf(morePeerUrls);
    }

    /** Returns a plain-text member on reserved ports. */
    public static MemberPlan loopback(String name) {
        return new MemberPlan(name, "http", LoopbackPort.reserve(), LoopbackPort.reserve(), List.of());
    }

    public MemberPlan withTls() {
        return new MemberPlan(name, "https", clientPort, peerPort, morePeerUrls);
    }

    /** Adds advertised peer URLs. */
    public MemberPlan advertising(List<String> more) {
        return new MemberPlan(name, scheme, clientPort, peerPort, more);
    }

    public String clientUrl() {
        return scheme + "://" + clientPort;
    }

    public String peerUrl() {
        return scheme + "://" + peerPort;
    }

    /** Returns all peer URLs, comma-separated: the value of {@code --initial-advertise-peer-urls}. */
    public String advertisedPeerUrls() {
        return morePeerUrls.isEmpty() ? peerUrl() : peerUrl() + "," + String.join(",", morePeerUrls);
    }

    /** This member's part of {@code --initial-cluster}. */
    public String initialCluster() {
        var items = new StringBuilder(name + "=" + peerUrl());
        morePeerUrls.forEach(url -> items.append(',').append(name).append('=').append(url));
        return items.toString();
    }

    /** Releases the ports. The plan's creator calls this; otherwise they are held until the JVM exits. */
    @Override
    public void close() {
        clientPort.close();
        peerPort.close();
    }
}
