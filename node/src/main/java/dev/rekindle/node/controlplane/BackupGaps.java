package dev.rekindle.node.controlplane;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says what a backup of a kubeadm or kubespray node cannot bring back. */
final class BackupGaps {
    private BackupGaps() {}

    static List<String> of(NodeRoot root) throws IOException {
        List<String> gaps = new ArrayList<>();
        Optional<LocalEtcd> etcd = LocalEtcd.find(root);
        Optional<StaticPod> apiServer = StaticPod.find(root, StaticPod.API_SERVER);
        if (apiServer.isEmpty()) {
            gaps.add("this host runs no API server, so the backup lacks the cluster's CA and encryption keys;"
                    + " also back up an API host with --control-plane");
        }
        boolean hasPods = apiServer.isPresent() || etcd.flatMap(LocalEtcd::pod).isPresent();
        List<String> missing = hasPods ? new Kubelet(root).missing() : List.of();
        if (!missing.isEmpty()) {
            gaps.add("the kubelet's " + String.join(" and ", missing)
                    + " cannot be found, so an empty machine starts no pod; add its files with --include");
        }
        var address = new NodeAddress(root);
        Optional<String> fixed = address.whyFixed();
        if (fixed.isPresent()) {
            gaps.add("this node can come back only at its old address, because " + fixed.get());
        } else if (address.isApiEndpoint()) {
            gaps.add(
                    "workers reach the API at this node's own address, so a restore at another one needs an edit on each of them;"
                            + " keep the address, or set a controlPlaneEndpoint");
        }
        return gaps;
    }
}
