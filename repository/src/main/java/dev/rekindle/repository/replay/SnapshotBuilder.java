package dev.rekindle.repository.replay;

import com.google.protobuf.ByteString;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.common.stream.Pipeline;
import dev.rekindle.common.stream.Stage;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.Decoding;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.encoding.KeyCheck;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.Segment;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentReader;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.StoredEncoding;
import dev.rekindle.snapshot.AlignedBuffers;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds a snapshot from a base and later changes. The output must not exist. It has mode 0600, and
 * appears only once it is verified. Memory grows with the live keys, and by a few bits with each change.
 */
public final class SnapshotBuilder {
    private static final int BUFFER_BYTES = 256 << 10;

    /** The largest quota that etcd recommends, which limits what changes can add. */
    private static final long MAX_GROWTH_BYTES = 8L << 30;

    private static final long MAX_GARBAGE_BYTES = 56 << 20;

    private SnapshotBuilder() {}

    /**
     * What to build.
     *
     * @param compaction 0 for none; that of the base counts if it is later
     * @param buckets replace those of the base, by name
     */
    public record Target(long revision, long compaction, Map<String, Map<ByteString, ByteString>> buckets) {
        /** etcd itself held these rows at the revision, so they fit its quota. The revision stays, because etcd 3.4 hashes no compacted one. */
        static Target withoutHistory(long revision) {
            return new Target(revision, revision - 1, Map.of());
        }
    }

    /** Applies changes to a verified base, and closes that. */
    public static ReplayResult build(SnapshotFile base, ChangeSource changes, Target target, Path output)
            throws IOException {
        return replay(
                BaseSnapshot.of(base), changes, target, List.of(), target.revision(), directoryOf(output), output);
    }

    /** Downloads the base, applies the log and compacts at the revision before the last. Leaves nothing in the scratch directory. */
    public static ReplayResult build(ChangeLog log, ReplayPlan plan, Path scratchDirectory, Path output)
            throws IOException {
        var backupHashes = new ArrayList<>(plan.laterBackups());
        plan.manifest()
                .snapshot()
                .hashKv()
                .ifPresent(hash -> backupHashes.add(
                        new HashKv(Long.parseLong(hash.hash(), 16), hash.revision(), hash.compactRevision())));
        Path base = LocalFiles.createTempFile(scratchDirectory, ".base-", "");
        try {
            download(log, plan, base);
            try (SnapshotFile file = SnapshotFile.open(base)) {
                // The open file stays readable, and a killed process leaves no copy of it.
                Files.delete(base);
                return replay(
                        BaseSnapshot.of(file),
                        visitor -> read(log, plan, visitor),
                        Target.withoutHistory(plan.revision()),
                        backupHashes,
                        plan.highestRevision(),
                        scratchDirectory,
                        output);
            }
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.NOT_FOUND) {
                throw e;
            }
            throw new LogException(
                    LogException.Reason.NOT_RESTORABLE,
                    "a part of the backup was deleted during the restore, perhaps by retention (" + e.getMessage()
                            + "); restore a later time");
        } finally {
            Files.deleteIfExists(base);
        }
    }

    /** Estimates the bytes of base and result together, as if every change added a key. Lists the changes. */
    public static long scratchBytes(ChangeLog log, ReplayPlan plan) throws IOException {
        long stored = log.bytes(plan.chain());
        Manifest base = plan.manifest();
        long ratio = base.encoding().flatMap(StoredEncoding::compression).isPresent() ? 8 : 2;
        long rows =
                base.snapshot().totalKeys() + plan.revision() - base.snapshot().bootRevision();
        return 2 * base.plain().size()
                + Math.min(ratio * stored, MAX_GROWTH_BYTES)
                + rows * RowIndex.ROW_BYTES
                + (1 << 20);
    }

    /** Applies etcd-backup-restore's {@code Incr-…} files in a directory. Their times are those of arrival, not of commit. */
    public static ReplayResult buildFromDruid(
            Path unpackedFullSnapshot, ObjectStore store, ObjectPrefix directory, RestorePoint point, Path output)
            throws IOException {
        try (SnapshotFile file = SnapshotFile.open(unpackedFullSnapshot)) {
            file.scan(ScanOptions.snapshot(), ScanProgress.SILENT);
            var increments = new DruidIncrements(store, directory, file.revision());
            long target = increments.resolve(point);
            return replay(
                    BaseSnapshot.of(file),
                    increments.upTo(target),
                    Target.withoutHistory(target),
                    List.of(),
                    increments.lastRevision(),
                    directoryOf(output),
                    output);
        }
    }

    private static void download(ChangeLog log, ReplayPlan plan, Path file) throws IOException {
        Optional<DataKey> key = KeyCheck.dataKey(plan.manifest(), log.keys());
        StoredObject object = plan.base().object().orElseThrow();
        try (ReadableByteChannel stored = log.store().read(object.key(), object.version(), ByteRange.ALL);
                FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            Stage write = (bytes, _) -> BulkLoader.write(out, bytes);
            if (plan.manifest().encoding().isPresent()) {
                try (Decoding decoded = Decoding.open(stored, plan.manifest(), key)) {
                    transfer(decoded, Map.of("replay-write", write));
                } catch (EncodingException e) {
                    throw e.reason() == EncodingException.Reason.OBJECT_DAMAGED
                            ? LogException.damagedBase(object.key() + " cannot be decoded: " + e.getMessage())
                            : e;
                }
                return;
            }
            // Decoding would hash the same bytes twice, in one thread.
            var digest = new Sha256();
            transfer(stored, Map.of("replay-write", write, "replay-digest", (bytes, _) -> digest.update(bytes)));
            if (!digest.hex().equals(plan.manifest().object().sha256())) {
                throw LogException.damagedBase(object.key() + " does not have the SHA-256 of its manifest");
            }
        }
    }

    private static void transfer(ReadableByteChannel in, Map<String, Stage> stages) throws IOException {
        try (var pipeline = new Pipeline(stages, 16, () -> AlignedBuffers.allocate(BUFFER_BYTES))) {
            while (in.read(pipeline.next()) >= 0) {
                if (!pipeline.next().hasRemaining()) {
                    pipeline.submit();
                }
            }
            pipeline.submit();
            pipeline.finish();
        } catch (InterruptedException _) {
            throw BulkLoader.interrupted();
        }
    }

    private static void read(ChangeLog log, ReplayPlan plan, ChangeSource.Visitor visitor) throws IOException {
        try (SegmentReader reader = log.read(plan.segments())) {
            long inUse = 0;
            for (boolean more = true; more && reader.hasNext(); ) {
                // Segments outlive the young generation, and Serial GC collects the old one only at the heap's limit.
                if (usedHeap() > inUse + MAX_GARBAGE_BYTES) {
                    System.gc();
                    inUse = usedHeap();
                }
                Segment segment = reader.next();
                SegmentHeader header = segment.header();
                more = visitor.visit(new ChangeSource.Batch(
                        segment.revisions(), header.leases(), header.checkpoints(), header.end()));
            }
        }
    }

    private static long usedHeap() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static ReplayResult replay(
            BaseSnapshot base,
            ChangeSource source,
            Target target,
            List<HashKv> backupHashes,
            long highestRevision,
            Path scratch,
            Path output)
            throws IOException {
        Path partial = LocalFiles.createTempFile(directoryOf(output), ".replay-", ".part");
        try (var rows = new RowIndex(scratch);
                FileChannel file = FileChannel.open(partial, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            HistoryCheck.Selection selection = new HistoryCheck(base, rows, target).run(source, backupHashes);
            long estimatedLeases;
            try (var loader = new BulkLoader(file, base.file().meta().pageSize())) {
                estimatedLeases = new CompactedDatabase(base, selection, target.buckets(), loader).write(source);
            }
            base.file().close();
            SnapshotReport report = seal(file);
            // Ties the file to the rows that were checked, although the changes were read again.
            if (report.bootRevision() != target.revision()
                    || !rows.matches(
                            report.hashKv().orElseThrow(),
                            selection.live().isEmpty() ? rows.liveAt(selection.compaction()) : selection.live())) {
                throw new LogException(
                        LogException.Reason.MISMATCH,
                        "the built snapshot does not have the rows that were checked; check the disk of " + output
                                + ", and try again");
            }
            Files.move(partial, output);
            LocalFiles.syncDirectory(directoryOf(output));
            return new ReplayResult(
                    base.revision(),
                    target.revision(),
                    highestRevision,
                    selection.changes(),
                    selection.verifiedRevision(),
                    estimatedLeases,
                    report,
                    base.alarms());
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Reads the pages back, verifies them as a restore will, and appends their SHA-256. */
    private static SnapshotReport seal(FileChannel file) throws IOException {
        var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(Long.MAX_VALUE));
        Map<String, Stage> stages = Map.of(
                "replay-digest",
                (bytes, _) -> scanner.updateDigest(bytes),
                "replay-pages",
                (bytes, _) -> scanner.updatePages(bytes));
        transfer(file.position(0), stages);
        ByteBuffer trailer = ByteBuffer.wrap(scanner.digestSoFar());
        scanner.update(trailer.duplicate());
        BulkLoader.write(file, trailer);
        file.force(true);
        return scanner.finish();
    }

    private static Path directoryOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }
}
