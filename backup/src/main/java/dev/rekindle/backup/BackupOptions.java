package dev.rekindle.backup;

import dev.rekindle.backup.member.MemberDiscovery;
import dev.rekindle.backup.member.MemberScan;
import dev.rekindle.backup.spool.Spool;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.verify.DeepScan;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Options of a backup.
 *
 * @param hashTimeout the limit for each member's HashKV
 * @param maxHashKvBytes the largest database that is compared by HashKV, which blocks the member's writes. A larger one
 *     is compared with another member's snapshot.
 * @param rowBudgetBytes memory for the rows that HashKV needs. If exceeded, a plain local file is read again; for a
 *     network store or an encoded object, the hash is skipped.
 * @param spool a disk buffer for a slow store; without it, etcd waits
 * @param controlPlane the node whose files belong to the backup
 * @param history what was done to this etcd; the backup publishes it, but a restore only while its cluster serves, and an
 *     undo only while another one does
 */
@RecordBuilder
public record BackupOptions(
        StreamLimits stream,
        Comparison comparison,
        Duration hashTimeout,
        long maxHashKvBytes,
        MemberDiscovery discovery,
        long rowBudgetBytes,
        ObjectEncoding encoding,
        Quorum quorum,
        Optional<Spool> spool,
        Optional<ControlPlaneSource> controlPlane,
        List<HistoryRecord> history)
        implements BackupOptionsBuilder.With {

    /** Whether a quorum must confirm that the source has the latest data. */
    public enum Quorum {
        /** A quorum is required. */
        REQUIRED,
        /** The cluster has lost quorum; the backup uses the one specified member. */
        SURVIVOR
    }

    /** Whether other members are compared with the snapshot. */
    public enum Comparison {
        /** Compares. A mismatch at the source fails the backup. */
        COMPARE,
        /** Skips the comparison if reading another database costs too much. The manifest records {@code not-compared}. */
        SKIP
    }

    /**
     * Compares with the advertised members, allows ten minutes per hash and 32 MiB for rows, and stores a plain snapshot.
     */
    public static final BackupOptions DEFAULTS = new BackupOptions(
            StreamLimits.DEFAULTS,
            Comparison.COMPARE,
            Duration.ofMinutes(10),
            MemberScan.MAX_HASH_KV_BYTES,
            MemberDiscovery.ADVERTISED,
            DeepScan.ROW_BUDGET_BYTES,
            ObjectEncoding.PLAIN,
            Quorum.REQUIRED,
            Optional.empty(),
            Optional.empty(),
            List.of());

    public BackupOptions {
        if (!hashTimeout.isPositive() || rowBudgetBytes < 0) {
            throw new IllegalArgumentException(
                    "the hash timeout must be positive and the row budget must not be negative");
        }
    }

    /** Returns a copy for a surviving member of a cluster without quorum, which skips the comparison. */
    public BackupOptions ofSurvivor() {
        return withComparison(Comparison.SKIP)
                .withDiscovery(MemberDiscovery.NAMED_ONLY)
                .withQuorum(Quorum.SURVIVOR);
    }
}
