package dev.rekindle.controller.etcd;

import dev.rekindle.backup.etcd.ConnectionOptions;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.member.MemberDiscovery;
import java.util.List;
import java.util.Optional;

/**
 * A resolved backup source.
 *
 * @param cluster the name under which its backups are stored
 * @param uid of the EtcdCluster or StatefulSet; empty for plain endpoints
 * @param discovery whether members may be contacted at their advertised URLs
 */
public record FoundEtcd(
        String cluster,
        Optional<String> uid,
        List<Endpoint> endpoints,
        ConnectionOptions connection,
        MemberDiscovery discovery) {

    public FoundEtcd {
        endpoints = List.copyOf(endpoints);
    }
}
