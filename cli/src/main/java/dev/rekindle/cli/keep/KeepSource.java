package dev.rekindle.cli.keep;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import java.util.List;

/**
 * The etcd to back up.
 *
 * @param endpoints the local member, or several members
 */
record KeepSource(List<Endpoint> endpoints, ConnectionOptions connection) {
    KeepSource {
        endpoints = List.copyOf(endpoints);
    }

    /**
     * The state of etcd before a backup.
     *
     * @param slot the member's slot; with several endpoints, backups are not staggered
     * @param databaseSize in bytes, an upper bound for the snapshot size
     */
    record SourceState(MemberSlot slot, long databaseSize, long clusterId) {}

    /** Queries the first member that responds. If none does, throws the last error. */
    SourceState inspect() throws EtcdException {
        for (Endpoint endpoint : endpoints.subList(0, endpoints.size() - 1)) {
            try {
                return inspect(endpoint);
            } catch (EtcdException e) {
                if (e.kind() == EtcdException.Kind.CANCELLED) {
                    throw e;
                }
            }
        }
        return inspect(endpoints.getLast());
    }

    private SourceState inspect(Endpoint endpoint) throws EtcdException {
        try (EtcdConnection etcd = EtcdConnection.open(endpoint, connection)) {
            MemberStatus status = etcd.maintenance().status();
            MemberSlot turn = endpoints.size() > 1
                    ? MemberSlot.ALONE
                    : MemberSlot.of(
                            status.memberId(),
                            etcd.maintenance().members().members().stream()
                                    .map(EtcdMember::id)
                                    .toList());
            return new SourceState(turn, status.databaseSize(), status.clusterId());
        }
    }
}
