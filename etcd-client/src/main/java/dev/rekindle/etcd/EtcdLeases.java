package dev.rekindle.etcd;

import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.options.LeaseOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** etcd's lease API. Granting and revoking a lease tests writes through Raft without changing the revision. */
public final class EtcdLeases {
    private final GrpcCalls calls;

    EtcdLeases(GrpcCalls calls) {
        this.calls = calls;
    }

    /** Grants a lease and returns its id. */
    public long grant(Duration timeToLive) throws EtcdException {
        long seconds = Math.max(1, timeToLive.toSeconds());
        return calls.jetcd()
                .send("grant a lease", client -> client.getLeaseClient().grant(seconds))
                .getID();
    }

    /** Returns the granted seconds of each lease, or 0 if it is gone. The calls run side by side. */
    public List<Long> grantedSeconds(List<Long> ids, Duration timeout) throws EtcdException {
        return calls.jetcd().send("read a lease", timeout, client -> {
            var answers = ids.stream()
                    .map(id -> client.getLeaseClient().timeToLive(id, LeaseOption.DEFAULT))
                    .toList();
            return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                    .thenApply(_ -> answers.stream()
                            .map(answer -> answer.join().getGrantedTTL())
                            .toList());
        });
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
        calls.jetcd()
                .send(
                        "revoke lease " + Long.toHexString(id),
                        client -> client.getLeaseClient().revoke(id));
    }
}
