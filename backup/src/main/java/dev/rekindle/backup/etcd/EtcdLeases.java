package dev.rekindle.backup.etcd;

import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import java.time.Duration;

/** etcd's lease API. Granting and revoking a lease tests writes through Raft without changing the revision. */
public final class EtcdLeases {
    private final GrpcCalls calls;

    EtcdLeases(GrpcCalls calls) {
        this.calls = calls;
    }

    /** Grants a lease and returns its id. */
    public long grant(Duration timeToLive) throws EtcdException {
        var request = LeaseGrantRequest.newBuilder()
                .setTTL(Math.max(1, timeToLive.toSeconds()))
                .build();
        return calls.unary("grant a lease", LeaseGrpc.getLeaseGrantMethod(), request)
                .getID();
    }

    /** Grants the lease with this ID. Returns false if it exists. */
    public boolean tryGrant(long id, Duration timeToLive) throws EtcdException {
        var request = LeaseGrantRequest.newBuilder()
                .setID(id)
                .setTTL(timeToLive.toSeconds())
                .build();
        try {
            calls.unary("grant a lease", LeaseGrpc.getLeaseGrantMethod(), request);
            return true;
        } catch (EtcdException e) {
            if (String.valueOf(e.getMessage()).contains("lease already exists")) {
                return false;
            }
            throw e;
        }
    }

    /** Revokes a lease and deletes its keys. */
    public void revoke(long id) throws EtcdException {
        calls.unary(
                "revoke lease " + Long.toHexString(id),
                LeaseGrpc.getLeaseRevokeMethod(),
                LeaseRevokeRequest.newBuilder().setID(id).build());
    }
}
