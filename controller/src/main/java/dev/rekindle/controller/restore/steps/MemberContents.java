package dev.rekindle.controller.restore.steps;

import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.member.MemberScan;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.HashKvAnswer;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.snapshot.RowChecksums;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads what a restored member holds, without delaying its clients. The HashKV call blocks the member's writes while it
 * scans, so a large member that clients write to is read from its snapshot stream instead.
 *
 * @param startRevision the revision at which a restored member starts
 */
public record MemberContents(long startRevision) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final StreamLimits LIMITS =
            new StreamLimits(TIMEOUT, StreamLimits.DEFAULTS.noProgress(), StreamLimits.DEFAULTS.messagesAhead());

    /** Returns whether the member is small, or no client has written to it since the restore. */
    boolean allowsHashKvCall(MemberStatus status) {
        return MemberScan.hashedBytes(status) <= MemberScan.MAX_HASH_KV_BYTES || status.revision() <= startRevision;
    }

    /**
     * Returns the hash at a revision, or at the latest one if it is compacted. Empty if the member must be streamed and its
     * rows do not fit into memory.
     */
    Optional<Hash> hash(EtcdConnection etcd, long revision) throws EtcdException {
        if (allowsHashKvCall(etcd.maintenance().status())) {
            return Optional.of(callHashKv(etcd, revision));
        }
        return scan(etcd)
                .hashKv(revision, BackupOptions.DEFAULTS.rowBudgetBytes())
                .map(hash -> new Hash(hash.hash(), hash.revision(), hash.compactRevision()));
    }

    /** Streams the member's rows. Empty if their checksums do not fit into memory. */
    static Optional<RowChecksums> rows(EtcdConnection etcd) throws EtcdException {
        return scan(etcd).rows();
    }

    /**
     * Calls HashKV at a revision, or at the latest one if it is compacted. Before 3.5, etcd cannot hash the compaction
     * revision itself, which after a revision bump is the latest until the first write.
     */
    public static Hash callHashKv(EtcdConnection etcd, long revision) throws EtcdException {
        return hashOf(etcd.maintenance().hashKvOrLatest(revision, TIMEOUT));
    }

    private static MemberScan scan(EtcdConnection etcd) {
        return new MemberScan(etcd, LIMITS, MemberScan.Progress.SILENT);
    }

    private static Hash hashOf(HashKvAnswer answer) {
        return new Hash(answer.hash(), answer.revision(), answer.compacted().orElse(-1));
    }
}
