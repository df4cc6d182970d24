package dev.rekindle.controller.restore.run;

import com.google.protobuf.ByteString;
import dev.rekindle.api.Reason;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.HashKvAnswer;
import dev.rekindle.backup.etcd.MemberStatus;
import dev.rekindle.backup.etcd.RangeQuery;
import dev.rekindle.controller.restore.run.ProofResult.Hash;
import java.time.Duration;
import java.util.Optional;

/**
 * Verifies one restored member. Pod readiness is not enough: a half-restored etcd is healthy and serves every key, but
 * accepts no writes.
 *
 * @param clusterId the ID that the init container computed; empty if it is no longer reported
 */
record MemberProof(ExpectedData expected, Optional<String> clusterId) {
    private static final Duration LEASE = Duration.ofMinutes(1);

    /** HashKV reads the whole database. */
    private static final Duration HASHING = Duration.ofMinutes(5);

    /** Verifies the first or only member. */
    ProofResult verify(EtcdConnection etcd) throws EtcdException {
        return verify(etcd, expected.revision());
    }

    /**
     * Verifies a member at a given revision.
     *
     * @param hashed the revision at which another member was hashed; the latest revision keeps changing while clients
     *     write
     */
    ProofResult verify(EtcdConnection etcd, long hashed) throws EtcdException {
        MemberStatus status = etcd.maintenance().status();
        String found = Long.toHexString(status.clusterId());
        if (clusterId.isPresent() && !clusterId.get().equals(found)) {
            return new ProofResult.Broken(
                    Reason.PROOF_FAILED,
                    etcd.endpoint() + ": is a member of cluster " + found + ", but the restored cluster is "
                            + clusterId.get() + "; check what is running in this pod");
        }
        if (status.leader() == 0) {
            return new ProofResult.NotYet(
                    Reason.NO_LEADER, etcd.endpoint() + ": has no leader yet; waiting for other members");
        }
        if (status.revision() < expected.revision()) {
            return new ProofResult.Broken(
                    Reason.PROOF_FAILED,
                    etcd.endpoint() + ": is at revision " + status.revision() + ", but a restored member starts at "
                            + expected.revision() + "; do not use it");
        }
        Optional<ProofResult> failure = write(etcd);
        return failure.isPresent() ? failure.get() : contents(etcd, status, hashed);
    }

    /** Tests a write that does not change the revision. */
    private static Optional<ProofResult> write(EtcdConnection etcd) throws EtcdException {
        try {
            etcd.leases().revoke(etcd.leases().grant(LEASE));
            return Optional.empty();
        } catch (EtcdException e) {
            return switch (e.kind()) {
                case NO_SPACE, CORRUPT ->
                    Optional.of(new ProofResult.Broken(
                            Reason.WRITE_PROBE_FAILED, e.getMessage() + "; check the alarms of the restored etcd"));
                default -> throw e;
            };
        }
    }

    private ProofResult contents(EtcdConnection etcd, MemberStatus status, long hashed) throws EtcdException {
        Hash hash = hash(etcd, hashed);
        Optional<Hash> restored = expected.hashKv().filter(hash::comparesTo);
        if (restored.isPresent() && restored.get().value() != hash.value()) {
            return new ProofResult.Broken(
                    Reason.PROOF_FAILED,
                    etcd.endpoint() + ": HashKV at revision " + hash.revision() + " is " + hash.hex()
                            + ", but that of the restored data is "
                            + restored.get().hex() + "; do not use it");
        }
        if (expected.keys().isPresent()) {
            long keys = expected.keys().getAsLong();
            Optional<Long> found = count(etcd, expected.revision());
            if (found.isPresent() && found.get() != keys) {
                return new ProofResult.Broken(
                        Reason.PROOF_FAILED,
                        etcd.endpoint() + ": has " + found.get() + " keys at revision " + expected.revision()
                                + ", but the restored data has " + keys + "; do not use it");
            }
        }
        return new ProofResult.Proved(status.memberId(), status.clusterId(), status.revision(), hash);
    }

    /** Counts the keys at a revision. Empty if a client has compacted it. */
    private static Optional<Long> count(EtcdConnection etcd, long revision) throws EtcdException {
        try {
            return Optional.of(etcd.kv()
                    .range(RangeQuery.prefix(ByteString.EMPTY).at(revision).countOnly())
                    .count());
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.COMPACTED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Returns the hash at a revision, or at the latest one if it is compacted. Before 3.5, etcd cannot hash the
     * compaction revision itself, which after a revision bump is the latest until the first write.
     */
    static Hash hash(EtcdConnection etcd, long revision) throws EtcdException {
        try {
            return hashOf(etcd.maintenance().hashKv(revision, HASHING));
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.COMPACTED) {
                return hashOf(etcd.maintenance().hashKv(0, HASHING));
            }
            throw e;
        }
    }

    private static Hash hashOf(HashKvAnswer answer) {
        return new Hash(answer.hash(), answer.revision(), answer.compacted().orElse(-1));
    }
}
