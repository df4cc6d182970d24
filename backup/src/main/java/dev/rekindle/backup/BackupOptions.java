package dev.rekindle.backup;

import dev.rekindle.backup.encoding.ObjectEncoding;
import dev.rekindle.backup.etcd.StreamLimits;
import dev.rekindle.backup.member.MemberDiscovery;
import dev.rekindle.backup.spool.Spool;
import java.time.Duration;
import java.util.Optional;

/**
 * Options of a backup.
 *
 * @param hashTimeout the limit for each member's HashKV, which reads the whole database
 * @param rowBudgetBytes memory for the rows that HashKV needs. If exceeded, a plain local file is read again; for a
 *     network store or an encoded object, the hash is skipped.
 * @param spool a disk buffer for a slow store; without it, etcd waits
 */
public record BackupOptions(
        StreamLimits stream,
        Comparison comparison,
        Duration hashTimeout,
        MemberDiscovery discovery,
        long rowBudgetBytes,
        ObjectEncoding encoding,
        Quorum quorum,
        Optional<Spool> spool) {

    /** Whether a quorum must confirm that the source has the latest data. */
    public enum Quorum {
        /** A quorum is required. */
        REQUIRED,
        /** The cluster has lost quorum; the backup uses the one specified member. */
        SURVIVOR
    }

    /** Whether HashKV of every member is compared with the snapshot. */
    public enum Comparison {
        /** Compares. A mismatch at the source fails the backup. */
        COMPARE,
        /** Skips the comparison if reading every database costs too much. The manifest records {@code not-compared}. */
        SKIP
    }

    /**
     * Compares all advertised members, allows ten minutes per hash and 32 MiB for rows, and stores a plain snapshot.
     */
    public static final BackupOptions DEFAULTS = new BackupOptions(
            StreamLimits.DEFAULTS,
            Comparison.COMPARE,
            Duration.ofMinutes(10),
            MemberDiscovery.ADVERTISED,
            32L << 20,
            ObjectEncoding.PLAIN,
            Quorum.REQUIRED,
            Optional.empty());

    public BackupOptions {
        if (!hashTimeout.isPositive() || rowBudgetBytes < 0) {
            throw new IllegalArgumentException(
                    "the hash timeout must be positive and the row budget must not be negative");
        }
    }

    /** The same with these stream limits. */
    public BackupOptions withStream(StreamLimits limits) {
        return new BackupOptions(limits, comparison, hashTimeout, discovery, rowBudgetBytes, encoding, quorum, spool);
    }

    /** The same with or without comparing. */
    public BackupOptions withComparison(Comparison choice) {
        return new BackupOptions(stream, choice, hashTimeout, discovery, rowBudgetBytes, encoding, quorum, spool);
    }

    /** The same with another way to find members. */
    public BackupOptions withDiscovery(MemberDiscovery choice) {
        return new BackupOptions(stream, comparison, hashTimeout, choice, rowBudgetBytes, encoding, quorum, spool);
    }

    /** The same with another encoding. */
    public BackupOptions withEncoding(ObjectEncoding choice) {
        return new BackupOptions(stream, comparison, hashTimeout, discovery, rowBudgetBytes, choice, quorum, spool);
    }

    /** Returns a copy for a surviving member of a cluster without quorum, which skips the comparison. */
    public BackupOptions ofSurvivor() {
        return new BackupOptions(
                stream,
                Comparison.SKIP,
                hashTimeout,
                MemberDiscovery.NAMED_ONLY,
                rowBudgetBytes,
                encoding,
                Quorum.SURVIVOR,
                spool);
    }

    /** The same with a spool. */
    public BackupOptions withSpool(Optional<Spool> choice) {
        return new BackupOptions(stream, comparison, hashTimeout, discovery, rowBudgetBytes, encoding, quorum, choice);
    }
}
