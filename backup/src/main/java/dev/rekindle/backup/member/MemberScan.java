package dev.rekindle.backup.member;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.etcd.SnapshotStream;
import dev.rekindle.etcd.StreamLimits;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.RowChecksums;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads a member's data from its snapshot stream, and stores nothing. Unlike the HashKV call, which holds a lock that
 * every write needs while it scans ({@code mvcc/kvstore.go}, {@code hashByRev}), the stream delays no write.
 */
public final class MemberScan {
    /** The HashKV call on a database of this size delays a write about as long as a slow fsync does. */
    public static final long MAX_HASH_KV_BYTES = 16L << 20;

    private static final int BUFFER_BYTES = 256 << 10;

    /** A comparison holds up to three times this much. */
    private static final long CHECKSUM_BUDGET_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final EtcdConnection member;
    private final StreamLimits limits;
    private final Progress progress;

    /** Receives the bytes of a stream so far, and its size. */
    @FunctionalInterface
    public interface Progress {
        /** Ignores the progress. */
        Progress SILENT = (_, _) -> {};

        /** Reports one step. */
        void on(long bytes, long total);
    }

    /** Prepares a scan. Each call streams the whole database. */
    public MemberScan(EtcdConnection member, StreamLimits limits, Progress progress) {
        this.member = member;
        this.limits = limits;
        this.progress = progress;
    }

    /** Returns the bytes that the HashKV call reads on this member. */
    public static long hashedBytes(MemberStatus status) {
        return status.databaseSizeInUse() > 0 ? status.databaseSizeInUse() : status.databaseSize();
    }

    /** Creates a scanner whose row checksums can be compared with those of {@link #rows}. */
    public static SnapshotScanner comparableScanner(ScanOptions options) {
        return SnapshotScanner.withRowChecksums(options, CHECKSUM_BUDGET_BYTES);
    }

    /** Returns the checksums of the member's rows; empty if they do not fit into memory. */
    public Optional<RowChecksums> rows() throws EtcdException {
        SnapshotScanner scanner = comparableScanner(ScanOptions.snapshot());
        scan(scanner);
        return scanner.rowChecksums();
    }

    /**
     * Computes the member's HashKV at a revision, or at its latest if that one is compacted. Empty if the rows exceed the
     * budget.
     */
    public Optional<HashKv> hashKv(long revision, long rowBudgetBytes) throws EtcdException {
        var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(rowBudgetBytes));
        SnapshotReport report = scan(scanner);
        return scanner.hashKvAt(revision).or(report::hashKv);
    }

    private SnapshotReport scan(SnapshotScanner scanner) throws EtcdException {
        try (SnapshotStream stream = member.snapshot(limits)) {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            while (stream.read(buffer.clear()) >= 0) {
                scanner.update(buffer.flip());
                progress.on(stream.receivedBytes(), stream.totalBytes());
            }
            return scanner.finish();
        } catch (SnapshotCorruptException e) {
            throw new EtcdException(
                    EtcdException.Kind.UNEXPECTED, member.endpoint(), "its snapshot is damaged: " + e.getMessage(), e);
        }
    }
}
