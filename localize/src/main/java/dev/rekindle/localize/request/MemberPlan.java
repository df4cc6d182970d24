package dev.rekindle.localize.request;

import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.identity.ClusterIdentity;
import dev.rekindle.localize.identity.InitialCluster;
import dev.rekindle.localize.identity.PeerUrl;
import java.util.List;

/**
 * A member's identity in its new cluster, as etcd flag values. Parsed and validated when the restore starts.
 *
 * @param name {@code --name}
 * @param initialCluster {@code --initial-cluster}: {@code name=url,name=url}
 * @param advertisePeerUrls {@code --initial-advertise-peer-urls}: {@code url,url}
 * @param clusterToken {@code --initial-cluster-token}; unique per restore, so that the new cluster's ids differ from
 *     those of any earlier cluster
 */
public record MemberPlan(String name, String initialCluster, String advertisePeerUrls, String clusterToken) {
    /** Parses the values and computes the IDs of the new cluster. */
    public ClusterIdentity identify() throws UsageException {
        List<PeerUrl> advertised = PeerUrl.parseAll(List.of(advertisePeerUrls.split(",", -1)));
        return InitialCluster.parse(initialCluster).identify(name, advertised, clusterToken);
    }
}
