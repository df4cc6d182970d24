package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.TRAILER_MISMATCH;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Verifies a streamed snapshot in one pass, in file order. Memory grows only with the number of pages.
 *
 * <p>Feed all bytes in any chunking, then call {@link #finish}. Either one thread calls {@link #update}, or two threads
 * call {@link #updateDigest} and {@link #updatePages}, each with every byte in order; hashing is the slower half. A
 * buffer, heap or direct, is consumed to its limit and not retained. {@link #finish} must happen after both threads are
 * done.
 *
 * <p>Methods throw {@link SnapshotCorruptException} as soon as damage is detectable, after which the scanner must not
 * be used. Which pages are live is known only at the end, so {@link #finish} reports most structural damage.
 *
 * <p>The scanner verifies:
 *
 * <ul>
 *   <li>the length, both metas and the trailer;
 *   <li>for every reachable page: its number, type, element bounds, key order, the key range set by its parent, and
 *       that nothing else uses it or its overflow;
 *   <li>the freelist, if one is stored;
 *   <li>for every row in bucket {@code key}: its revision, and that its value is a KeyValue;
 *   <li>the size and format of the values in etcd's other buckets.
 * </ul>
 *
 * <p>It cannot detect a changed value with a recomputed trailer. For that, compare with a manifest.
 */
public final class SnapshotScanner {
    private final ScanOptions options;
    private final BodyDigest digest = new BodyDigest();
    private final PageFeed feed;
    private Optional<LiveKeys> collected = Optional.empty();
    private Optional<RowChecksums> checksums = Optional.empty();
    private Optional<HashKv> newest = Optional.empty();

    /** Creates a scanner for one snapshot. */
    public SnapshotScanner(ScanOptions options) {
        this(options, rowScan(options));
    }

    private SnapshotScanner(ScanOptions options, RowScan rows) {
        this.options = options;
        this.feed = new PageFeed(options.trailer(), rows);
    }

    /** Creates a scanner that also collects {@link #rowChecksums}, in at most {@code budgetBytes} bytes. */
    public static SnapshotScanner withRowChecksums(ScanOptions options, long budgetBytes) {
        return new SnapshotScanner(options, rowScan(options).with(new ChecksumBuffer(budgetBytes)));
    }

    private static RowScan rowScan(ScanOptions options) {
        return switch (options.rows()) {
            case RowPolicy.None() -> RowScan.verifying();
            case RowPolicy.Collect(long budget) -> RowScan.collecting(new RowBuffer(budget));
        };
    }

    /** Consumes the next bytes of the file, for both the digest and the pages. */
    public void update(ByteBuffer bytes) throws SnapshotCorruptException {
        updateDigest(bytes.duplicate());
        updatePages(bytes);
    }

    /** Consumes the next bytes of the file, for the digest only. */
    public void updateDigest(ByteBuffer bytes) {
        digest.update(bytes);
    }

    /** Returns the SHA-256 of the bytes that the digest has consumed. After the last page, that is the file's trailer. */
    public byte[] digestSoFar() {
        return digest.whole();
    }

    /** Consumes the next bytes of the file, for the pages only. */
    public void updatePages(ByteBuffer bytes) throws SnapshotCorruptException {
        feed.update(bytes);
    }

    /**
     * Returns the snapshot's length according to its meta pages, including the trailer. Empty until 64 KiB have
     * arrived, and for a bare database copy. Thread-safe.
     */
    public OptionalLong announcedLength() {
        return feed.announcedLength();
    }

    /**
     * Runs the checks that need the whole file, and returns the report.
     *
     * @throws IllegalStateException if the digest and the pages were fed different numbers of bytes
     */
    public SnapshotReport finish() throws SnapshotCorruptException {
        if (digest.total() != feed.total()) {
            throw new IllegalStateException(
                    "the digest was fed " + digest.total() + " bytes, the pages " + feed.total());
        }
        try (PageScanner pages = feed.finish()) {
            BodyDigest.Result digests = digest.finish();
            Trailer trailer = trailer(digests);
            ContentsWalk contents = ContentsWalk.of(pages);
            SnapshotReport report = report(pages.meta(), digests.whole(), trailer, contents);
            collected = contents.liveKeys();
            checksums = contents.checksums(report);
            newest = report.hashKv();
            return report;
        }
    }

    /**
     * Computes the HashKV that etcd reports after a restore has bumped this snapshot's revision and marked it as
     * compacted. Empty before {@link #finish}, and if the report has no HashKV.
     *
     * @param revision the revision after the bump, later than the snapshot's
     */
    public Optional<HashKv> hashKvAfterBump(long revision) {
        return collected.map(rows -> rows.afterBump(revision));
    }

    /**
     * Computes the HashKV that the snapshot's etcd reports for an earlier revision. Empty before {@link #finish}, if the
     * report has no HashKV, and for a revision that is compacted or not reached.
     */
    public Optional<HashKv> hashKvAt(long revision) {
        return newest.filter(last -> last.compactRevision() <= revision && revision <= last.revision())
                .flatMap(last -> collected.map(rows -> rows.hashAt(revision, last.compactRevision())));
    }

    /** Returns the checksums of the rows. Empty before {@link #finish}, and if they were not collected or did not fit. */
    public Optional<RowChecksums> rowChecksums() {
        return checksums;
    }

    private Trailer trailer(BodyDigest.Result digests) throws SnapshotCorruptException {
        return switch (feed.ending()) {
            case NOTHING -> Trailer.ABSENT;
            case TRAILER -> {
                if (digests.body().equals(digests.last())) {
                    yield Trailer.VERIFIED;
                }
                if (options.trailer() == TrailerPolicy.IGNORED) {
                    yield Trailer.DIFFERS;
                }
                throw corrupt(TRAILER_MISMATCH, "SHA-256 after the last page")
                        .offset(feed.total() - BodyDigest.TRAILER)
                        .expected(digests.body())
                        .found(digests.last());
            }
        };
    }

    private SnapshotReport report(Meta meta, String sha256, Trailer trailer, ContentsWalk contents) {
        SchemaRows schema = contents.schema();
        long compacted = Math.max(
                schema.finishedCompactRevision().orElse(-1),
                schema.scheduledCompactRevision().orElse(-1));
        long bootRevision = Math.max(Math.max(contents.revision(), compacted), 1);
        Optional<LiveKeys.Result> live = contents.liveKeys().map(rows -> rows.result(bootRevision, compacted));
        return new SnapshotReport(
                feed.total(),
                sha256,
                trailer,
                meta.pageSize(),
                meta.highWaterMark(),
                meta.transaction(),
                contents.statusHash(),
                contents.revision(),
                bootRevision,
                schema.finishedCompactRevision(),
                schema.scheduledCompactRevision(),
                contents.entries(),
                live.map(keys -> OptionalLong.of(keys.readable())).orElse(OptionalLong.empty()),
                live.map(keys -> OptionalLong.of(keys.live())).orElse(OptionalLong.empty()),
                schema.consistentIndex(),
                schema.term(),
                schema.storageVersion(),
                schema.clusterVersion(),
                schema.members(),
                schema.alarms(),
                schema.authentication(),
                contents.leases(),
                live.map(LiveKeys.Result::hashKv));
    }
}
